import { createStore } from 'zustand/vanilla'

import type { MessageId } from '../../server/messages'

/** The message whose card is open. The inspector leaves out what the card shows. */
export const cardStore = createStore<{ readonly id: MessageId | null }>(() => ({ id: null }))
