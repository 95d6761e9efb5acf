import { useCallback, useMemo } from 'react'

import { useStores } from '../../parts/stores'
import { commandReader } from './command-history'
import { commandRow, type CommandRow } from './command-outcome'
import { useCommands } from '../../picture/commands/use-commands'

/** The last commands up to the moment that is shown, newest first. */
export function useCommandRows(most: number): readonly CommandRow[] {
  const { cluster, clusterStore } = useStores()
  const read = useMemo(() => commandReader(cluster), [cluster])
  const readRows = useCallback(async () => {
    const { world } = clusterStore.getState()
    if (world === null) return []
    const commands = await read(cluster.state().shown, world, most)
    return commands.slice(0, most).map((command) => commandRow(command, world))
  }, [cluster, clusterStore, read, most])
  return useCommands(clusterStore, readRows) ?? []
}
