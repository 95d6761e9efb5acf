import { useState } from 'react'

import { addNotice } from '../../../playground/store/cluster-store'
import { problemText } from '../../parts/problem-text'
import { useStores, type Stores } from '../../parts/stores'

interface Opening {
  /** The name of what is being opened, and the progress from 0 to 1. Null while nothing is. */
  readonly opening: { readonly name: string; readonly done: number } | null
  /** Returns whether the run was opened. If not, a notice says why. */
  readonly open: (file: File) => Promise<boolean>
}

type FileOpener = (file: File, stores: Stores, onProgress: (done: number) => void) => Promise<void>

/** Opens files with `openFile`, and keeps track of its progress. */
export function useOpenRun(openFile: FileOpener): Opening {
  const stores = useStores()
  const [opening, setOpening] = useState<Opening['opening']>(null)
  async function open(file: File): Promise<boolean> {
    const onProgress = (done: number) => setOpening({ name: file.name, done })
    onProgress(0)
    try {
      await openFile(file, stores, onProgress)
      return true
    } catch (error) {
      addNotice(stores.clusterStore, problemText(error))
      return false
    } finally {
      setOpening(null)
    }
  }
  return { opening, open }
}
