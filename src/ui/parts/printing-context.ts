import { createContext } from 'react'

/**
 * Whether the browser has begun to print. It then waits for promises, but for no frame and no worker, so a chart must
 * compute in this thread and draw at once.
 */
export const IsPrintingContext = createContext(false)
