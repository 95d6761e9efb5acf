import { useEffect, useState } from 'react'

import type { World } from '../../../../core/world/world'
import { shownBranch } from '../../../../playground/store/debug-store'
import { useStoryInGrain } from '../../../actions/playback/use-story'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'

/**
 * The world before the current step of the story. It is null if there is none, and undefined while it loads: the
 * world of another step or branch is never returned.
 */
export function useWorldBefore(): World | null | undefined {
  const { cluster, debugStore } = useStores()
  const { steps, current } = useStoryInGrain()
  const { branch, run } = useFrameStore(debugStore, (state) => ({
    branch: state.shown,
    run: shownBranch(state).header.run,
  }))
  const step = steps[current]
  const event = (step?.changesFrom ?? step?.from ?? 0) - 1
  const key = `${run} ${branch} ${event}`
  // A past moment brings the events before it, so the picture is mostly drawn with its marks at once.
  const near = useFrameStore(debugStore, ({ moment }) => {
    const recent = moment?.recent ?? []
    return recent[event - (recent[0]?.event ?? 0)]
  })?.applied.world
  const isLoading = event >= 0 && near?.count !== event
  const [loaded, setLoaded] = useState<{ key: string; world: World | null } | null>(null)
  useEffect(() => {
    let isWanted = isLoading
    const keep = (world: World | null) => isWanted && setLoaded({ key, world })
    // An old world may no longer be stored. Then nothing is marked.
    if (isWanted) cluster.worldAt(event, branch).then(keep, () => keep(null))
    return () => {
      isWanted = false
    }
  }, [cluster, event, branch, key, isLoading])
  if (event < 0) return null
  if (!isLoading) return near
  return loaded?.key === key ? loaded.world : undefined
}
