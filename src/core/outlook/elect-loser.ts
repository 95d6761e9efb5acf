import { assert } from '../lib/assert'
import { term, type Position, type ServerId } from '../raft/index'
import { afterOneEntry, compareTips, holds, tipOf, withEntryOf, type Path } from './path'
import type { PlanStep } from './plan-step'
import { barOf, forkOf } from './safe-prefix'

/** A voter while the plan is made. */
interface Voter {
  readonly server: ServerId
  path: Path
}

interface Draft {
  /** The most up-to-date log comes first. */
  readonly voters: Voter[]
  readonly needed: number
  readonly appendsNoop: boolean
  readonly steps: PlanStep[]
}

/**
 * Elections and partial replications, of which the last elects a leader without the entry. The entry must not be in
 * the `safePrefix` of these logs. Each round lowers the bar as that function does, until such a server reaches it.
 */
export function electLoser(
  logs: readonly Readonly<Voter>[],
  needed: number,
  appendsNoop: boolean,
  entry: Position,
): readonly PlanStep[] {
  const voters = logs.map(({ server, path }) => ({ server, path }))
  const draft: Draft = { voters, needed, appendsNoop, steps: [] }
  const lacksEntry = ({ path }: Voter) => !holds(path, entry)
  for (;;) {
    voters.sort((a, b) => compareTips(b.path, a.path))
    const bar = barOf(pathsOf(voters), needed)
    const winners = voters.filter(({ path }) => compareTips(path, bar) >= 0)
    const loser = winners.find(lacksEntry)
    if (loser !== undefined) {
      elect(draft, loser)
      return draft.steps
    }
    const { oldest } = forkOf(pathsOf(winners))
    assert(oldest !== null, 'the winners of an entry that is not safe have a fork')
    const lowersBar = ({ path }: Voter) =>
      compareTips(forkOf([...pathsOf(winners), path]).oldest ?? oldest, oldest) < 0
    const inReach = voters.filter(({ path }) => compareTips(path, oldest) >= 0)
    const next = inReach.find(lacksEntry) ?? inReach.find(lowersBar)
    assert(next !== undefined, 'the bar sinks until a server without the entry reaches it')
    winVotesFor(draft, next, winners, tipOf(oldest))
  }
}

/**
 * A winner that has the oldest entry after the fork overwrites the logs of enough voters with it. A voter that has
 * this entry, and more, must first lose it to a winner from the other side of the fork.
 */
function winVotesFor(
  draft: Draft,
  candidate: Voter,
  winners: readonly Voter[],
  oldest: Position,
): void {
  const hasOldest = ({ path }: Voter) => holds(path, oldest)
  const leader = winners.find(hasOldest)
  const rival = winners.findLast((winner) => !hasOldest(winner))
  assert(leader !== undefined && rival !== undefined, 'a fork has two sides')
  const refusing = draft.voters.filter(({ path }) => compareTips(path, candidate.path) > 0)
  const missing = draft.needed - (draft.voters.length - refusing.length)
  const followers = refusing
    .filter((voter) => voter !== leader)
    .sort((a, b) => Number(hasOldest(a)) - Number(hasOldest(b)))
    .slice(0, missing)
  const detoured = followers.filter(hasOldest)
  if (detoured.length > 0) {
    if (compareTips(rival.path, leader.path) > 0) {
      // The rival's entry would keep these voters from electing the leader, unless the leader has a newer one.
      elect(draft, leader)
      append(draft, leader)
    }
    elect(draft, rival)
    for (const follower of detoured) sendOneEntry(draft, rival, follower)
  }
  elect(draft, leader)
  for (const follower of followers) sendOneEntry(draft, leader, follower)
}

function elect(draft: Draft, candidate: Voter): void {
  const voters = draft.voters
    .filter(({ path }) => compareTips(path, candidate.path) <= 0)
    .map(({ server }) => server)
  assert(voters.length >= draft.needed, `${candidate.server} has the votes that its plan needs`)
  draft.steps.push({ type: 'elect', server: candidate.server, voters })
  if (draft.appendsNoop) giveNewestEntry(draft, candidate)
}

function append(draft: Draft, leader: Voter): void {
  draft.steps.push({ type: 'append', server: leader.server })
  if (!draft.appendsNoop) giveNewestEntry(draft, leader)
}

/** Only the order of terms matters, so the new term need not be the real one. */
function giveNewestEntry({ voters }: Draft, leader: Voter): void {
  const newest = Math.max(...voters.map(({ path }) => tipOf(path).term))
  leader.path = withEntryOf(leader.path, term(newest + 1))
}

function sendOneEntry({ steps }: Draft, leader: Voter, follower: Voter): void {
  follower.path = afterOneEntry(follower.path, leader.path)
  const { index } = tipOf(follower.path)
  steps.push({ type: 'replicate', server: follower.server, leader: leader.server, index })
}

function pathsOf(voters: readonly Voter[]): readonly Path[] {
  return voters.map(({ path }) => path)
}
