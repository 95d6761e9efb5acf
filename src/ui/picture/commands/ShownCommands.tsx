import { createContext, useCallback, useContext, useMemo, type PropsWithChildren } from 'react'

import { loadOnce } from '../../../runtime/cluster/task-queue'
import { usePicture } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { useWrongAnswers } from '../verdicts/use-client-verdict'
import { scenarioCommands } from './client-requests'
import { commandViewOf, type CommandView } from './command-view'
import { useCommands } from './use-commands'

const CommandsContext = createContext<readonly CommandView[] | null>([])

/** Reads the commands that matter at the shown moment, once for the ring and the rows in it. */
export function ShownCommands({ children }: PropsWithChildren) {
  return <CommandsContext value={useCommandViews()}>{children}</CommandsContext>
}

/** Null until they have been read. */
export function useShownCommands(): readonly CommandView[] | null {
  return useContext(CommandsContext)
}

/** Returns a function that tells whether a command's answer has turned out to be wrong. */
export function useIsWrong(): (view: CommandView) => boolean {
  const answers = useWrongAnswers()
  const { wrongClients = [] } = usePicture()
  return ({ client, serial, event, wrongWord }) => {
    const isAnsweredWrong = answers.some(
      (wrong) =>
        wrong.client === client &&
        wrong.serial === serial &&
        wrong.event === (event ?? wrong.event),
    )
    return (isAnsweredWrong || wrongClients.includes(client)) && wrongWord !== null
  }
}

function useCommandViews(): readonly CommandView[] | null {
  const { cluster, clusterStore } = useStores()
  const spec = usePicture()
  const ofScenario = useDataStore(clusterStore, ({ world, recent }) =>
    world === null
      ? []
      : scenarioCommands({ world, recent }).map((one) => commandViewOf(one, world, spec)),
  )
  // The commands of the page's clients are read from the run, which takes a moment and code that a lesson doesn't need.
  const loadReader = useMemo(
    () => loadOnce(async () => (await import('./page-commands')).pageCommandReader(cluster)),
    [cluster],
  )
  const readViews = useCallback(async () => {
    const read = await loadReader()
    // The store may have moved on since the last render, and the world must be one of the shown branch.
    const { world } = clusterStore.getState()
    return world === null ? [] : (await read(world)).map((one) => commandViewOf(one, world, spec))
  }, [clusterStore, loadReader, spec])
  const ofPage = useCommands(readViews)
  return ofPage && [...ofScenario, ...ofPage]
}
