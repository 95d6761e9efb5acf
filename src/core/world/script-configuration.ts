import type { Configuration } from '../raft/index'
import { leaderOf, membersOf, mostUpToDate } from './queries'
import type { World } from './world'

/** The configuration as scripts get it: that of `leaderOf`, even if that leader was replaced. */
export function scriptConfigurationIn(world: World): Configuration {
  return membersOf(world, leaderOf(world) ?? mostUpToDate(world)).configuration
}
