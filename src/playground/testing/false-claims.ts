import { commandName } from '../../core/explain/operation-words'
import { createCheckedFold } from '../../core/invariants/checked-fold'
import {
  currentConfiguration,
  hasQuorum,
  isJoint,
  lastIndex,
  logIndex,
  obeysAll,
  serverId,
  termAt,
  votersOf,
  type Log,
} from '../../core/raft/index'
import { isLeftToRecovery } from '../../core/server/disk-fault'
import { isCut, ruleOf } from '../../core/server/links'
import { commandAt } from '../../core/server/sent-command'
import { diskOf } from '../../core/world/disk-of'
import { isLinked } from '../../core/world/partition'
import { configurationIn, logOf, placedOf, serversOf } from '../../core/world/queries'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { World } from '../../core/world/world'
import { inDetail, storyOf } from '../story/story'
import type { StoryStep } from '../story/story-step'
import { extendTimeline, newTimeline, withViolation } from '../story/timeline/timeline'
import { about, decisionsOf, listOf, names, raftOf, type Claim, type Facts } from './claim'
import { stateClaims } from './state-claims'

const contact = '(reaches|hears from|exchanges messages with)'

const claims: readonly Claim[] = [
  ...stateClaims,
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
    (facts, ids, term) =>
      listOf(ids).every((id) =>
        decisionsOf(facts, 'becameCandidate', id).some((each) => each.term === Number(term)),
      ),
  ],
  [
    /Term (\d+) is out of date, because term (\d+) has begun/u,
    (facts, own, later) =>
      Number(own) < Number(later) &&
      decisionsOf(facts, 'becameCandidate').some(({ term }) => term === Number(later)),
  ],
  [
    /leads term (\d+)\..* A rival gives up/u,
    ({ world }, term) =>
      serversOf(world)
        .map((id) => raftOf(world, id))
        .some((raft) => raft?.role.type === 'candidate' && raft.currentTerm === Number(term)),
  ],
  [
    /(S\d) hands over its leadership, and (S\d) wins term (\d+)/u,
    (facts, from, to, term) =>
      decisionsOf(facts, 'timeoutNowTaken', to).some(
        (each) => each.from === from && each.term === Number(term) - 1,
      ),
  ],
  [
    /(S\d) hands over its leadership(?:, and|\.) (S\d) (?:wins|asks)/u,
    (facts, from, to) => !hasGivenUp(facts, from, to),
  ],
  [
    /(S\d)’s earlier request to take over still counts for (S\d)/u,
    (facts, from, to) =>
      decisionsOf(facts, 'timeoutNowTaken', to).some((each) => each.from === from) &&
      hasGivenUp(facts, from, to),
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
  [
    /(S\d) (?:is|are) already in term (\d+)/u,
    ({ world }, id, term) => raftOf(world, id)?.currentTerm === Number(term),
  ],
  [
    /(S\d) does not know, and still acts/u,
    ({ world }, id) => world.servers[serverId(id)]?.status === 'up',
  ],
  [
    /in term (\d+)\. (S\d) steps down/u,
    (facts, term, id) =>
      decisionsOf(facts, 'becameFollower', id).some(
        (each) => each.wasRole === 'leader' && each.term === Number(term),
      ),
  ],
  [
    /(S\d) (?:stays the leader|still leads(?:,| and)|still reaches every)/u,
    (facts, id) =>
      decisionsOf(facts, 'becameLeader').every(
        ({ term }) => term <= (raftOf(facts.world, id)?.currentTerm ?? term),
      ),
  ],
  [
    /(\d+) of (\d+) (?:servers|voters) still run/u,
    ({ world }, running, all) =>
      !obeysAll(world.rules) ||
      latestVoters(world).some(
        (voters) =>
          `${voters.filter((id) => raftOf(world, id)).length} ${voters.length}` ===
          `${running} ${all}`,
      ),
  ],
  [
    /(\d+) of (\d+) servers still run/u,
    ({ world }, running, all) =>
      serversOf(world).length === Number(all) &&
      serversOf(world).filter((id) => raftOf(world, id)).length === Number(running),
  ],
  [/the only server/u, ({ world }) => serversOf(world).length === 1],
  [
    about('(?:asks?|has asked|have asked) for (pre-)?votes, but'),
    (facts, ids, pre) =>
      listOf(ids).every(
        (id) =>
          decisionsOf(facts, pre === '' ? 'becameCandidate' : 'becamePreCandidate', id).length > 0,
      ),
  ],
  [
    /(S\d) starts\. None of its links is cut/u,
    ({ world }, id) =>
      world.links.cuts.length > 0 &&
      serversOf(world).every((other) => isLinked(world, serverId(id), other)),
  ],
  [/\(local\).*(?:majority|No server leads)/u, () => false],
  [
    /stores (\S+=\S+) on (?:all )?(\d+)/u,
    ({ world }, name, copies) => disksWith(world, name) >= Number(copies),
  ],
  [
    /(\S+=\S+) is in the logs of (?:all|\d+ of) (\d+) \w+\. A majority has it on disk/u,
    ({ world }, name, all) => disksWith(world, name) * 2 > Number(all),
  ],
  [
    /(S\d) stores (\S+=\S+) on .*so it is committed/u,
    (facts, id, name) =>
      indexesOf(facts.world, id, name)
        .slice(0, 1)
        .every((index) =>
          decisionsOf(facts, 'committed', id)
            .filter(({ fromIndex, toIndex }) => fromIndex <= index && index === toIndex)
            .every(
              ({ stored, voters }) => facts.world.rules.majorityCommits || stored * 2 > voters,
            ),
        ),
  ],
  [
    /(S\d) stores (\S+=\S+) on (?:all|\d+ of) (\d+) (?:servers|voters)[,.].*so it is committed/u,
    (facts, id, name, all) => {
      const indexes = indexesOf(facts.world, id, name)
      const commits = decisionsOf(facts, 'committed', id).filter(({ fromIndex, toIndex }) =>
        indexes.some((index) => fromIndex <= index && index <= toIndex),
      )
      // A snapshot may have dropped the entry.
      return indexes.length === 0 || commits.some(({ voters }) => voters === Number(all))
    },
  ],
  [/(S\d) still leads.*, but not .*\1/u, () => false],
  [
    new RegExp(
      String.raw`(S\d) still leads, but ${contact} (?:no other voter|only ${names}(?: among the voters)?)\.`,
      'u',
    ),
    ({ world }, id, verb, ids) =>
      contactsOf(world, id, verb)
        .filter((each) => each !== id)
        .join() === listOf(ids).toSorted().join(),
  ],
  [
    new RegExp(
      `(S\\d) still leads and ${contact} a majority, but not (?:from |with )?${names}`,
      'u',
    ),
    ({ world }, id, verb, ids) =>
      hasMajority(world, id) &&
      listOf(ids).every((each) => !contactsOf(world, id, verb).includes(each)),
  ],
  [
    about(
      String.raw`(?:(?:has|have) asked for (?:pre-)?votes, but (?:each )?|has .* in its log\. It )${contact} only (\d+) of \d+ `,
    ),
    ({ world }, ids, verb, n) =>
      listOf(ids).every((id) => contactsOf(world, id, verb).length === Number(n)),
  ],
  [
    about(
      String.raw`(?:(?:has|have) asked for (?:pre-)?votes, but (?:each )?|has .* in its log\. It )${contact} (?:no other|no|neither) voter`,
    ),
    ({ world }, ids, verb) =>
      listOf(ids).every((id) => contactsOf(world, id, verb).every((each) => each === id)),
  ],
  [
    /index (\d+) is committed, but (S\d) has not applied it yet/u,
    ({ world }, index, id) =>
      (world.servers[serverId(id)]?.server?.lastApplied ?? Infinity) < Number(index),
  ],
  [
    /to (S\d), which cannot exchange messages with a majority/u,
    ({ world }, id) => !hasMajority(world, id),
  ],
  [
    /still run, which is a majority/u,
    ({ world }) => {
      const running = votersOf(configurationIn(world)).filter((id) => raftOf(world, id))
      return running.every((id) => running.every((other) => areConnected(world, id, other)))
    },
  ],
  [
    /still run, but no majority can exchange messages/u,
    ({ world }) => {
      const configuration = configurationIn(world)
      return !votersOf(configuration).some((id) =>
        hasQuorum(configuration, (other) => areConnected(world, id, other)),
      )
    },
  ],
  [
    new RegExp(String.raw`(S\d) is connected to ${names}, which makes a majority`, 'u'),
    ({ world }, id, ids) =>
      listOf(ids).every((other) => areConnected(world, id, other)) &&
      hasQuorum(configurationIn(world), (each) => each === id || listOf(ids).includes(each)),
  ],
  [
    /(S\d) (?:gets only \d+ of \d+ votes in|does not win|has not won) term (\d+)/u,
    (facts, id, term) =>
      decisionsOf(facts, 'becameLeader', id).every((each) => each.term !== Number(term)),
  ],
  [
    new RegExp(`(S\\d) has no confirmation of index (\\d+) from ${names}`, 'u'),
    ({ world }, leader, index, ids) => {
      const role = raftOf(world, leader)?.role
      const progress = role?.type === 'leader' ? role.progress : {}
      return listOf(ids).every((id) => (progress[serverId(id)]?.matchIndex ?? 0) < Number(index))
    },
  ],
  [
    about(String.raw`tells? (S\d) that .* now match.* up to index (\d+)`),
    ({ past }, ids, leader, index) => {
      const senders = past
        .flatMap(({ applied }) => applied.sent)
        .map(({ message }) => message)
        .filter(
          (each) => each.to === leader && 'matchIndex' in each && each.matchIndex === Number(index),
        )
        .map(({ from }) => from)
      return listOf(ids).every((id) => senders.includes(serverId(id)))
    },
  ],
  [
    about(String.raw`catch(?:es)? up: (?:it|they) now follows? (S\d) in term (\d+)`),
    ({ world }, ids, leader, term) =>
      listOf(ids).every((id) => {
        const { role, currentTerm } = raftOf(world, id) ?? {}
        return role?.type === 'follower' && role.leaderId === leader && currentTerm === Number(term)
      }),
  ],
  [
    about(String.raw`catch(?:es)? up: (?:(?:it|they) now follows? )?(S\d)`),
    ({ world }, ids, leader) => listOf(ids).some((id) => hasLogOf(world, id, leader)),
  ],
  [
    /(\S+=\S+) (?:on|is in the logs of|with confirmed copies on the disks of) \d+ of/u,
    ({ world }, name) => !isOnDamagedDisk(world, name),
  ],
  [/(“[^”]*”)[^“]* The reply: /u, hasReply],
  [
    about('ha(?:s|ve) refused (S\\d)’s later message'),
    (facts, ids, leader) =>
      listOf(ids).every((id) =>
        decisionsOf(facts, 'appendRefused', id).some(({ from }) => from === leader),
      ),
  ],
  [
    new RegExp(`term (\\d+)\\D.*?${names} had (?:heard from|(?:a )?newer log)`, 'u'),
    (facts, term, ids) => listOf(ids).every((id) => hasRefused(facts, id, Number(term))),
  ],
  [/(S\d)[^.;:]* (?:never got the request|still led).* \1 (?:learns|steps?)/u, () => false],
  [
    /(S\d) gets only \d+ of \d+ votes in each of terms (\d+) \w+ (\d+)/u,
    (facts, id, first, last) => {
      const isMeant = ({ term }: { term: number }) => Number(first) <= term && term <= Number(last)
      const { length } = decisionsOf(facts, 'becameCandidate', id).filter(isMeant)
      const hasWon = decisionsOf(facts, 'becameLeader', id).some(isMeant)
      return length === Number(last) - Number(first) + 1 && !hasWon
    },
  ],
  [
    / is undone\./u,
    (facts) => decisionsOf(facts, 'configurationTaken').some(({ because }) => because === 'cutOff'),
  ],
  [
    /(S\d) hears of term (\d+) from S\d, and steps down/u,
    ({ world }, id, term) => (raftOf(world, id)?.currentTerm ?? 0) >= Number(term),
  ],
  [
    /(S\d) (?:hears of|steps down, because)[^.]*\. At once, the end of its log is replaced/u,
    (facts, id) => decisionsAtStepDown(facts, id).some(({ type }) => type === 'truncated'),
  ],
  [
    /(\d+) of (\d+) (?:servers|voters) still runs?(, which is a majority|, but no majority can|\. Of these)?/u,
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
    /(\S+=\S+) (?:on|is in the logs of) (?:all )?(\d+)(?: of \d+)? (?:servers|voters)/u,
    ({ world }, name, copies) =>
      Object.values(world.servers).filter((slot) => mayHold(world, slot.id, name)).length >=
      Number(copies),
  ],
  [
    /(S\d) stores (\S+=\S+) on .*so it is committed/u,
    ({ world }, id, name) => {
      const raft = raftOf(world, id)
      const indexes = indexesOf(world, id, name).filter((index) => index <= world.committed.index)
      if (raft === undefined || raft.log.baseIndex > 0) return mayHold(world, id, name)
      const isOld = (index: number) => termAt(raft.log, logIndex(index)) !== raft.currentTerm
      const mustWait = raft.rules.commitOnlyOwnTerm && raft.role.type === 'leader'
      return indexes.length > 0 && !(mustWait && indexes.every(isOld))
    },
  ],
  [
    /(\S+=\S+) is in the logs of .* so (S\d) commits it only now, together/u,
    ({ world }, name, id) =>
      (raftOf(world, id)?.log.baseIndex ?? 1) > 0
        ? mayHold(world, id, name)
        : indexesOf(world, id, name).some((index) => index <= world.committed.index),
  ],
  [
    /commits .*, although that is no majority/u,
    ({ world, past }) =>
      Object.values(world.rules).includes(false) ||
      past.some(({ record }) => record.type === 'crash' && record.fault !== null),
  ],
  [/on the disks of (.*), although that is no majority/u, (_, copies) => isMinority(copies)],
  [
    /once S\d knows that a majority has it/u,
    ({ world: { rules } }) =>
      rules.majorityCommits && rules.answerWhenDurable && rules.countOwnCopyWhenDurable,
  ],
  [/without checking that it still leads/u, ({ world }) => !world.rules.confirmReads],
  [
    /A decision needs|by both majorities/u,
    ({ world }) => world.rules.majorityCommits && world.rules.bothHalvesDecide,
  ],
  [
    /Joint consensus begins/u,
    ({ world, past }) => {
      const record = past.at(-1)?.record
      const raft = record?.type === 'step' ? raftOf(world, record.server) : undefined
      return raft !== undefined && isJoint(currentConfiguration(raft))
    },
  ],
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
    /still acts as leader and appends (?:an entry at|(\d+) entries from) index (\d+)\./u,
    (facts, entries, index) => {
      const last = { ...facts, past: facts.past.slice(-1) }
      return (
        decisionsOf(last, 'proposed').length === Number(entries || 1) &&
        decisionsOf(last, 'truncated').some((each) => each.fromIndex === Number(index))
      )
    },
  ],
  [
    /(?:It was|They were|What stood there was) never committed/u,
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
        const [id = ''] = tally.split(' ')
        const voters = decisionsOf(facts, 'voteCounted', id)
          .filter((each) => each.term === Number(term) && each.granted && !each.isPreVote)
          .map(({ from }) => from)
        // A candidate that is no voter in its own configuration has no vote of its own.
        const slot = facts.world.servers[serverId(id)]
        const own = slot && votersOf(placedOf(slot).configuration).filter((each) => each === id)
        return tally === `${id} has ${new Set([...(own ?? []), ...voters]).size}`
      }),
  ],
  [
    /The votes split(?: in|, so) term (\d+)/u,
    (facts, term) =>
      Object.values(facts.world.servers).every(({ id: candidate }, _, all) => {
        const voters = all.filter(({ id }) =>
          decisionsOf(facts, 'voteGranted', id).some(
            (vote) => vote.term === Number(term) && vote.to === candidate && !vote.isPreVote,
          ),
        )
        return voters.length + 1 <= all.length / 2
      }),
  ],
  [
    /(?:Under load, |In this step: )(\d+) writes? (?:is |are )?committed/u,
    (facts, n) =>
      decisionsOf(facts, 'applied').filter(({ kind }) => kind === 'write').length >= Number(n),
  ],
  [/“[^”]*“/u, () => false],
  [/so no promise is broken/u, ({ world }) => !Object.values(world.rules).includes(false)],
  [
    /(S\d) has replied (?:to .*?\(no\. \d+\) )?(?:with \S+=(\w+)[,.]|that|with)/u,
    (facts, id, value) =>
      outcomesOf(facts, id).some(
        (outcome) =>
          outcome.type === 'done' &&
          outcome.reply.type === 'ok' &&
          (value === '' || outcome.reply.value === value),
      ),
  ],
  [
    /(S\d)(?: (?:refuses|has refused) [^.]*, because it)? does not lead/u,
    ({ world }, id) => raftOf(world, id)?.role.type !== 'leader',
  ],
  [
    /(S\d) (?:refuses|has refused) (?!to |S\d’s).*, because/u,
    (facts, id) =>
      outcomesOf(facts, id).some(
        (outcome) => outcome.type !== 'done' || outcome.reply.type === 'expired',
      ),
  ],
  [
    /(S\d) has replied .*because it trusts its lease/u,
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
  const fold = createCheckedFold(first)
  let timeline = newTimeline(first)
  let story: readonly StoryStep[] = []
  for (const step of steps) {
    timeline = extendTimeline(timeline, step)
    fold.check(step)
    const before = story
    story = storyOf(timeline)
    if (story !== before) for (const each of story) seen.set(`${each.event} ${each.sentence}`, each)
  }
  // Violations come last, because their sentences may take the place of others.
  for (const violation of fold.violations())
    timeline = withViolation(timeline, violation.event, violation.invariant, violation)
  for (const each of [...storyOf(timeline), ...inDetail(storyOf(timeline))])
    seen.set(`${each.event} ${each.sentence}`, each)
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

/** Whether a leader has given up its latest handover, or has chosen another successor. */
function hasGivenUp({ past }: Facts, from: string, to: string): boolean {
  const last = past
    .filter(({ record }) => record.type === 'step' && record.server === from)
    .flatMap(({ applied }) => applied.decisions)
    .findLast(({ type }) => type === 'transferStarted' || type === 'transferGivenUp')
  return last?.type !== 'transferStarted' || last.to !== to
}

/** All that a server decided at the latest event at which it stepped down. */
function decisionsAtStepDown({ past }: Facts, id: string) {
  const found = past
    .filter(({ record }) => record.type === 'step' && record.server === id)
    .map(({ applied }) => applied.decisions)
    .findLast((decisions) =>
      decisions.some((each) => each.type === 'becameFollower' && each.wasRole === 'leader'),
    )
  return found ?? []
}

/** The voters in each log that has all committed entries. Other logs may have members that are out of date. */
function latestVoters({ servers, committed }: World): readonly (readonly string[])[] {
  const isComplete = (log: Log) =>
    committed.index <= log.baseIndex || termAt(log, committed.index) === committed.term
  return Object.values(servers)
    .filter((slot) => isComplete(logOf(slot)))
    .map((slot) => votersOf(placedOf(slot).configuration))
}

/** Whether a server has every committed entry, and its last entry is the leader's too. */
function hasLogOf({ servers, committed }: World, id: string, leader: string): boolean {
  const [own, leaders] = [id, leader]
    .map((each) => servers[serverId(each)])
    .map((slot) => slot && logOf(slot))
  if (own === undefined || leaders === undefined) return false
  const end = lastIndex(own)
  return (
    end >= committed.index && (end < leaders.baseIndex || termAt(own, end) === termAt(leaders, end))
  )
}

/** Whether a crashed voter with a damaged disk had the latest command of this name. */
function isOnDamagedDisk(world: World, name: string): boolean {
  const latest = Math.max(...serversOf(world).flatMap((id) => indexesOf(world, id, name)))
  return Object.values(world.servers)
    .filter(({ id }) => votersOf(configurationIn(world)).includes(id))
    .filter(({ server, fault }) => server === null && isLeftToRecovery(fault))
    .some(({ writing, disk }) => indexesIn((writing ?? disk).log, name).includes(latest))
}

/** Whether a client has got a reply to a command of this name. A command without a client ends when the reply is sent. */
function hasReply({ world, past }: Facts, name: string): boolean {
  return past.some(
    ({ applied: { settled, sent } }) =>
      settled.some(
        ({ operation, result }) => result.type === 'done' && commandName(operation) === name,
      ) ||
      sent.some(
        ({ message }) => message.type === 'ClientResponse' && !(message.to in world.clients),
      ),
  )
}

/** The outcomes that a server has sent to clients so far. */
function outcomesOf({ past }: Facts, id: string) {
  return past
    .flatMap(({ applied }) => applied.sent)
    .flatMap(({ message }) =>
      message.type === 'ClientResponse' && message.from === id ? [message.outcome] : [],
    )
}

/** Whether a server has refused its vote or pre-vote for this term or a later one. */
function hasRefused(facts: Facts, id: string, term: number): boolean {
  return [
    ...decisionsOf(facts, 'voteRefused', id),
    ...decisionsOf(facts, 'voteRequestIgnored', id),
  ].some((each) => each.term >= term)
}

/** Whether a count such as `1 of 3 servers` is no quorum. In joint consensus, one half without a majority is enough. */
function isMinority(counted: string): boolean {
  if (/^(?:no|neither) /u.test(counted)) return true
  return [...counted.matchAll(/(\d+) of (?:the (?:old|new) )?(\d+)/gu)].some(
    ([, some, all]) => Number(some) * 2 <= Number(all),
  )
}

/** Whether both servers are awake, and a message from one can arrive at the other. */
function arrives({ servers, links }: World, from: string, to: string): boolean {
  const [a, b] = [serverId(from), serverId(to)]
  if (servers[a]?.status !== 'up' || servers[b]?.status !== 'up') return false
  return a === b || (!isCut(links, a, b) && ruleOf(links, a, b).lossPercent < 100)
}

function areConnected(world: World, a: string, b: string): boolean {
  return arrives(world, a, b) && arrives(world, b, a)
}

/** The voters that a server reaches, hears from or exchanges messages with, in order. */
function contactsOf(world: World, id: string, verb: string): readonly string[] {
  const { configuration } = raftOf(world, id)?.configurations.at(-1) ?? {}
  return (configuration === undefined ? [] : votersOf(configuration))
    .filter((other) => verb === 'hears from' || arrives(world, id, other))
    .filter((other) => verb === 'reaches' || arrives(world, other, id))
    .toSorted()
}

function hasMajority(world: World, id: string): boolean {
  const { configuration } = raftOf(world, id)?.configurations.at(-1) ?? {}
  return (
    configuration !== undefined &&
    hasQuorum(configuration, (other) => areConnected(world, id, other))
  )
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
    .flatMap((index) => commandAt(old.log, index)?.id ?? [])
}

function executionsOf(facts: Facts, id: string) {
  return decisionsOf(facts, 'applied').filter(({ client, serial }) => `${client} ${serial}` === id)
}

/** The indexes at which a server's log has the command with this name. */
function indexesOf({ servers }: World, id: string, name: string): readonly number[] {
  const slot = servers[serverId(id)]
  return slot === undefined ? [] : indexesIn(logOf(slot), name)
}

/** The number of undamaged disks that have a command, or a snapshot that may hold it. */
function disksWith({ servers }: World, name: string): number {
  return Object.values(servers)
    .filter(({ server, fault }) => server !== null || !isLeftToRecovery(fault))
    .map(diskOf)
    .filter(({ log }) => log.baseIndex > 0 || indexesIn(log, name).length > 0).length
}

function indexesIn(log: Log, name: string): readonly number[] {
  return Array.from({ length: lastIndex(log) }, (_, i) => logIndex(i + 1)).filter((index) => {
    const command = commandAt(log, index)
    return command !== undefined && commandName(command.operation) === name
  })
}

/** Whether a server has a command in its log, or has a snapshot that may hold it. */
function mayHold(world: World, id: string, name: string): boolean {
  const slot = world.servers[serverId(id)]
  return slot !== undefined && (logOf(slot).baseIndex > 0 || indexesOf(world, id, name).length > 0)
}
