import { useEffect, useMemo, useState } from 'react'

import type { World } from '../../../core/world/world'
import { logRestMs } from '../logs/log-view'
import { useStores } from '../../parts/stores'
import { onFrame } from '../../parts/use-frame-store'
import { commandReader } from './command-history'
import { commandRow, type CommandRow } from './command-outcome'

/** The last commands up to the moment that is shown, newest first. Renders only when a row changes. */
export function useCommandRows(most: number): readonly CommandRow[] {
  const { cluster, clusterStore } = useStores()
  const read = useMemo(() => commandReader(cluster), [cluster])
  const [rows, setRows] = useState<readonly CommandRow[]>([])
  useEffect(() => {
    let latest: World | null = null
    let shown = ''
    async function update(): Promise<void> {
      const { world } = clusterStore.getState()
      if (world === latest) return
      latest = world
      if (world === null) return
      const commands = await read(cluster.state().shown, world, most)
      const next = commands.map((command) => commandRow(command, world))
      const json = JSON.stringify(next)
      if (world !== latest || json === shown) return
      shown = json
      setRows(next)
    }
    void update()
    const stop = onFrame(clusterStore, logRestMs, () => void update())
    return () => {
      latest = null
      stop()
    }
  }, [cluster, clusterStore, read, most])
  return rows
}
