import { useState } from 'react'

import { serverId, type ServerId } from '../../../core/raft/index'
import { defaultLinks, type LinkRule } from '../../../core/server/links'
import { serversOf } from '../../../core/world/queries'
import { clusterActions } from '../../actions/cluster-actions'
import { usePerform, type Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { Dialog } from '../../parts/Dialog'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from '../../picture/logs/log-view'
import { ClusterButton } from './ClusterButton'
import { DiskFaults } from './DiskFaults'
import { LoadSection } from './LoadSection'
import { MembersSection } from './MembersSection'
import { RuleDials } from './RuleDials'
import { SettingsSection } from './SettingsSection'
import { SideChooser } from './SideChooser'

// The short forms that the menus of the tools lead to.

interface ToolDialogProps {
  readonly isOpen: boolean
  readonly onClose: () => void
}

export function SidesDialog(props: ToolDialogProps) {
  return (
    <Dialog title="Choose sides" isNarrow {...props}>
      <SideChooser onApplied={props.onClose} />
    </Dialog>
  )
}

export function LoadDialog(props: ToolDialogProps) {
  return (
    <Dialog title="Load" isNarrow {...props}>
      <LoadSection />
    </Dialog>
  )
}

export function NetworkDialog(props: ToolDialogProps) {
  return (
    <Dialog title="Delay, loss and copies" isNarrow {...props}>
      <NetworkSection />
    </Dialog>
  )
}

export function MembersDialog(props: ToolDialogProps) {
  return (
    <Dialog title="Members" isNarrow {...props}>
      <MembersSection />
    </Dialog>
  )
}

export function SettingsDialog(props: ToolDialogProps) {
  return (
    <Dialog title="Settings" isNarrow {...props}>
      <SettingsSection />
    </Dialog>
  )
}

export function DisksDialog(props: ToolDialogProps) {
  return (
    <Dialog title="Disk faults" isNarrow {...props}>
      <DiskForm onCrash={props.onClose} />
    </Dialog>
  )
}

/** Begins with the selected server, if there is one. */
function DiskForm({ onCrash }: { readonly onCrash: () => void }) {
  const { clusterStore, viewStore } = useStores()
  const { perform } = usePerform('notice')
  const performAndShow: Perform = (offer) => {
    perform(offer)
    if (offer.requests.some(({ type }) => type === 'crash')) onCrash()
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
          className={controls.select}
          value={slot.id}
          onChange={({ target }) => setChosen(serverId(target.value))}
        >
          {serversOf(world).map((id) => (
            <option key={id}>{id}</option>
          ))}
        </select>
      </label>
      <DiskFaults slot={slot} perform={performAndShow} />
    </div>
  )
}

/** The delay, loss and copies of messages, for the links between servers and for those of clients. */
function NetworkSection() {
  const { clusterStore } = useStores()
  const { perform, send, problem } = usePerform()
  const links = useFrameStore(clusterStore, ({ world }) => world?.links ?? defaultLinks)
  const set = (type: 'servers' | 'clients') => (rule: LinkRule) =>
    send({ type: 'link', which: { type }, rule })
  return (
    <div className={controls.form}>
      <h3>Links between servers</h3>
      <RuleDials rule={links.servers} onChange={set('servers')} />
      <h3>Links to clients</h3>
      <RuleDials rule={links.clients} onChange={set('clients')} />
      <div className={controls.row}>
        <ClusterButton action={clusterActions.unreliableNetwork} perform={perform} />
        <ClusterButton action={clusterActions.resetNetwork} perform={perform} />
      </div>
      <Problem text={problem} />
    </div>
  )
}
