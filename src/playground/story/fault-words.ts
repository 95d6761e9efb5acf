import { messageName } from '../../core/explain/messages'
import { commandName } from '../../core/explain/operation-words'
import { optionNames } from '../../core/explain/option-names'
import { capital, count, listed, peerName } from '../../core/explain/words'
import {
  optionList,
  votersOf,
  type OptionName,
  type RaftOption,
  type RaftOptions,
} from '../../core/raft/index'
import { ruleNames, ruleWords } from '../../core/raft/rule-table'
import type { DiskFault } from '../../core/server/disk-fault'
import type { Message } from '../../core/server/messages'
import { sentIn } from '../../core/server/sent-command'
import { singleFaultsOf } from '../../core/world/suffered-fault'
import type { SelfStop } from './facts/fact'
import type { EpisodeOf } from './plot/episodes'
import { doing, noMajority, reachText } from './reach-words'
import type { StepWords } from './story-step'

/** The words for faults of servers and messages, their repairs, and changes of options. */
export const faultWords = {
  crash: crashWords,
  restart: restartWords,
  record: recordWords,
  disk: diskWords,
  diskMode: diskModeWords,
  byHand: byHandWords,
  options: optionsWords,
}

function crashWords(episode: EpisodeOf<'crash'>): StepWords {
  const { servers, leader, failure, selfStop, fault, unsavedTerm } = episode
  const kind = 'fault'
  const crashes = doing(servers, 'crashes', 'crash')
  const subject = servers.length === 1 && leader !== null ? `The leader ${crashes}` : crashes
  if (failure !== null && selfStop !== null) {
    const title = `${servers[0]} stops itself`
    return { kind, title, sentence: `${title}, because ${selfStopText(selfStop, failure)}.` }
  }
  if (failure !== null) return { kind, title: crashes, sentence: `${subject}. ${failure}` }
  if (fault !== null) {
    const isHarmless = fault.type === 'loseEntries' && fault.count === 0
    const damage = fault.type === 'tearLast' ? 'a torn write' : 'a damaged disk'
    const title = isHarmless ? crashes : `${crashes} with ${damage}`
    return { kind, title, sentence: `${subject}, and its disk ${damageText(fault)}.` }
  }
  const unsaved =
    unsavedTerm === null || servers.length > 1
      ? ''
      : ` It was still writing term ${unsavedTerm} to its disk.`
  return { kind, title: subject, sentence: `${subject}.${unsaved} ${runningText(episode)}` }
}

function selfStopText(stop: SelfStop, failure: string): string {
  switch (stop.type) {
    case 'secondLeader':
      return `it leads term ${stop.term} and hears that ${stop.leader} does too. Raft allows one leader in a term`
    case 'committedEntry':
      return `${stop.leader} tells it to replace the committed entry at index ${stop.index}. Raft never allows that`
    case 'error':
      return `one of its own checks has failed: “${failure}”`
  }
}

function runningText({ running, connected, areDisksWhole }: EpisodeOf<'crash'>): string {
  const { length } = running.voters
  const run = `${reachText(running)} still ${length === 1 ? 'runs' : 'run'}`
  if (length === 0) return `No voter runs${areDisksWhole ? ', but the disks keep the logs' : ''}.`
  if (length === votersOf(running.configuration).length) return 'Every voter still runs.'
  if (!running.isQuorum) return `Only ${run}. That is ${noMajority(running)}.`
  if (connected === null) return `${run}, but no majority can exchange messages.`
  const { server, others, isWhole } = connected
  if (isWhole && others.length === length - 1) return `${run}, which is a majority.`
  return `${run}. Of these, ${server} is connected to ${listed(others, 8)}, which makes a majority.`
}

function damageText(fault: DiskFault): string {
  switch (fault.type) {
    case 'tearLast':
      return 'holds only half of its last write'
    case 'loseEntries':
      if (fault.count === 0) return 'loses no entries'
      return `loses the last ${fault.count === 1 ? 'entry' : count(fault.count, 'entry', 'entries')}`
    case 'loseVote':
      return 'loses its vote'
    case 'flipBit':
      return 'has a bit flipped'
    case 'erase':
      return 'is erased'
    case 'several':
      return listed(fault.faults.map(damageText))
  }
}

