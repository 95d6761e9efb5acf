import { useEffect, useMemo, useState } from 'react'

import { logRestMs } from '../logs/log-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { commandReader } from './command-history'
import { commandRow, type CommandRow } from './command-outcome'

/** The last commands up to the moment that is shown, newest first. */
export function useCommandRows(most: number): readonly CommandRow[] {
  const { cluster, clusterStore } = useStores()
  const read = useMemo(() => commandReader(cluster), [cluster])
  const [rows, setRows] = useState<readonly CommandRow[]>([])
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  useEffect(() => {
    // The stores may have moved on since this was rendered, and the world must be one of the branch.
    const { world: latest } = clusterStore.getState()
    if (world === null || latest === null) return
    let isCurrent = true
    void read(cluster.state().shown, latest, most).then((commands) => {
      const next = commands.map((command) => commandRow(command, latest))
      if (isCurrent) setRows((old) => (JSON.stringify(old) === JSON.stringify(next) ? old : next))
    })
    return () => {
      isCurrent = false
    }
  }, [cluster, clusterStore, read, world, most])
  return rows
}
