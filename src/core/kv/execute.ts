import { get, remove, set, type PersistentMap } from '../lib/persistent-map'
import {
  definitionOf,
  type Operation,
  type OperationReply,
  type OperationEffect,
} from './operation'

export type Values = PersistentMap<string>

export interface Executed {
  readonly values: Values
  readonly reply: OperationReply
}

/** Executes an operation on a store's values. */
export function execute(values: Values, operation: Operation): Executed {
  const { key } = operation
  const before = get(values, key) ?? null
  const { after, reply } = executeOn(before, operation)
  if (after === before) return { values, reply }
  return { values: after === null ? remove(values, key) : set(values, key, after), reply }
}

/** Executes an operation on the value of its key; null if the key is absent. */
export function executeOn(before: string | null, operation: Operation): OperationEffect {
  return definitionOf(operation).execute(before, operation)
}
