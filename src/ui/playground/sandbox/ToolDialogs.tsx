import { useState } from 'react'

import { capital, count } from '../../../core/explain/words'
import { isJoint, serverId, type ServerId } from '../../../core/raft/index'
import {
  halvesOf,
  membersOf,
  serversOf,
  standingOf,
  type Members,
  type Standing,
} from '../../../core/world/queries'
import { clusterActions } from '../../actions/cluster-actions'
import { pageActions } from '../../actions/page-actions'
import { usePerform, type Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { dialogOf, type FormProps } from '../../parts/Dialog'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from '../../picture/logs/log-view'
import { ClusterButton } from './ClusterButton'
import { DiskFaults } from './DiskFaults'

// The short forms that the menus of the tools lead to.

export const MembersDialog = dialogOf('Members', MembersSection, { isNarrow: true })
export const DisksDialog = dialogOf('Disk faults', DiskForm, { isNarrow: true })

/** Begins with the selected server, if there is one. */
function DiskForm({ onClose }: FormProps) {
  const { clusterStore, viewStore } = useStores()
  const { perform } = usePerform('notice')
  const performAndShow: Perform = (offer) => {
    perform(offer)
    if (offer.requests.some(({ type }) => type === 'crash')) onClose()
  }
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  const [chosen, setChosen] = useState<ServerId | null>(() => {
    const { selection } = viewStore.getState()
    return selection?.type === 'server' ? selection.server : null
  })
  const slots = Object.values(world?.servers ?? {})
  const slot = slots.find(({ id }) => id === chosen) ?? slots[0]
  if (slot === undefined) return null
  return (
    <div className={controls.form}>
      <label className={controls.row}>
        The disk of
        <select
          className="field"
          value={slot.id}
          onChange={({ target }) => setChosen(serverId(target.value))}
        >
          {serversOf(world).map((id) => (
            <option key={id} value={id} translate="no">
              {id}
            </option>
          ))}
        </select>
      </label>
      <DiskFaults slot={slot} perform={performAndShow} />
    </div>
  )
}

/** The voters, and buttons that change the membership. A single server is promoted or removed in the inspector. */
function MembersSection() {
  const { clusterStore } = useStores()
  const { perform, problem } = usePerform()
  const members = useFrameStore(clusterStore, ({ world }) =>
    world === null ? null : membersOf(world),
  )
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  if (members === null) return null
  return (
    <div className={controls.form}>
      <h3>{capital(noteOf(members))}</h3>
      <p className={controls.say}>{sentenceOf(members, servers)}</p>
      <div className={controls.row}>
        <ClusterButton action={clusterActions.addServer} perform={perform} />
        <ClusterButton action={clusterActions.addLearner} perform={perform} />
        <ClusterButton action={pageActions.voters} perform={perform} />
      </div>
      <p className={controls.say}>To promote, demote or remove a server, select it in the ring.</p>
      <Problem text={problem} />
    </div>
  )
}

function noteOf({ configuration, isCommitted }: Members): string {
  const { voters, learners } = configuration
  const all = [
    count(voters.length, 'voter'),
    ...(learners.length === 0 ? [] : [count(learners.length, 'learner')]),
  ].join(', ')
  if (isJoint(configuration)) return 'joint consensus'
  return isCommitted ? all : `${all}, not committed`
}

function sentenceOf({ configuration }: Members, servers: readonly ServerId[]): string {
  const deciding = halvesOf(configuration).map(({ name, voters, needed }) => {
    const title = name === 'voters' ? 'Voters' : name === 'old' ? 'Old' : 'New'
    return `${title} ${voters.join(' ')}: majority ${needed} of ${voters.length}.`
  })
  const having = (standing: Standing) =>
    servers.filter((id) => standingOf(configuration, id) === standing)
  const learners = having('learner')
  const outside = having('outside')
  return [
    ...deciding,
    ...(learners.length === 0 ? [] : [`Learners: ${learners.join(' ')}.`]),
    ...(outside.length === 0 ? [] : [`Not members: ${outside.join(' ')}.`]),
  ].join(' ')
}
