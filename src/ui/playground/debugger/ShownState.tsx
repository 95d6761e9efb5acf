import { grouped } from '../../../core/explain/words'
import type { World } from '../../../core/world/world'
import styles from './NextSection.module.css'

/** The number of the shown event, and each server's commitIndex after it. */
export function ShownState({ world }: { readonly world: World }) {
  return (
    <div className={styles.state} data-testid="shown-state">
      <b>Event {grouped(world.count)}</b> <span>commitIndex</span>
      {Object.values(world.servers).map(({ id, server }) => (
        <span key={id}>
          {` ${id} `}
          <b>{server?.raft.commitIndex ?? '–'}</b>
        </span>
      ))}
    </div>
  )
}