function restartWords(episode: EpisodeOf<'restart'>): StepWords {
  const { servers, fault, isDropped, lostEntries, lostWrite, forgets } = episode
  const restarts = doing(servers, 'restarts', 'restart')
  const words = (title: string, sentence: string) => ({ kind: 'repair', title, sentence }) as const
  const lost = lostWrite === null ? count(lostEntries, 'entry', 'entries') : commandName(lostWrite)
  const has = (type: DiskFault['type']) => singleFaultsOf(fault).some((each) => each.type === type)
  if (has('erase')) {
    const title = `${restarts} with an empty disk`
    return words(title, `${title}. It has forgotten its term, its vote and its log.`)
  }
  const isLossByTear = lostEntries === 0 || !has('loseEntries')
  if (isLossByTear && (isDropped || (has('tearLast') && lostEntries > 0))) {
    const effect = lostEntries === 0 ? '' : `, so its log loses ${lost}`
    const title = `${restarts}, and drops ${lostEntries === 0 ? 'its last write' : lost}`
    return words(
      title,
      `${restarts} and finds its last write incomplete. It drops that write${effect}.`,
    )
  }
  const without = `${restarts} without ${lost}`
  if (lostEntries > 0) return words(without, `${without}, which its disk has lost.`)
  if (forgets !== null) {
    const what = forgets === 'term' ? 'term and vote' : 'vote'
    const forget = servers.length === 1 ? `forgets its ${what}` : `each forgets its ${what}`
    return words(`${restarts}, and ${forget}`, `${restarts}, and ${forget}, because a rule is off.`)
  }
  if (has('loseVote'))
    return words(`${restarts} without its vote`, `${restarts}. Its disk has the term, but no vote.`)
  const rest =
    servers.length === 1
      ? 'as a follower, with the term and the log from its disk'
      : 'as followers, with the terms and the logs from their disks'
  return words(restarts, `${restarts} ${rest}.`)
}

function recordWords({ record }: EpisodeOf<'record'>): StepWords {
  const { server } = record
  switch (record.type) {
    case 'freeze': {
      const sentence = `${server} is frozen. It keeps its memory but does nothing, and its messages wait.`
      return { kind: 'fault', title: `${server} is frozen`, sentence }
    }
    case 'thaw': {
      const sentence = `${server} thaws. It goes on where it stopped, and reads the messages that waited.`
      return { kind: 'repair', title: `${server} thaws`, sentence }
    }
    case 'refused': {
      const title = `${server} does not start`
      return { kind: 'fault', title, sentence: `${title}. ${record.reason}` }
    }
    case 'clock': {
      const rate = record.ratePerMille / 1000
      const title = `${server}’s clock ${rate === 1 ? 'is correct again' : `runs at ${rate}×`}`
      if (rate === 1) return { kind: 'repair', title, sentence: `${title}.` }
      const sentence = `${title}, so its timers run out ${rate > 1 ? 'early' : 'late'}.`
      return { kind: 'fault', title, sentence }
    }
  }
}

function diskWords(episode: EpisodeOf<'disk'>): StepWords {
  const { server, delayMs, isFull, isFrozen } = episode
  if (!isFull && delayMs === 0) {
    const title = `${server}’s disk works normally`
    return { kind: 'repair', title, sentence: `${title}.` }
  }
  const title = `${server}’s disk is ${isFull ? 'full' : 'slow'}`
  const effect = isFull
    ? `${server} ${isFrozen ? 'will crash when' : 'runs on until'} a write fails`
    : `It is set to take ${delayMs} ms longer for each write`
  return { kind: 'fault', title, sentence: `${title}. ${effect}.` }
}

function diskModeWords({ mode }: EpisodeOf<'diskMode'>): StepWords {
  const title = `Disk writes are ${mode === 'hand' ? 'held' : 'no longer held'}`
  if (mode === 'auto') return { kind: 'repair', title, sentence: `${title}.` }
  const sentence = `${title}. While time is paused, each waits until it is released.`
  return { kind: 'fault', title, sentence }
}

const handling = {
  discard: ['dropped', 'It never arrives.', 'They never arrive.'],
  hold: ['held back', 'It waits until it is released.', 'They wait until they are released.'],
  release: ['released', 'It is on its way again.', 'They are on their way again.'],
  duplicate: ['duplicated', 'A copy follows it.', 'A copy follows each.'],
} as const

