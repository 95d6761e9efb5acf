import type { Branch } from '../debugger'
import { namesOf, type Named } from './branch-names'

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
