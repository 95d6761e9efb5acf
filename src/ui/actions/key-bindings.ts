import { serversOf } from '../../core/world/queries'
import { offerOf, type Action, type ActionKey, type Offer } from './action'
import { linkActions, type LinkSubject } from './link-actions'
import { messageActions, type MessageSubject } from './message-actions'
import { pageActions } from './page-actions'
import { serverActions, type ServerSubject } from './server-actions'
import type { KeyState } from './subjects'
import { timeActions } from './time-actions'

/** A key of the table, with the means to find its subject on the page. */
export interface KeyBinding {
  /** The name of its action in the table. */
  readonly id: string
  readonly key: ActionKey
  /** The offer for the key's subject, or the sentence that says why there is no subject. */
  readonly offer: (state: KeyState, pressed: string) => Offer | string
  /** Whether it changes the servers or the moment that is shown. */
  readonly changesRun: boolean
}

const { select, ...onSelectedServer } = serverActions

/** All keys, in the order of the help. Groups without keys are left out, because every lesson downloads these. */
export const keyBindings: readonly KeyBinding[] = [
  ...bind(timeActions, (state: KeyState) => state),
  ...bind({ select }, numberedServer, { changesRun: false }),
  ...bind(onSelectedServer, selectedServer),
  ...bind(linkActions, selectedLink),
  ...bind(messageActions, selectedMessage),
  ...bind(pageActions, (state: KeyState) => state, { changesRun: false }),
]

function bind<Subject extends object>(
  group: Readonly<Record<string, Action<NoInfer<Subject>>>>,
  subjectOf: (state: KeyState, pressed: string) => Subject | string,
  { changesRun } = { changesRun: true },
): readonly KeyBinding[] {
  return Object.entries(group).flatMap(([id, action]) => {
    const offer: KeyBinding['offer'] = (state, pressed) => {
      const subject = subjectOf(state, pressed)
      return typeof subject === 'string' ? subject : offerOf(action, subject)
    }
    return action.key === undefined ? [] : [{ id, key: action.key, offer, changesRun }]
  })
}

function numberedServer({ world }: KeyState, pressed: string): ServerSubject | string {
  const server = serversOf(world)[Number(pressed) - 1]
  const slot = server === undefined ? undefined : world?.servers[server]
  return world === null || slot === undefined ? `There is no server ${pressed}.` : { world, slot }
}

function selectedServer({ world, selection }: KeyState): ServerSubject | string {
  const slot = selection?.type === 'server' ? world?.servers[selection.server] : undefined
  if (world === null || slot === undefined) return 'Select a server first.'
  return { world, slot }
}

function selectedLink({ world, selection }: KeyState): LinkSubject | string {
  if (world === null || selection?.type !== 'link') return 'Select a link first.'
  return { world, a: selection.a, b: selection.b }
}

function selectedMessage({ world, selection, isPaused }: KeyState): MessageSubject | string {
  if (world === null || selection?.type !== 'message') return 'Select a message first.'
  return { world, id: selection.id, isPaused }
}
