import { RequestError } from '../../../core/lib/request-error'
import type { Branch } from '../debugger'
import { readName } from '../../../runtime/recording/shared-run'

/** The part of a branch tree that names depend on. */
export interface Named {
  branches(): readonly Pick<Branch, 'id' | 'name'>[]
  readonly reserved?: ReadonlySet<string>
}

/** The next free numbered name of a kind, such as `fork 3`. Renamed branches count too. */
export function nextName(tree: Named, kind: string): string {
  const taken = namesOf(tree)
  let number = 1 + [...taken].filter((name) => name.startsWith(`${kind} `)).length
  while (taken.has(`${kind} ${number}`)) number++
  return `${kind} ${number}`
}

/** The name that a user typed for a branch, cleaned up. Throws if it is not valid. */
export function givenName(tree: Named, id: string, text: string): string {
  const name = readName(text)
  if (name === null) throw new RequestError('The name must not be empty.')
  const other = tree.branches().find((branch) => branch.name === name && branch.id !== id)
  if (other !== undefined) throw new RequestError(`Another branch is already called ${name}.`)
  return name
}

export function namesOf(tree: Named): ReadonlySet<string> {
  return new Set([...tree.branches().map(({ name }) => name), ...(tree.reserved ?? [])])
}
