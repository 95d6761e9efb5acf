import { useState } from 'react'

import { serverId, type ServerId } from '../../../core/raft/index'
import { serversOf } from '../../../core/world/queries'
import { usePerform, type Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import { Dialog } from '../../parts/Dialog'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { logRestMs } from '../../picture/logs/log-view'
import { DiskFaults } from './DiskFaults'
import { LoadSection } from './LoadSection'
import { MembersSection } from './MembersSection'
import { NetworkSection } from './NetworkSection'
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
