import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './LogGrid.module.css'
import { LogOverview } from './LogOverview'
import { Logs, type LogsProps, type PartProps } from './Logs'
import { selectionWords } from './entry-words'
import { useWorldBefore } from './use-world-before'

interface LogGridProps extends Omit<LogsProps, 'before' | 'Foot'> {
  /** Marks the changes since this world instead. */
  readonly since?: World | null
}

/** The logs of a run. They mark what has changed in the current step of its story. */
export function LogGrid({ since, ...props }: LogGridProps) {
  const beforeStep = useWorldBefore()
  return (
    <Logs
      {...props}
      before={since ?? beforeStep}
      Foot={props.size === 'slide' ? undefined : LogFoot}
    />
  )
}

/** The small print about what is selected, and the strip of a long log. */
function LogFoot({ world, view, grid }: PartProps) {
  const selection = useFrameStore(useStores().viewStore, (state) => state.selection)
  const words = world && selectionWords(world, selection)
  return (
    <div className={styles.foot}>
      {words && (
        <p className={styles.readout} title={words.text} data-testid="log-readout">
          <b>{words.name}</b> {words.text}
        </p>
      )}
      {grid.scroll.overflow > 0 && (
        <LogOverview
          log={view.reference}
          start={view.start}
          end={grid.end}
          firstSeen={grid.firstSeen}
          seen={grid.lastSeen - grid.firstSeen + 1}
          onGo={grid.centre}
        />
      )}
      {!grid.scroll.isFollowing && (
        <button type="button" className={styles.follow} onClick={() => grid.scroll.scrollTo(null)}>
          Follow
        </button>
      )}
    </div>
  )
}
