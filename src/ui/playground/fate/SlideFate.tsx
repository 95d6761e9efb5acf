import type { Debugger } from '../../../playground/debug/debugger'
import { termAt } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useLastLoaded } from '../../parts/use-async'
import { useFrameStore } from '../../parts/use-frame-store'
import { problemText } from '../../parts/use-request'
import { useSize } from '../../parts/use-size'
import { useShown } from '../../actions/playback/use-shown'
import type { EntryPlace } from '../../picture/commands/command-history'
import styles from './Fate.module.css'
import { FateChart } from './FateChart'
import { trackEntry, type TrackedEntry } from './moments'
import { shownBranch } from '../../../playground/store/debug-store'

/** The part of the width for earlier moments. The shown one gets the rest. */
const pastShare = 0.93

/** The fate of an entry of a lesson's initial logs. It ends at the shown moment, and so gives no ending away. */
export function SlideFate({ server, index }: EntryPlace) {
  const { cluster, debugStore } = useStores()
  const root = useFrameStore(debugStore, (state) => shownBranch(state).header.run)
  const { event, earliest } = useShown(100)
  const found = useLastLoaded([cluster, root, earliest, server, index], () =>
    trackInitialEntry(cluster, root, earliest, { server, index }).catch(problemText),
  )?.value
  const problem = typeof found === 'string' ? found : null
  const tracked = typeof found === 'object' ? found : null
  const [box, size] = useSize<HTMLDivElement>()
  const scale = (at: number) =>
    at > event ? 1 : (pastShare * (at + 0.5 - earliest)) / Math.max(1, event - earliest)
  // No futures run where the slide has no room to show them.
  const isVisible = size !== null && size.width > 0
  return (
    <div ref={box} className={styles.slide}>
      <Problem text={problem} />
      {tracked !== null && isVisible && (
        <FateChart tracked={tracked} scale={scale} last={event} isExact />
      )}
    </div>
  )
}

async function trackInitialEntry(
  cluster: Debugger,
  branch: string,
  first: number,
  { server, index }: EntryPlace,
): Promise<TrackedEntry | null> {
  const worldAt = (event: number) => cluster.worldAt(event, branch)
  const slot = (await worldAt(first)).servers[server]
  const term = slot === undefined ? null : termAt(logOf(slot), index)
  return term === null ? null : trackEntry(worldAt, { index, term }, first, first)
}
