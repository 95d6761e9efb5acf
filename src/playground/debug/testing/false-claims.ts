import {
  hasQuorum,
  isJoint,
  lastIndex,
  logIndex,
  serverId,
  termAt,
  votersOf,
  type RaftNode,
} from '../../../core/raft/index'
import { configurationIn, logOf, placedOf } from '../../../core/world/queries'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import { commandAt } from '../plot/commands'
import { commandName } from '../story/command-words'
import { storyOf } from '../story/story'
import type { StoryStep } from '../story/story-step'
import { extendTimeline, newTimeline } from '../timeline/timeline'

/** What a sentence is compared with: the run up to its step's moment. */
interface Facts {
  readonly world: World
  readonly past: readonly RecordedStep[]
}

/** A claim as the story words it, and whether it is true. `parts` are the groups of the pattern. */
type Claim = readonly [pattern: RegExp, isTrue: (facts: Facts, ...parts: string[]) => boolean]

const names = String.raw`(S\d(?:(?:, | and )S\d)*)`
const about = (words: string) => new RegExp(`${names} ${words}`, 'u')

const claims: readonly Claim[] = [
  [
    /(S\d)[a-z, ]* wins term (\d+) with (\d+) of \d+ votes(, although)?/u,
    ({ world }, id, term, votes, although) => {
      const raft = raftOf(world, id)
      if (raft?.role.type !== 'leader' || raft.currentTerm !== Number(term)) return false
      const { configuration } = raft.configurations.at(-1) ?? {}
      const given = raft.role.votes
      const hasVoted = (voter: string) => given[serverId(voter)] === true
      return (
        configuration !== undefined &&
        votersOf(configuration).filter(hasVoted).length === Number(votes) &&
        hasQuorum(configuration, hasVoted) === (although === '')
      )
    },
  ],
  [
    /[Tt]erms? (\d+)(?: (?:to|and) (\d+))? ha(?:s|ve) no winner/u,
    (facts, first, last) =>
      decisionsOf(facts, 'becameLeader').every(
        ({ term }) => term < Number(first) || term > Number(last || first),
      ),
  ],
  [
    about(String.raw`(?:times? out and )?asks? for votes in term (\d+)`),
    (facts, _, term) =>
      decisionsOf(facts, 'becameCandidate').some((each) => each.term === Number(term)),
  ],
  [
    /(S\d) hands over its leadership, and (S\d) wins term (\d+)/u,
    (facts, from, to, term) =>
      decisionsOf(facts, 'timeoutNowTaken', to).some(
        (each) => each.from === from && each.term === Number(term) - 1,
      ),
  ],
  [
    /(S\d) times out, asks for votes and wins term (\d+)/u,
    (facts, id, term) =>
      decisionsOf(facts, 'timedOut', id).some((each) => each.term < Number(term)),
  ],
  [
    /(S\d) (?:still leads|does not know, and still acts as leader)/u,
    ({ world }, id) => raftOf(world, id)?.role.type === 'leader',
  ],
  [/(S\d) still leads.*, but not .*\1/u, () => false],
  [
    /(S\d) hears of term (\d+) from S\d, and steps down/u,
    ({ world }, id, term) => (raftOf(world, id)?.currentTerm ?? 0) >= Number(term),
  ],
  [
    /(\d+) of (\d+) (?:servers|voters) still runs?(, (?:which is|but none of them reaches) a majority)?/u,
    ({ world }, running, all, majority) => {
      const voters = votersOf(configurationIn(world))
      const { length } = voters.filter((id) => raftOf(world, id) !== undefined)
      const isMajority = length * 2 > voters.length
      return (
        `${length} ${voters.length}` === `${running} ${all}` && isMajority === (majority !== '')
      )
    },
  ],
  [
    about('restarts? as .* with the terms? and the logs? from'),
    ({ world }, ids) => listOf(ids).every((id) => raftOf(world, id)?.rules.rememberTerm !== false),
  ],
  [
    /(S\d) stores (\S+=\S+) on (?:all )?(\d+)(?: of \d+)? (?:servers|voters)/u,
    ({ world }, _, name, copies) =>
      Object.values(world.servers).filter((slot) => mayHold(world, slot.id, name)).length >=
      Number(copies),
  ],
  [
    /(S\d) stores (\S+=\S+) on .*so it is committed( only together)?/u,
    ({ world }, id, name, together) => {
      const raft = raftOf(world, id)
      const indexes = indexesOf(world, id, name).filter((index) => index <= world.committed.index)
      if (raft === undefined || raft.log.baseIndex > 0) return mayHold(world, id, name)
      const isOld = (index: number) => termAt(raft.log, logIndex(index)) !== raft.currentTerm
      const mustWait = raft.rules.commitOnlyOwnTerm && raft.role.type === 'leader'
      return indexes.length > 0 && !(mustWait && together === '' && indexes.every(isOld))
    },
  ],
  [
    /commits it, although that is no majority/u,
    ({ world }) => Object.values(world.rules).includes(false),
  ],
  [/once S\d knows that a majority has it/u, ({ world }) => world.rules.majorityCommits],
  [/A decision needs/u, ({ world }) => world.rules.majorityCommits && world.rules.bothHalvesDecide],
  [
    /(S\d) stores .* on all \d+ servers/u,
    ({ world }, id) =>
      raftOf(world, id)?.configurations.at(-1)?.configuration.learners.length === 0,
  ],
  [
    about(String.raw`(?:replaces?|deletes?) (\S+=[^\s,]+)[ ,].* It was never committed`),
    ({ world }, _, name) =>
      Object.values(world.servers).every(({ id, server }) =>
        indexesOf(world, id, name).every((index) => index > (server?.raft.commitIndex ?? 0)),
      ),
  ],
  [
    about(String.raw`replaces? index (\d+) with`),
    (facts, _, index) =>
      decisionsOf(facts, 'truncated').some(
        (each) => each.fromIndex <= Number(index) && Number(index) <= each.toIndex,
      ),
  ],
  [
    /(?:It was|They were) never committed/u,
    (facts) => lostCommands(facts).every((id) => executionsOf(facts, id).length === 0),
  ],
  [
    /sent more than once, and is committed(?: at index (\d+))?/u,
    (facts, index) =>
      lostCommands(facts).every((id) =>
        executionsOf(facts, id).some((each) => index === '' || each.index === Number(index)),
      ),
  ],
  [
    /A client sends .* to (S\d|the leader)(?:\.|, which (is down|))/u,
    ({ world, past }, id, down) => {
      const record = past.at(-1)?.record
      const isByHand = record?.type === 'step' && record.server === id
      const isAsked = Object.values(world.clients).some(({ pending }) =>
        pending.some(({ pinned, lastAsked }) => (pinned ?? lastAsked) === id),
      )
      return (isAsked || isByHand) && (down === '' || world.servers[serverId(id)]?.status !== 'up')
    },
  ],
  [
    /(?:The votes split|No candidate has enough votes) in term (\d+): ([^.]*)\./u,
    (facts, term, tallies) =>
      decisionsOf(facts, 'becameLeader').every((each) => each.term !== Number(term)) &&
      listOf(tallies).every((tally) => {
        const id = tally.slice(0, 2)
        const voters = decisionsOf(facts, 'voteCounted', id)
          .filter((each) => each.term === Number(term) && each.granted && !each.isPreVote)
          .map(({ from }) => from)
        return tally === `${id} has ${new Set<string>([id, ...voters]).size}`
      }),
  ],
  [
    /(?:Under load, |In short: )(\d+) writes? (?:is |are )?committed/u,
    (facts, n) =>
      decisionsOf(facts, 'applied').filter(({ kind }) => kind === 'write').length >= Number(n),
  ],
  [/“[^”]*“/u, () => false],
  [/so no promise is broken/u, ({ world }) => !Object.values(world.rules).includes(false)],
  [
    /(S\d) replies .*because it trusts its lease/u,
    (facts, id) => decisionsOf(facts, 'leaseRead', id).length > 0,
  ],
  [
    /after a majority has confirmed the leader/u,
    (facts) => facts.world.rules.confirmReads && decisionsOf(facts, 'readConfirmed').length > 0,
  ],
  [
    /(S\d) takes a snapshot.* It drops the entries/u,
    ({ world }, id) => {
      const raft = raftOf(world, id)
      return raft?.log.baseIndex === raft?.snapshot?.lastIncludedIndex
    },
  ],
  [
    /A majority is now (\d+) of (\d+)\./u,
    ({ world }, needed, all) =>
      Number(needed) === Math.floor(Number(all) / 2) + 1 &&
      Object.values(world.servers)
        .map((slot) => placedOf(slot).configuration)
        .some((each) => !isJoint(each) && each.voters.length === Number(all)),
  ],
]

