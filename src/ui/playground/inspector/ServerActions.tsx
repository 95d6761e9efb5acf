import { modeOf } from '../../../route'
import type { Request } from '../../../core/world/request'
import { hasWindows } from '../../../runtime/cluster/windows/switchboard'
import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import {
  isLeader,
  serverActions,
  standingIn,
  type ServerSubject,
} from '../../actions/server-actions'
import type { Perform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Dial } from '../../parts/Dial'
import panel from '../../parts/Panel.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

interface ServerActionsProps {
  readonly subject: ServerSubject
  readonly perform: Perform
}

/**
 * The actions for a server, where the picture has no menu for it: in a lesson, and in the other views. Each button
 * stays in its place, whatever the server's state.
 */
export function ServerActions({ subject, perform }: ServerActionsProps) {
  const { isInLesson, stage } = useFrameStore(useStores().viewStore, (view) => ({
    isInLesson: modeOf(view.route) === 'learn',
    stage: view.stage,
  }))
  if (!isInLesson && stage === 'ring') return null
  const { crashOrRestart, freezeOrThaw, timeOut, put, transfer, makeLeader } = serverActions
  const { promote, remove, compact, demote } = serverActions
  const standing = standingIn(subject)
  const actions = [
    crashOrRestart,
    freezeOrThaw,
    timeOut,
    put,
    isLeader(subject.slot) ? transfer : makeLeader,
    ...(standing === 'voter' ? [] : [promote]),
    ...(standing === 'outside' ? [] : [remove]),
    compact,
    demote,
  ]
  return (
    <div className={panel.actions}>
      {actions.map((action, place) => (
        <ActionButton key={place} offer={offerOf(action, subject)} perform={perform} />
      ))}
    </div>
  )
}

interface MoreActionsProps extends ServerActionsProps {
  readonly send: (request: Request) => void
}

/** The rare actions. They are folded at first, and stay as the user left them. */
export function MoreActions({ subject, perform, send }: MoreActionsProps) {
  const { id: server, clock } = subject.slot
  const { viewStore } = useStores()
  const isOpen = useFrameStore(viewStore, ({ unfolded }) => unfolded.includes('serverActions'))
  const setOpen = (isNowOpen: boolean) =>
    viewStore.setState({ unfolded: isNowOpen ? ['serverActions'] : [] })
  return (
    <details
      className={styles.folded}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>More</summary>
      {hasWindows && (
        <ActionButton offer={offerOf(serverActions.popOut, subject)} perform={perform} />
      )}
      <Dial
        label="Clock rate"
        value={clock.ratePerMille / 1000}
        min={0.25}
        max={4}
        step={0.25}
        unit="×"
        onCommit={(rate) => send({ type: 'skewClock', server, rate })}
      />
    </details>
  )
}
