import { createContext, useContext, type PropsWithChildren } from 'react'

import type { CommandCard } from './command-card'
import { useCommandCards } from './use-command-cards'

const CommandsContext = createContext<readonly CommandCard[] | null>([])

/** Reads the commands that matter at the shown moment, once for the ring and the rows in it. */
export function ShownCommands({ children }: PropsWithChildren) {
  return <CommandsContext value={useCommandCards()}>{children}</CommandsContext>
}

/** Null until they have been read. */
export function useShownCommands(): readonly CommandCard[] | null {
  return useContext(CommandsContext)
}
