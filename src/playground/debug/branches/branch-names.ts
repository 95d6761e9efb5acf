// A branch gets a name that is free when it begins. After that, only the user changes it.
import { RequestError } from '../../../core/lib/request-error'
import type { Branch } from '../debugger'
import { readName } from '../../../runtime/recording/shared-run'

type Names = readonly Pick<Branch, 'id' | 'name'>[]

/** The part of a branch tree that names depend on. */
export interface Named {
  branches(): Names
  readonly stored?: Names
}

/** The name of a new cluster's branch. */
export function mainName(tree: Named): string {
  return firstFree(tree, 'main', (number) => `main ${number}`)
}

/** The next free numbered name of a kind, such as `fork 3`. Renamed branches count too. */
export function nextName(tree: Named, kind: string): string {
  const taken = namesOf(tree)
  let number = 1 + [...taken].filter((name) => name.startsWith(`${kind} `)).length
  while (taken.has(`${kind} ${number}`)) number++
  return `${kind} ${number}`
}

/** This name, with a number if a branch has it already. */
export function freeName(tree: Named, name: string): string {
  const stem = name.replace(/ \(\d\d?\)$/u, '')
  return firstFree(tree, name, (number) => `${stem} (${number})`)
}

/** The name that a user typed for a branch, cleaned up. Throws if it is not valid. */
export function givenName(tree: Named, id: string, text: string): string {
  const name = readName(text)
  if (name === null) throw new RequestError('The name must not be empty.')
  if (allOf(tree).some((branch) => branch.name === name && branch.id !== id))
    throw new RequestError(`Another branch is already called ${name}.`)
  return name
}

function firstFree(tree: Named, name: string, numbered: (number: number) => string): string {
  const taken = namesOf(tree)
  let free = name
  for (let number = 2; taken.has(free); number++) free = numbered(number)
  return free
}

function namesOf(tree: Named): ReadonlySet<string> {
  return new Set(allOf(tree).map(({ name }) => name))
}

/** A loaded branch may have been renamed since the stored ones were listed. */
function allOf(tree: Named): Names {
  const loaded = tree.branches()
  const others = tree.stored?.filter((stored) => loaded.every(({ id }) => id !== stored.id))
  return [...loaded, ...(others ?? [])]
}
