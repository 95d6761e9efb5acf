import type { ServerId } from '../../../core/raft/index'
import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

interface Visit {
  /** The server that the visitor has asked to crash. The headline tells of that only while it is down. */
  readonly crashed: ServerId | null
  readonly canCrash: boolean
}

interface Headline {
  /** Its two lines. Each must fit the width of a phone, or the button below them would move. */
  readonly first: string
  readonly second: string
  /** Whether it tells what the visitor's crash has led to. */
  readonly isNews: boolean
}

/** The first page's headline. It tells what the ring shows, in words that need no lesson. */
export function headlineAt(world: World | null, { crashed, canCrash }: Visit): Headline {
  const leader = world === null ? null : leaderOf(world)
  if (crashed !== null && world?.servers[crashed]?.status === 'down')
    // The votes take half a second, which is too short for a line of their own.
    return leader === null
      ? { first: 'The leader has crashed.', second: 'The others will replace it…', isNews: true }
      : { first: `The others elected ${leader}.`, second: 'It is the new leader.', isNews: true }
  if (leader === null) return { first: 'Five servers', second: 'elect a leader…', isNews: false }
  const second = canCrash ? `${leader} leads. Crash it.` : `${leader} leads.`
  return { first: 'Five servers keep one log.', second, isNews: false }
}
