import { createContext, useCallback, useContext, type PropsWithChildren } from 'react'

import type { WrongAnswer } from '../../../linearizability/wrong-answers'
import { usePicture } from '../../parts/picture-context'
import { useDataStore } from '../../parts/use-data-store'
import { useFrameStore } from '../../parts/use-frame-store'
import { constantStore, useScene, useSceneSource } from '../scene/SceneProvider'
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

const noWrongAnswers = constantStore<readonly WrongAnswer[]>([])

/** Returns a function that tells whether a command's answer has turned out to be wrong. */
export function useIsWrong(): (view: CommandView) => boolean {
  const run = useScene((scene) => scene.run)
  const answers = useFrameStore(run?.wrongAnswers ?? noWrongAnswers, (all) => all)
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
  const source = useSceneSource()
  const spec = usePicture()
  const ofScenario = useDataStore(source, ({ world, recent }) =>
    world === null
      ? []
      : scenarioCommands({ world, recent }).map((one) => commandViewOf(one, world, spec)),
  )
  // The commands of the page's clients are read from the run, which takes a moment.
  const readViews = useCallback(async () => {
    const read = await source.getState().run?.loadCommandReader()
    // The scene may have moved on since the last render, and the world must be one of the shown branch.
    const { world } = source.getState()
    if (world === null || read === undefined) return []
    return (await read(world)).map((one) => commandViewOf(one, world, spec))
  }, [source, spec])
  const ofPage = useCommands(source, readViews)
  return ofPage && [...ofScenario, ...ofPage]
}
