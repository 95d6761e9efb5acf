import { versionOf, type Branch, type Debugger } from '../debugger'
import { chainOf, type Link } from './chain'
import type { Symptom } from './mistake'

type Chain = Promise<readonly Link[]>

interface Search {
  readonly chain: Chain
  /** The signal of each caller that has asked for the chain. */
  readonly signals: (AbortSignal | undefined)[]
}

/** For each debugger, the searches by a branch's version and event, because one can take seconds. */
const searchCaches = new WeakMap<Debugger, Map<string, Search>>()

/**
 * The chain of a symptom in the shown branch. Its mistake is marked in that branch's story. Rejects if the user goes to
 * another branch, this one is rewound, or all callers have aborted, before the search has ended.
 */
export function markMistake(
  cluster: Debugger,
  branch: Branch,
  event: number,
  symptom: Symptom,
  signal?: AbortSignal,
): Chain {
  const searches = searchCaches.get(cluster) ?? new Map<string, Search>()
  searchCaches.set(cluster, searches)
  const key = `${versionOf(branch)} ${event}`
  const known = searches.get(key)
  if (known !== undefined) {
    known.signals.push(signal)
    return known.chain
  }
  const signals = [signal]

  function stopIfLeft(): void {
    const { branches, shown } = cluster.state()
    const isShown = branches.some(
      (each) => each.id === shown && versionOf(each) === versionOf(branch),
    )
    if (!isShown) throw new Error('Another branch is shown.')
    if (signals.every((each) => each?.aborted)) throw new Error('The chain is no longer wanted.')
  }

  async function search(): Chain {
    try {
      const links = await chainOf(cluster, branch, event, symptom, { onSlice: stopIfLeft })
      const mistake = links.at(-1)?.mistake
      if (mistake !== undefined) cluster.markMistake(branch.id, { ...mistake, symptomAt: event })
      return links
    } catch (error) {
      searches.delete(key)
      throw error
    }
  }

  const chain = search()
  searches.set(key, { chain, signals })
  return chain
}
