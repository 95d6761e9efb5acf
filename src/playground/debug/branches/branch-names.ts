import { RequestError } from '../../../core/lib/request-error'
import type { Branch } from '../debugger'
import { readName } from '../recording/shared-run'

/** The part of a branch tree that names depend on. */
interface Named {
  branches(): readonly Pick<Branch, 'id' | 'name'>[]
}

/** The next free numbered name of a kind, such as `fork 3`. Renamed branches count too. */
export function nextName(tree: Named, kind: string): string {
  const taken = namesOf(tree)
  let number = 1 + [...taken].filter((name) => name.startsWith(`${kind} `)).length
  while (taken.has(`${kind} ${number}`)) number++
  return `${kind} ${number}`
}

/** The name of a branch that was opened, with a number if another branch has that name. */
export function freeName(tree: Named, name: string): string {
  const taken = namesOf(tree)
  return taken.has(name) ? firstFree(taken, name.replace(/ \(\d\d?\)$/u, '')) : name
}

/** Branches of earlier visits, numbered where their names repeat or are in use: every visit counts from 1. */
export function withFreeNames<T extends Pick<Branch, 'name'>>(
  inUse: readonly string[],
  branches: readonly T[],
): readonly T[] {
  const taken = new Set(inUse)
  return branches.map((branch) => {
    const name = firstFree(taken, branch.name)
    taken.add(name)
    return { ...branch, name }
  })
}

function firstFree(taken: ReadonlySet<string>, name: string): string {
  let free = name
  for (let i = 2; taken.has(free); i++) free = `${name} (${i})`
  return free
}

/** The name that a user typed for a branch, cleaned up. Throws if it is not valid. */
export function givenName(tree: Named, id: string, text: string): string {
  const name = readName(text)
  if (name === null) throw new RequestError('The name must not be empty.')
  const other = tree.branches().find((branch) => branch.name === name && branch.id !== id)
  if (other !== undefined) throw new RequestError(`Another branch is already called ${name}.`)
  return name
}

function namesOf(tree: Named): ReadonlySet<string> {
  return new Set(tree.branches().map(({ name }) => name))
}

/** The name under which the own cluster's run is stored when its page ends. */
export const beforeReload = 'before reload'
