import { isList, isRecord } from '../../core/kv/fields'
import type { Entry } from '../../core/raft/index'
import type { Envelope } from '../../core/server/ports'

/**
 * A post on the channel: its addressees, and everything else as one text. Every member receives every post,
 * so the others must be able to skip it cheaply. Copying text costs the browser about a fifth of copying the
 * same objects (for a batch of 64 commands).
 */
export interface WirePost {
  readonly to: readonly string[]
  readonly text: string
}

/** The content of the text. Entries that go to several followers appear only once. */
interface WireBody {
  readonly lists: readonly (readonly Entry[])[]
  /** The envelopes. In an AppendEntries, `entries` is an index into `lists`. */
  readonly envelopes: readonly unknown[]
}

export function packPost(envelopes: readonly Envelope[]): WirePost {
  const lists: (readonly Entry[])[] = []
  const to = new Set<string>()
  const packed = envelopes.map((envelope) => {
    const { message } = envelope
    to.add(message.to)
    if (message.type !== 'AppendEntries') return envelope
    let place = lists.indexOf(message.entries)
    if (place === -1) place = lists.push(message.entries) - 1
    return { ...envelope, message: { ...message, entries: place } }
  })
  const body: WireBody = { lists, envelopes: packed }
  return { to: [...to], text: JSON.stringify(body) }
}

/**
 * The envelopes of a post, not checked yet. An empty list if the post is not for `self`, null if it is
 * malformed.
 */
export function unpackPost(self: string, post: unknown): readonly unknown[] | null {
  if (!isRecord(post)) return null
  const { to, text } = post
  if (!isList(to) || typeof text !== 'string') return null
  if (!to.includes(self)) return []
  try {
    const { lists, envelopes }: Record<keyof WireBody, unknown> = JSON.parse(text)
    return isList(lists) && isList(envelopes) ? envelopes.map((each) => unpack(each, lists)) : null
  } catch {
    // The text is not a JSON object, so no peer of this project sent it.
    return null
  }
}

function unpack(packed: unknown, lists: readonly unknown[]): unknown {
  if (!isRecord(packed) || !isRecord(packed['message'])) return packed
  const message = packed['message']
  const place = message['entries']
  if (typeof place !== 'number') return packed
  return { ...packed, message: { ...message, entries: lists[place] } }
}
