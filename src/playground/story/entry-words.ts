import { describeAdminRequest, describeRefusal } from '../../core/explain/member-words'
import { commandName } from '../../core/explain/operation-words'
import { capital, count, grouped, listed } from '../../core/explain/words'
import { isJoint, members, stagingOf } from '../../core/raft/index'
import { quorumText } from '../../core/world/quorum-texts'
import type { Incident, MembersChange, Writes } from './facts/fact'
import type { EpisodeOf } from './plot/episodes'
import { asVoters, contactText, doing, reachText } from './reach-words'
import type { StepWords } from './story-step'

/** The words for each type of episode that is about logs or members. */
export const entryWords = {
  replacement: replacementWords,
  catchUp: catchUpWords,
  snapshot: snapshotWords,
  members: membersWords,
  refusal: refusalWords,
  commitWaits: commitWaitsWords,
  lateEntries: lateEntriesWords,
}

function replacementWords(episode: EpisodeOf<'replacement'>): StepWords {
  const { servers, writes, fromIndex, isDeleted, hasRetry, wasCommitted, hasAllRules } = episode
  const { committedAt, undone } = episode
  const copies = servers.length === 1 && writes.count === 1 ? 'copy' : 'copies'
  const whose = `${servers.length === 1 ? 'its' : 'their'}${committedAt === null ? '' : ' old'}`
  const lost =
    hasRetry && !wasCommitted ? `${whose} ${copies} of ${writesText(writes)}` : writesText(writes)
  const what = writes.count === 0 ? `index ${fromIndex}` : lost
  const does = isDeleted
    ? doing(servers, 'deletes', 'delete')
    : doing(servers, 'replaces', 'replace')
  const title = `${does} ${what}`
  if (episode.justAppended > 0 && servers.length === 1 && !wasCommitted && !isDeleted) {
    const leaderEnd = `${servers[0]} steps down.`
    return { kind: 'replacement', title, sentence: justAppendedSentence(episode), leaderEnd }
  }
  const how = isDeleted
    ? ', although the leader’s entries don’t conflict'
    : ' with the leader’s entries'
  const ofCopies = copies === 'copy' ? 'This copy was' : 'These copies were'
  const ofCommands = writes.count > 1 ? 'They were' : 'It was'
  // The index itself may be committed by now, with the leader's entry.
  const was = writes.count === 0 ? 'What stood there was' : hasRetry ? ofCopies : ofCommands
  const verdict = wasCommitted
    ? `Index ${fromIndex} was committed, so a promise is broken.`
    : committedAt !== null
      ? retriedText(committedAt)
      : `${was} never committed${hasAllRules ? ', so no promise is broken' : ''}.`
  const told = { kind: 'replacement', title, sentence: `${title}${how}. ${verdict}` } as const
  if (undone === null) return told
  const change = changeName(undone)
  return {
    ...told,
    title: writes.count === 0 ? `${doing(servers, 'undoes', 'undo')} ${change}` : title,
    sentence: `${told.sentence} ${capital(change)} is undone.`,
  }
}

function justAppendedSentence(episode: EpisodeOf<'replacement'>): string {
  const { servers, fromIndex, justAppended } = episode
  const [entries, lost] =
    justAppended === 1
      ? [`an entry at index ${fromIndex}`, 'that entry, which was']
      : [`${justAppended} entries from index ${fromIndex}`, 'those entries, which were']
  const appends = `${servers[0]} still acts as leader and appends ${entries}.`
  return `${appends} It then reads the new leader’s messages, steps down, and replaces ${lost} never committed.`
}

function retriedText(indexes: readonly number[]): string {
  return indexes.length === 1
    ? `The command was sent more than once, and is committed at index ${indexes[0]}.`
    : 'Each command was sent more than once, and is committed.'
}

