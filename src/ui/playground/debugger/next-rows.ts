import { count } from '../../../core/explain/words'
import { nextEvents, type NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import type { Conversation } from '../../../playground/debug/debugger'
import { isInConversation } from '../../../playground/debug/moves/message-stops'
import { isDead, isQuiet } from '../../picture/layout/detail'

/** Events that are listed only when the user asks for them. */
export interface Fold {
  readonly id: 'heartbeats' | 'lost'
  readonly words: string
  readonly events: readonly NextEvent[]
}

interface NextRows {
  /** The event that happens first if the user lets time go on. */
  readonly next: NextEvent | null
  readonly rows: readonly NextEvent[]
  readonly folds: readonly Fold[]
}

/**
 * What can happen next, in the order of due times, after the messages of the conversation that the user follows.
 * Heartbeats are folded, and so are messages to crashed servers, which the user can hold until a restart.
 */
export function nextRows(world: World, conversation: Conversation | null): NextRows {
  const all = nextEvents(world)
  const lost = all.filter(({ flying }) => flying !== null && isDead(flying, world))
  const possible = all.filter((event) => !lost.includes(event))
  const next = possible.find(({ blocked }) => blocked === null) ?? null
  const followed = possible.filter(
    ({ flying }) =>
      flying !== null && conversation !== null && isInConversation(flying, conversation),
  )
  const others = possible.filter((event) => !followed.includes(event))
  const heartbeats = others.filter((event) => event !== next && isHeartbeat(event, world))
  const crashed = [...new Set(lost.map(({ peer }) => peer))].toSorted().join(', ')
  const folds: readonly Fold[] = [
    {
      id: 'heartbeats',
      words: count(heartbeats.length, 'heartbeat or reply', 'heartbeats and replies'),
      events: heartbeats,
    },
    { id: 'lost', words: `${count(lost.length, 'message')} to crashed ${crashed}`, events: lost },
  ]
  return {
    next,
    rows: [...followed, ...others.filter((event) => !heartbeats.includes(event))],
    folds: folds.filter(({ events }) => events.length > 0),
  }
}

/** A heartbeat that the user has held stays in the list. */
function isHeartbeat({ flying, blocked }: NextEvent, world: World): boolean {
  return flying !== null && blocked === null && isQuiet(flying, world)
}
