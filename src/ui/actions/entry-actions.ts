import { select } from '../../playground/store/selection-store'
import type { Action } from './action'
import type { ServerSubject } from './server-actions'

/** What the user can do with one index of a server's log. */
export const entryActions = {
  showServer: {
    label: ({ slot }) => `Show ${slot.id}`,
    run: ({ viewStore }, { slot }) => select(viewStore, { type: 'server', server: slot.id }),
  },
} satisfies Readonly<Record<string, Action<ServerSubject>>>