function catchUpWords({ servers, leader, term, writes }: EpisodeOf<'catchUp'>): StepWords {
  const title = doing(servers, 'catches up', 'catch up')
  if (writes.count === 0) {
    const follow = servers.length === 1 ? 'it now follows' : 'they now follow'
    return { kind: 'repair', title, sentence: `${title}: ${follow} ${leader} in term ${term}.` }
  }
  const what =
    servers.length === 1 ? `${writesText(writes)}, which it lacked` : 'the entries that they lacked'
  const whom = servers.length === 1 ? 'it' : 'them'
  return { kind: 'repair', title, sentence: `${title}: ${leader} sends ${whom} ${what}.` }
}

function writesText({ count: n, first }: Writes): string {
  const names = [...new Set(first.map(commandName))]
  return n <= names.length ? listed(names) : count(n, 'command')
}

function snapshotWords(episode: EpisodeOf<'snapshot'>): StepWords {
  const { servers, sender, isNeeded, index, kept, discarded } = episode
  const isByHand = episode.act !== null
  const kind = 'snapshot'
  const isOne = servers.length === 1
  if (sender !== null) {
    const title = `${doing(servers, 'installs', 'install')} ${sender}’s snapshot`
    const why = isNeeded
      ? `because ${sender} no longer has the entries that ${isOne ? `${servers[0]} lacks` : 'they lack'}`
      : `although ${isOne ? 'it has' : 'they have'} those entries already`
    if (discarded === null)
      return { kind, title, sentence: `${title} up to index ${index}, ${why}.` }
    const lost = listed([
      ...(discarded.writes.count > 0 ? [writesText(discarded.writes)] : []),
      ...(discarded.hasMembers ? ['a change of members'] : []),
    ])
    const discards = isOne ? 'discards' : 'discard'
    return {
      kind,
      title: `${title}, and ${discards} ${lost}`,
      sentence: `${title} up to index ${index}. ${isOne ? 'It' : 'Each'} discards its old log, with ${lost}.`,
    }
  }
  const title = `${doing(servers, 'takes', 'take')} a snapshot`
  const cause = isByHand
    ? index === null
      ? ' of what each has applied'
      : ` up to index ${index}`
    : isOne
      ? ', because its log has grown'
      : ', because their logs have grown'
  const [keeps, drops] = isOne ? ['It keeps', 'It drops'] : ['Each keeps', 'Each drops']
  const several =
    isByHand && index !== null
      ? `${kept === index ? 'all' : 'the last'} ${grouped(kept)} entries`
      : 'the last entries'
  const tail = kept === 1 ? 'the last entry' : several
  const effect =
    kept === 0
      ? `${drops} the entries that the snapshot holds.`
      : `${keeps} ${tail} too, for followers that are behind.`
  return { kind, title, sentence: `${title}${cause}. ${effect}` }
}

function membersWords(episode: EpisodeOf<'members'>): StepWords {
  const { server, stage, after, obstacle } = episode
  const kind = 'members'
  if (stage === 'byHand') {
    const sentence = `${server} is set by hand to count ${asVoters(after.voters)}. No other server agreed to that.`
    return { kind, title: `${server} gets other voters by hand`, sentence }
  }
  if (stage === 'appended') {
    const change = changeName(episode)
    const why =
      obstacle === null
        ? 'That is not committed yet.'
        : `It ${contactText(obstacle, [server])}, so it cannot commit that.`
    const title = obstacle === null ? `${server} appends ${change}` : `${capital(change)} waits`
    const joint = obstacle === null && isJoint(after) ? ` ${jointBeginsText(episode)}` : ''
    return { kind, title, sentence: `${server} has ${change} in its log. ${why}${joint}` }
  }
  const { title, detail } = changeWords(episode)
  return { kind, title, sentence: `${title}${detail}` }
}

/** What follows from the append of a joint configuration. */
export function jointBeginsText({
  after,
  isQuorumWeak,
}: Extract<Incident, { type: 'members' }>): string {
  const needs = isQuorumWeak ? '' : ` A decision needs ${quorumText(after)}.`
  return `Joint consensus begins at once.${needs}`
}

function refusalWords({ server, ask, because }: EpisodeOf<'refusal'>): StepWords {
  const title = `${server} refuses to ${describeAdminRequest(ask)}`
  return { kind: 'members', title, sentence: `${title}, because ${describeRefusal(because)}.` }
}

