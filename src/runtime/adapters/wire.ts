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
  if (!isWirePost(post)) return null
  if (!post.to.includes(self)) return []
  try {
    const body: unknown = JSON.parse(post.text)
    return isWireBody(body) ? body.envelopes.map((packed) => unpack(packed, body.lists)) : null
  } catch {
    // The text is not JSON, so no peer of this project sent it.
    return null
  }
}

function unpack(packed: unknown, lists: readonly unknown[]): unknown {
  if (!hasMessage(packed) || typeof packed.message.entries !== 'number') return packed
  return { ...packed, message: { ...packed.message, entries: lists[packed.message.entries] } }
}

function isWirePost(post: unknown): post is WirePost {
  if (typeof post !== 'object' || post === null) return false
  return 'to' in post && Array.isArray(post.to) && 'text' in post && typeof post.text === 'string'
}

function isWireBody(body: unknown): body is WireBody {
  if (typeof body !== 'object' || body === null) return false
  return (
    'lists' in body &&
    Array.isArray(body.lists) &&
    'envelopes' in body &&
    Array.isArray(body.envelopes)
  )
}

function hasMessage(
  packed: unknown,
): packed is { readonly message: { readonly entries?: unknown } } {
  if (typeof packed !== 'object' || packed === null || !('message' in packed)) return false
  return typeof packed.message === 'object' && packed.message !== null
}
