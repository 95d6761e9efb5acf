import { leaderOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'

/** Something worth trying with the servers as a lesson leaves them. */
export function taskIn(world: World): string {
  const servers = Object.values(world.servers)
  const crashed = servers.find(({ status }) => status === 'down')
  if (crashed !== undefined)
    return `Send “put x=7”, then restart ${crashed.id}. When does its log get the write?`
  if (world.links.cuts.length > 0)
    return 'Send “put x=7”, then heal the network. Which logs change, and when?'
  if (servers.length < 3)
    return 'Send “put x=7”, crash a server, then send “get x”. What brings the answer?'
  const first = leaderOf(world) === null ? 'Wait for a leader, send' : 'Send'
  return `${first} “put x=7”, then crash the leader. Who takes over, and does “get x” still find 7?`
}