function lateEntriesWords(episode: EpisodeOf<'lateEntries'>): StepWords {
  const { servers, leader, term, currentTerm, writes } = episode
  const what = writes.count === 0 ? 'late message' : `copy of ${writesText(writes)}`
  const title = `${doing(servers, 'refuses', 'refuse')} ${leader}’s ${what}`
  const sentence = `${title}, because it is from term ${term}. ${doing(servers, 'is', 'are')} already in term ${currentTerm}.`
  return { kind: 'outcome', title, sentence }
}

function commitWaitsWords(episode: EpisodeOf<'commitWaits'>): StepWords {
  const { server, entry, operation, copies, isCommitted } = episode
  const name = operation === null ? `index ${entry.index}` : commandName(operation)
  const subject = operation === null ? capital(name) : name
  if (isCommitted)
    return {
      kind: 'outcome',
      title: `${server} does not know that ${name} is committed`,
      sentence: `${subject} is committed, but ${server} does not know that. It is from an earlier term, so ${server} must first commit an entry of its own term.`,
    }
  const where =
    copies.inDoubt.length > 0 ? 'has reached a majority' : `is in the logs of ${reachText(copies)}`
  return {
    kind: 'outcome',
    title: `${server} may not commit ${name} yet`,
    sentence: `${subject} ${where}, but is from an earlier term. So ${server} may commit it only together with an entry of its own term.`,
  }
}

/** A change of members as the subject or object of a sentence: `the removal of S4`. */
export function changeName({ before, after }: MembersChange): string {
  const added = members(after).filter((id) => !members(before).includes(id))
  const removed = members(before).filter((id) => !members(after).includes(id))
  const promoted = after.voters.filter((id) => before.learners.includes(id))
  if (isJoint(before)) return 'the end of joint consensus'
  if (isJoint(after)) return `the change to ${listed(after.voters, 9)}`
  if (promoted.length > 0) return `the promotion of ${listed(promoted)}`
  if (added.length + removed.length !== 1) return 'a change of members'
  return added.length > 0 ? `the addition of ${listed(added)}` : `the removal of ${listed(removed)}`
}

function changeWords(episode: EpisodeOf<'members'>): { title: string; detail: string } {
  const { before, after, isQuorumWeak, isSuperseded } = episode
  const majority = isSuperseded ? '' : ` A majority is now ${quorumText(after)}.`
  if (isJoint(after)) {
    const next = `. A later entry ends it, and leaves ${asVoters(after.voters)}.`
    const title = 'Joint consensus is committed'
    if (isQuorumWeak) return { title, detail: next }
    return {
      title: `${title} by both majorities`,
      detail: `, at least ${quorumText(after)}${next}`,
    }
  }
  if (isJoint(before))
    return {
      title: 'Joint consensus ends',
      detail: `. The ${after.voters.length === 1 ? 'only voter is' : 'voters are'} ${listed(after.voters, 9)}.${majority}`,
    }
  const promoted = after.voters.filter((id) => !before.voters.includes(id))
  const removed = members(before).filter((id) => !members(after).includes(id))
  const learners = after.learners.filter((id) => !before.learners.includes(id))
  if (promoted.length > 0) {
    const why = promoted.every((id) => stagingOf(before).includes(id))
      ? ', because it has caught up'
      : ''
    return {
      title: doing(promoted, 'becomes a voter', 'become voters'),
      detail: `${why}.${majority}`,
    }
  }
  if (removed.length > 0)
    return {
      title: doing(removed, 'is removed', 'are removed'),
      detail: ` from the cluster.${majority}`,
    }
  return learners.some((id) => before.voters.includes(id))
    ? {
        title: doing(learners, 'becomes a learner', 'become learners'),
        detail: `. It still gets the log.${majority}`,
      }
    : {
        title: doing(learners, 'joins as a learner', 'join as learners'),
        detail: '. It gets the log, but does not count for a majority.',
      }
}