/**
 * Reads every sentence that the story of a run has at any event, and compares what it claims with the states. Returns
 * all sentences, and the false ones.
 */
export function checkStory(
  first: World,
  steps: readonly RecordedStep[],
): { readonly sentences: readonly string[]; readonly falseOnes: readonly string[] } {
  const seen = new Map<string, StoryStep>()
  let timeline = newTimeline(first)
  let story: readonly StoryStep[] = []
  for (const step of steps) {
    timeline = extendTimeline(timeline, step)
    const before = story
    story = storyOf(timeline)
    if (story !== before) for (const each of story) seen.set(`${each.event} ${each.sentence}`, each)
  }
  const falseOnes = [...seen.values()].flatMap(({ event, sentence }) => {
    const past = steps.slice(0, event - first.count)
    const facts = { world: past.at(-1)?.applied.world ?? first, past }
    return claims.flatMap(([pattern, isTrue]) => {
      const parts = pattern
        .exec(sentence)
        ?.slice(1)
        .map((part: string | undefined) => part ?? '')
      return parts === undefined || isTrue(facts, ...parts) ? [] : `event ${event}: ${sentence}`
    })
  })
  return { sentences: [...seen.values()].map(({ sentence }) => sentence), falseOnes }
}

function listOf(ids: string): readonly string[] {
  return ids.split(/, | and /u)
}

