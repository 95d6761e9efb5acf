import { versionOf, type Branch, type Debugger } from '../debugger'
import { chainOf, type Link } from './chain'
import type { Symptom } from './mistake'

type Chain = Promise<readonly Link[]>

/** For each debugger, the chains of symptoms by a branch's version and event, because a search can take seconds. */
const chainCaches = new WeakMap<Debugger, Map<string, Chain>>()

/**
 * The chain of a symptom in the shown branch. Its mistake is marked in that branch's story. Rejects if the user goes to
 * another branch, or this one is rewound, before the search has ended.
 */
export function markMistake(
  cluster: Debugger,
  branch: Branch,
  event: number,
  symptom: Symptom,
): Chain {
  const chains = chainCaches.get(cluster) ?? new Map<string, Chain>()
  chainCaches.set(cluster, chains)
  const key = `${versionOf(branch)} ${event}`

  function stopIfLeft(): void {
    const { branches, shown } = cluster.state()
    const isShown = branches.some(
      (each) => each.id === shown && versionOf(each) === versionOf(branch),
    )
    if (!isShown) throw new Error('Another branch is shown.')
  }

  async function search(): Chain {
    try {
      const links = await chainOf(cluster, branch, event, symptom, { onSlice: stopIfLeft })
      const mistake = links.at(-1)?.mistake
      if (mistake !== undefined) cluster.markMistake(branch.id, { ...mistake, symptomAt: event })
      return links
    } catch (error) {
      chains.delete(key)
      throw error
    }
  }

  const chain = chains.get(key) ?? search()
  chains.set(key, chain)
  return chain
}
