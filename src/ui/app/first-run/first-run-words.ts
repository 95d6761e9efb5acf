import type { ServerId } from '../../../core/raft/index'
import { leaderOf, serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

interface Visit {
  /** The server that the visitor has asked to crash. The headline names it only while it is down. */
  readonly crashed: ServerId | null
  readonly canCrash: boolean
}

interface Headline {
  /** Its two lines. Neither is wider than “Five servers keep one log.”, which fills a phone. */
  readonly first: string
  readonly second: string
  /** Whether it tells what the visitor's crash has led to. */
  readonly isNews: boolean
}

/** The first page's headline. It tells what the ring shows, in words that need no lesson. */
export function headlineAt(world: World | null, { crashed, canCrash }: Visit): Headline {
  const leader = world === null ? null : leaderOf(world)
  if (crashed !== null && world?.servers[crashed]?.status === 'down') {
    const second = leader === null ? leaderless(world) : `${leader} leads now.`
    return { first: `${crashed} has crashed.`, second, isNews: true }
  }
  // A returning visitor's cluster may have another size.
  const [subject, keep, elect] =
    world === null || serversOf(world).length === 5
      ? ['Five servers', 'keep', 'elect']
      : ['Your cluster', 'keeps', 'elects']
  if (leader === null) return { first: subject, second: `${elect} a leader…`, isNews: false }
  const second = canCrash ? `${leader} leads. Crash it.` : `${leader} leads.`
  return { first: `${subject} ${keep} one log.`, second, isNews: false }
}

/** Nothing tells the followers of a crash. They wait for the leader's messages until an election timer ends. */
function leaderless({ servers }: World): string {
  const isVoting = Object.values(servers).some(
    ({ server }) => server?.raft.role.type === 'candidate',
  )
  return isVoting ? 'The others elect a leader…' : 'The others wait for it…'
}
