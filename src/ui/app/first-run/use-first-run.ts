import { useState } from 'react'

import type { ServerId } from '../../../core/raft/index'
import { leaderOf } from '../../../core/world/queries'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

/** How far the visitor has come on the first page. */
export interface FirstRun {
  /** The leader that the visitor has crashed. */
  readonly crashed: ServerId | null
  readonly canCrash: boolean
  /** Whether the others have elected a leader since. It stays true, even if they lose that one. */
  readonly isReplaced: boolean
  readonly crashLeader: () => void
}

/** Follows the first page's run: the servers elect a leader, the visitor crashes it, and the others replace it. */
export function useFirstRun(): FirstRun {
  const { send } = useRequest('notice')
  const leader = useFrameStore(useStores().clusterStore, ({ world }) => world && leaderOf(world))
  const [crashed, setCrashed] = useState<ServerId | null>(null)
  const [isReplaced, setReplaced] = useState(false)
  // The crashed server still leads in the worlds that are shown before its crash arrives.
  const hasNewLeader = crashed !== null && leader !== null && leader !== crashed
  if (hasNewLeader && !isReplaced) setReplaced(true)
  const canCrash = leader !== null && crashed === null

  function crashLeader(): void {
    if (!canCrash) return
    setCrashed(leader)
    send({ type: 'crash', server: leader, fault: null })
  }

  return { crashed, canCrash, isReplaced, crashLeader }
}
