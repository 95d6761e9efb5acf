import type { Operation } from '../../../core/kv/operation'

const keys = 20

/** The nth write of the sandbox's load. The keys repeat. */
export function loadPut(n: number): Extract<Operation, { readonly type: 'put' }> {
  return { type: 'put', key: `k${n % keys}`, value: `${n}` }
}

/** Which write of the sandbox's load an operation is, or -1. A recording has no other sign of who sent it. */
export function placeInLoad(operation: Operation): number {
  if (operation.type !== 'put') return -1
  const n = Number(operation.value)
  return operation.key === loadPut(n).key ? n : -1
}