function raftOf({ servers }: World, id: string): RaftNode | undefined {
  return servers[serverId(id)]?.server?.raft
}

type Decision = RecordedStep['applied']['decisions'][number]

/** The decisions of one type so far, of one server or of all. */
function decisionsOf<Type extends Decision['type']>({ past }: Facts, type: Type, id?: string) {
  return past
    .filter(({ record }) => record.type === 'step' && (id === undefined || record.server === id))
    .flatMap(({ applied }) => applied.decisions)
    .filter((each): each is Extract<Decision, { type: Type }> => each.type === type)
}

/** The ids of the commands that the last event has cut off a log. */
function lostCommands({ past }: Facts): readonly string[] {
  const [before, last] = [past.at(-2), past.at(-1)]
  if (before === undefined || last?.record.type !== 'step') return []
  const old = raftOf(before.applied.world, last.record.server)
  if (old === undefined) return []
  const now = raftOf(last.applied.world, last.record.server) ?? old
  return Array.from({ length: lastIndex(old.log) }, (_, i) => logIndex(i + 1))
    .filter(
      (index) => index > now.log.baseIndex && termAt(old.log, index) !== termAt(now.log, index),
    )
    .flatMap((index) => commandAt(old, index)?.id ?? [])
}

function executionsOf(facts: Facts, id: string) {
  return decisionsOf(facts, 'applied').filter(({ client, serial }) => `${client} ${serial}` === id)
}

/** The indexes at which a server's log has the command with this name. */
function indexesOf({ servers }: World, id: string, name: string): readonly number[] {
  const slot = servers[serverId(id)]
  if (slot === undefined) return []
  const log = logOf(slot)
  return Array.from({ length: lastIndex(log) }, (_, i) => logIndex(i + 1)).filter((index) => {
    const command = commandAt({ log }, index)
    return command !== undefined && commandName(command.operation) === name
  })
}

/** Whether a server has a command in its log, or has a snapshot that may hold it. */
function mayHold(world: World, id: string, name: string): boolean {
  const slot = world.servers[serverId(id)]
  return slot !== undefined && (logOf(slot).baseIndex > 0 || indexesOf(world, id, name).length > 0)
}
