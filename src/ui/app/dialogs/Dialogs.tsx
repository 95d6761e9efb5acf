import { useState, type ComponentType } from 'react'

import { Dialog, type DialogName, type DialogState } from '../../parts/Dialog'
import { Region, lazy } from '../../parts/Region'
import { useTypedAhead } from './typed-ahead'

const tools = () => import('../../playground/sandbox/ToolDialogs')

/** Each is loaded when it is first opened. */
const parts: Readonly<Record<DialogName, ComponentType<DialogState>>> = {
  clusters: lazy(async () => ({ default: (await import('./ClustersDialog')).ClustersDialog })),
  commands: lazy(async () => ({
    default: (await import('./ActionPalette')).ActionPalette,
  })),
  help: lazy(async () => ({ default: (await import('./HelpDialog')).HelpDialog })),
  http: lazy(async () => ({
    default: (await import('../../playground/http/HttpDialog')).HttpDialog,
  })),
  newCluster: lazy(async () => ({
    default: (await import('./NewClusterDialog')).NewClusterDialog,
  })),
  options: lazy(async () => ({ default: (await import('./OptionsDialog')).OptionsDialog })),
  real: lazy(async () => ({ default: (await import('./RealDialog')).RealDialog })),
  rules: lazy(async () => ({ default: (await import('./RuleDemos')).RuleDemos })),
  share: lazy(async () => ({ default: (await import('../sharing/ShareDialog')).ShareDialog })),
  voters: lazy(async () => ({ default: (await import('./VotersDialog')).VotersDialog })),
  disks: lazy(async () => ({ default: (await tools()).DisksDialog })),
  load: lazy(async () => ({ default: (await tools()).LoadDialog })),
  members: lazy(async () => ({ default: (await tools()).MembersDialog })),
  network: lazy(async () => ({ default: (await tools()).NetworkDialog })),
  settings: lazy(async () => ({ default: (await tools()).SettingsDialog })),
  sides: lazy(async () => ({ default: (await tools()).SidesDialog })),
}

interface DialogsProps {
  readonly open: DialogName | null
  readonly onClose: (name: DialogName) => void
}

/**
 * The page's dialogs. One that has been open stays in the page, closed, so that the browser can restore the
 * focus.
 */
export function Dialogs({ open, onClose }: DialogsProps) {
  const [known, setKnown] = useState<readonly DialogName[]>([])
  useTypedAhead(open !== null)
  if (open !== null && !known.includes(open)) setKnown([...known, open])
  return (
    <>
      {known.map((name) => {
        const Part = parts[name]
        const shown = { isOpen: open === name, onClose: () => onClose(name) }
        return (
          <Region
            key={name}
            name="This dialog"
            around={(failure) => (
              <Dialog title="Not available" {...shown}>
                {failure}
              </Dialog>
            )}
          >
            <Part {...shown} />
          </Region>
        )
      })}
    </>
  )
}
