import { messageName, termOf } from '../../../core/explain/messages'
import { count } from '../../../core/explain/words'
import type { Message } from '../../../core/server/messages'
import type { Size } from '../../parts/use-size'
import { commandText, fitText } from '../logs/log-texts'
import type { Parts } from '../../parts/picture-context'

/** The two lines of a message on a slide, and their size. */
interface Tag extends Size {
  readonly title: string
  readonly detail: string
  /** Of a reply: whether it agrees. */
  readonly isYes: boolean | null
}

/** More messages than this would cover each other, and are drawn as shapes. */
export const maxTags = 5

export function tagOf(message: Message, parts: Parts): Tag {
  const term = parts.has('terms') ? termOf(message) : null
  const load = loadOf(message)
  const detail = term === null ? '' : [`term ${term}`, load].filter(Boolean).join(', ')
  const isYes =
    'voteGranted' in message ? message.voteGranted : 'success' in message ? message.success : null
  // A lesson that has not come to terms or roles has not named the messages either.
  const isUnnamed = !parts.has('roles') && isYes === null
  const title = (term === null && load) || (isUnnamed ? 'update' : slideName(message))
  const width = Math.max(5.7 * title.length + (isYes === null ? 0 : 11), 4.8 * detail.length) + 8
  return { title, detail, isYes, width: Math.ceil(width), height: detail === '' ? 18 : 27 }
}

/** The name of a message in the words of the course. */
export function slideName(message: Message): string {
  const isReply =
    message.type === 'InstallSnapshotResponse' ||
    (message.type === 'AppendEntriesResponse' && message.success)
  return isReply ? 'reply' : messageName(message)
}

function loadOf(message: Message): string {
  if (message.type !== 'AppendEntries') return ''
  const [first, second] = message.entries
  if (first === undefined) return ''
  return first.type === 'command' && second === undefined
    ? fitText(commandText(first), 9)
    : count(message.entries.length, 'entry', 'entries')
}
