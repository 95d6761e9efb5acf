import { createContext, useContext, type PropsWithChildren } from 'react'

import type { CommandView } from './command-view'
import { useCommandViews } from './use-command-views'

const CommandsContext = createContext<readonly CommandView[] | null>([])

/** Reads the commands that matter at the shown moment, once for the ring and the rows in it. */
export function ShownCommands({ children }: PropsWithChildren) {
  return <CommandsContext value={useCommandViews()}>{children}</CommandsContext>
}

/** Null until they have been read. */
export function useShownCommands(): readonly CommandView[] | null {
  return useContext(CommandsContext)
}
