import { useEffect, useState } from 'react'

import { listedBranches, nearestTo } from '../../../playground/debug/branches/branch-list'
import type { DebugState } from '../../../playground/debug/debugger'
import type { ViewState } from '../../../playground/store/selection-store'
import { followCluster } from '../../parts/follow-cluster'
import { problemText } from '../../parts/problem-text'
import { useStores } from '../../parts/stores'
import type { Both } from './differences'
import { comparisonReader, endOf, versionsOf, type Compared } from './read-comparison'

/** How often a growing branch is compared again, in milliseconds. */
const restMs = 1000

/** Compares two branches, and again when they grow. Null until they are read; a text says why they can't be. */
export function useComparison(a: string, b: string, wantsEnds: boolean): Compared | string | null {
  const { cluster } = useStores()
  const [compared, setCompared] = useState<Compared | string | null>(null)
  useEffect(() => {
    const read = comparisonReader(cluster, { a, b }, wantsEnds)
    let ends = ''
    async function readIfGrown(): Promise<Compared | null> {
      const before = ends
      ends = `${versionsOf(cluster, { a, b })} ${endOf(cluster, a)} ${endOf(cluster, b)}`
      return ends === before ? null : read()
    }
    const look = () => readIfGrown().catch(problemText)
    return followCluster(cluster, restMs, look, (found) => found !== null && setCompared(found))
  }, [cluster, a, b, wantsEnds])
  return compared
}

/** The branches to compare: the user's choice, else the shown branch and the one nearest to it. */
export function comparedPair(
  state: Pick<DebugState, 'branches' | 'shown' | 'live'>,
  chosen: ViewState['compared'],
): Both<string> | null {
  const { branches, shown } = state
  const isThere = (id: string) => branches.some((branch) => branch.id === id)
  if (chosen !== null && isThere(chosen.a) && isThere(chosen.b)) return chosen
  const near = nearestTo(listedBranches(state), shown)
  return near === null ? null : { a: shown, b: near }
}

export function isComparedAtEnds({ comparedAtEnds }: ViewState, a: string, b: string): boolean {
  return comparedAtEnds.includes(a) && comparedAtEnds.includes(b)
}
