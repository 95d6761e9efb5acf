import { ActionButton } from '../../actions/ActionButton'
import { offerOf } from '../../actions/action'
import {
  isLeader,
  serverActions,
  standingIn,
  type ServerSubject,
} from '../../actions/server-actions'
import type { Perform } from '../../actions/use-perform'
import panel from '../../parts/Panel.module.css'

interface ServerActionsProps {
  readonly subject: ServerSubject
  readonly perform: Perform
}

/**
 * The actions for a server, where the picture has no menu for it: in a lesson, and in the other views. Each button
 * stays in its place, whatever the server's state.
 */
export function ServerActions({ subject, perform }: ServerActionsProps) {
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
