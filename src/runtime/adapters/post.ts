import * as v from 'valibot'

import { isList, isRecord } from '../../core/kv/fields'
import type { Configuration } from '../../core/raft/index'
import type { Message, Peer } from '../../core/server/messages'
import type { Envelope } from '../../core/server/ports'
import { messageId, messageSchemas } from '../../core/world/message-schemas'
import { count } from '../../core/world/option-schemas'
import { isPossible } from './disk/possible-configuration'

/** The content of a post, as far as it concerns one peer. */
export interface ReadPost {
  /** The envelopes for this peer, in order. */
  readonly envelopes: readonly Envelope[]
  /** A sentence about what in the post is malformed, or null. */
  readonly malformed: string | null
}

/**
 * Reads a post from a channel that any page of the origin can post to. Only values with the exact shape of an
 * envelope get through. Envelopes for other peers are not checked any further, since every peer receives
 * every post.
 */
export function readPost(self: Peer, post: unknown): ReadPost {
  if (!isList(post)) return { envelopes: [], malformed: 'A post is not a list of envelopes.' }
  const envelopes: Envelope[] = []
  let malformed: string | null = null
  for (const item of post) {
    const to = messageField(item, 'to')
    if (typeof to === 'string' && to !== self) continue
    if (isEnvelope(item)) envelopes.push(item)
    else malformed = 'A post contains an invalid envelope.'
  }
  return { envelopes, malformed }
}

function messageField(item: unknown, name: string): unknown {
  if (!isRecord(item) || !isRecord(item['message'])) return null
  return item['message'][name]
}

/** By type, because checking a message against its own schema is much faster than trying all. */
const envelopeSchemas = new Map<unknown, v.GenericSchema>(
  Object.entries(messageSchemas(v.strictObject as unknown as typeof v.object)).map(
    ([type, message]) => [type, v.strictObject({ id: messageId, due: count, message })],
  ),
)

function isEnvelope(item: unknown): item is Envelope {
  const schema = envelopeSchemas.get(messageField(item, 'type'))
  return (
    schema !== undefined &&
    v.is(schema, item) &&
    configurationsIn((item as Envelope).message).every(isPossible)
  )
}

function configurationsIn(message: Message): readonly Configuration[] {
  if (message.type === 'InstallSnapshot') return [message.configuration]
  if (message.type !== 'AppendEntries') return []
  return message.entries
    .filter((entry) => entry.type === 'configuration')
    .map(({ configuration }) => configuration)
}