function byHandWords({ action, message, count: n }: EpisodeOf<'byHand'>): StepWords {
  const [done, ofOne, ofMany] = handling[action]
  const title = `${n === 1 ? `${messageText(message)} is` : `${n} messages are`} ${done}`
  // Not “by hand”: a scenario does this too, also in place of a link that lost the message.
  const sentence = `${title}. ${n === 1 ? ofOne : ofMany}`
  return { kind: action === 'release' ? 'repair' : 'fault', title, sentence }
}

function messageText(message: Message): string {
  const [from, to] = [peerName(message.from), peerName(message.to)]
  const [entry, ...others] = message.type === 'AppendEntries' ? message.entries : []
  const command = entry?.type === 'command' && others.length === 0 && sentIn(entry.command)
  if (command) return `${from}’s copy of ${commandName(command.operation)} for ${to}`
  const isVote = message.type === 'RequestVoteResponse' && message.voteGranted
  return isVote ? `${from}’s vote for ${to}` : `${from}’s ${messageName(message)} to ${to}`
}

function optionsWords({ before, after }: EpisodeOf<'options'>): StepWords {
  const kind = 'options'
  const rules = ruleNames.filter((name) => before.rules[name] !== after.rules[name])
  const options = optionList
    .filter(([name]) => before.options[name] !== after.options[name])
    .map(([name, option]) => optionText(name, option, after.options[name]))
  const [rule] = rules
  if (rule !== undefined && rules.length === 1 && options.length === 0) {
    const title = `A rule is switched ${after.rules[rule] === true ? 'on' : 'off'}`
    return { kind, title, sentence: `${title}: “${ruleWords[rule].text}”.` }
  }
  const switched = (state: 'on' | 'off') => {
    const { length } = rules.filter((name) => (after.rules[name] === true) === (state === 'on'))
    return length === 0 ? [] : [`${count(length, 'rule is', 'rules are')} switched ${state}`]
  }
  const changes = [...switched('off'), ...switched('on'), ...options]
  const effect = before.options.sticky && !after.options.sticky ? unstickyText(after.options) : ''
  if (rules.length === 0 && options.length === 1) {
    const title = capital(listed(changes))
    return { kind, title, sentence: `${title}.${effect}` }
  }
  const title = `The ${options.length === 0 ? 'rules' : 'options'} change`
  const which =
    rule !== undefined && rules.length === 1 && options.length === 1
      ? ` The rule: “${ruleWords[rule].text}”.`
      : ''
  return { kind, title, sentence: `${capital(listed(changes, 3))}.${which}${effect}` }
}

/** Explains what changes when leader stickiness is switched off. */
function unstickyText({ safeLeases, reads }: RaftOptions): string {
  const leases = safeLeases === true && reads === 'lease' ? ' Reads no longer use a lease.' : ''
  return ` As in Figure 2, servers vote even while they hear from a leader.${leases}`
}

/** What a new value means. Most options' names say that, but some are only clear beside their fields. */
function optionText(
  name: OptionName,
  option: RaftOption,
  value: string | number | boolean | undefined,
): string {
  const now = valueText(option, value)
  const entries = count(Number(value), 'entry', 'entries')
  const meanings: Partial<Record<OptionName, string>> = {
    electionTimeoutMin: `the shortest election timeout is now ${now}`,
    electionTimeoutMax: `the longest election timeout is now ${now}`,
    heartbeatInterval: `a leader now sends a heartbeat every ${now}`,
    snapshotThreshold:
      value === 0
        ? 'the number of entries no longer causes a snapshot'
        : `a server now takes a snapshot after ${entries}`,
    snapshotTail: `future snapshots will leave ${value === 0 ? 'none' : `up to ${now}`} of their entries in the log`,
  }
  return meanings[name] ?? `the option “${optionNames[name]}” is now ${now}`
}

function valueText({ type }: RaftOption, value: string | number | boolean | undefined): string {
  if (type === 'switch') return value === true ? 'on' : 'off'
  return type === 'time' ? `${Number(value) / 1000} ms` : String(value ?? 0)
}
