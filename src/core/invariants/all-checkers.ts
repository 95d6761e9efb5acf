import type { World } from '../world/world'
import type { Checker } from './checker'
import { configurationOverlap } from './configuration-overlap'
import { durability } from './durability'
import { electionSafety } from './election-safety'
import { exactlyOnce } from './exactly-once'
import { keptPromises } from './kept-promises'
import { leaderAppendOnly } from './leader-append-only'
import { leaderCompleteness } from './leader-completeness'
import { logMatching } from './log-matching'
import { monotonicIndexes } from './monotonic-indexes'
import { stateMachineSafety } from './state-machine-safety'
import { termsAndVotes } from './terms-and-votes'

/**
 * The checkers of all invariants for one run: the five properties of Figure 3, and the guarantees of
 * persistent state, sessions and membership. `first` is the world that the run begins with; its committed
 * entries and votes count.
 */
export function allCheckers(first: World): readonly Checker[] {
  return [
    electionSafety(first),
    leaderAppendOnly(first),
    logMatching(first),
    leaderCompleteness(first),
    stateMachineSafety(first),
    monotonicIndexes(first),
    termsAndVotes(first),
    durability(first),
    keptPromises(first),
    exactlyOnce(),
    configurationOverlap(first),
  ]
}
