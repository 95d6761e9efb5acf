import type { Request } from '../../../core/world/request'
import { hasWindows } from '../../../runtime/cluster/windows/switchboard'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { serverActions, type ServerSubject } from '../../actions/server-actions'
import type { Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { Dial } from '../../parts/Dial'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { DiskFaults } from '../sandbox/DiskFaults'
import { HealthSection } from './HealthSection'
import styles from './ServerPanel.module.css'
import { ConfigurationSection, LeaderSection, VotesSection } from './ServerSections'

interface ServerMoreProps {
  readonly subject: ServerSubject
  readonly isPast: boolean
  readonly perform: Perform
  readonly send: (request: Request) => void
}

/** The rare actions and details. They are folded at first, and stay as the user left them. */
export function ServerMore(props: ServerMoreProps) {
  const { viewStore } = useStores()
  const isOpen = useFrameStore(viewStore, ({ unfolded }) => unfolded.includes('serverActions'))
  const setOpen = (isNowOpen: boolean) =>
    viewStore.setState({ unfolded: isNowOpen ? ['serverActions'] : [] })
  return (
    <details
      className={controls.folded}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>More</summary>
      {/* Several sections poll, so they exist only while the user can see them. */}
      {isOpen && <Sections {...props} />}
    </details>
  )
}

function Sections({ subject, isPast, perform, send }: ServerMoreProps) {
  const { slot } = subject
  return (
    <div className={styles.more}>
      <div className={styles.rareActions}>
        {hasWindows && (
          <ActionButton offer={offerOf(serverActions.popOut, subject)} perform={perform} />
        )}
        <Dial
          label="Clock rate"
          value={slot.clock.ratePerMille / 1000}
          min={0.25}
          max={4}
          step={0.25}
          unit="×"
          onCommit={(rate) => send({ type: 'skewClock', server: slot.id, rate })}
        />
      </div>
      <VotesSection {...subject} />
      <LeaderSection id={slot.id} />
      <ConfigurationSection {...subject} />
      <DiskFaults slot={slot} perform={perform} />
      {!isPast && <HealthSection id={slot.id} />}
    </div>
  )
}
