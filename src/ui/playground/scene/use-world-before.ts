import type { World } from '../../../core/world/world'
import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
import { useChangesFrom } from '../../actions/playback/use-story'
import { useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { useFrameStore } from '../../parts/use-frame-store'

/**
 * The world before the current step of the story. It is null if there is none, and undefined while it loads: the
 * world of another step or branch is never returned.
 */
export function useWorldBefore(): World | null | undefined {
  const { cluster, debugStore } = useStores()
  const { branch, version, run } = useFrameStore(debugStore, (state) => ({
    branch: state.shown,
    version: shownVersion(state),
    run: shownBranch(state).header.run,
  }))
  const event = useChangesFrom() - 1
  // A past moment brings the events before it, so the picture is mostly drawn with its marks at once.
  const near = useFrameStore(debugStore, ({ moment }) => {
    const recent = moment?.recent ?? []
    return recent[event - (recent[0]?.event ?? 0)]
  })?.applied.world
  const isLoading = event >= 0 && near?.count !== event
  // An old world may no longer be stored. Then nothing is marked.
  const loaded = useAsync(isLoading ? [cluster, run, version, event] : null, () =>
    cluster.worldAt(event, branch).catch(() => null),
  )
  if (event < 0) return null
  return isLoading ? loaded : near
}
