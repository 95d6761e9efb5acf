import type { Debugger } from '../../../playground/debug/debugger'
import type { Position } from '../../../core/raft/index'
import { shownBranch } from '../../../playground/store/debug-store'
import { CloseButton } from '../../parts/Icon'
import { useRequest } from '../../parts/use-request'
import { addLane, type LaneProps } from '../../controls/time/ExtraLanes'
import { xOf } from '../../controls/time/timeline-view'
import { useShown } from '../../actions/playback/use-shown'
import styles from './Fate.module.css'
import { FateChart } from './FateChart'
import { trackEntry, type TrackedEntry } from './moments'

/** Opens the lane for an entry that a log holds at an event of the shown branch. */
export async function showFate(cluster: Debugger, entry: Position, heldAt: number): Promise<void> {
  const { id, earliest } = shownBranch(cluster.state())
  const tracked = await trackEntry((event) => cluster.worldAt(event, id), entry, earliest, heldAt)
  addLane('fate', (props) => <FateLane {...props} tracked={tracked} />)
}

function FateLane({ view, width, tracked }: LaneProps & { readonly tracked: TrackedEntry }) {
  const { goTo } = useRequest('notice')
  const { last } = useShown(250)
  return (
    <div className={styles.lane} data-fate-lane>
      <FateChart
        tracked={tracked}
        scale={(event) => xOf(view, width, event) / width}
        last={last}
        onPick={goTo}
      >
        <CloseButton
          className={styles.close}
          label="Close the fate of the entry"
          title="Close"
          onClick={() => addLane('fate', () => null)}
        />
      </FateChart>
    </div>
  )
}
