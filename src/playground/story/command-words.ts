import type { ClientResult } from '../../core/client/client'
import {
  commandName,
  describeOperation,
  describeResult,
  inQuotes,
} from '../../core/explain/operation-words'
import { capital, count, listed, quoted } from '../../core/explain/words'
import { definitionOf, type Operation, type Reply } from '../../core/kv/operation'
import { majority } from '../../core/raft/index'
import { isStale } from './facts/causes'
import { forwardOf, hasEntry, isRead, isWrite } from './facts/command-kinds'
import { detailsIn, serversOf } from './facts/details'
import type { Command, Copies, Counted, Counts, ReadBasis, Write } from './facts/fact'
import type { EpisodeOf } from './plot/episodes'
import { doing, noMajority, reachText } from './reach-words'
import type { StepWords, Words } from './story-step'

type Done = Extract<ClientResult, { readonly type: 'done' }>

/** A command on its way, waiting, or with its outcome. */
export function commandWords(episode: EpisodeOf<'command'>): StepWords {
  const { command, stage } = episode
  const kind = stage === 'sent' ? 'command' : 'outcome'
  const { operation, result } = command
  if (result?.type === 'done' && operation.type === 'get')
    return { kind, ...readWords(command, result) }
  if (isRead(command))
    return { kind, ...(result === null ? openWords(episode) : endWords(command, result)) }
  const { committedAt, copies } = command
  if (stage === 'repeated') return { kind, ...retryWords(command), whyEvent: episode.from }
  if (command.repeat === 'only' && stage !== 'ended') return { kind, ...retryWords(command) }
  if (stage === 'ended' && committedAt !== null && result !== null)
    return { kind, ...(result.type === 'done' ? endWords(command, result) : giveUpWords(command)) }
  if (committedAt !== null && copies !== null)
    return { kind, ...commitWords(episode, command, copies), whyEvent: committedAt }
  return { kind, ...(result === null ? openWords(episode) : endWords(command, result)) }
}

/** A command with its verb. A read also says what distinguishes it from other reads of its key. */
export function fullName(command: Command): string {
  const { operation } = command
  if (isRead(command) && command.mode === 'local') return `${describeOperation(operation)} (local)`
  if (isRead(command) && command.ordinal > 1)
    return `${describeOperation(operation)} (no. ${command.ordinal})`
  return commandInWords(operation)
}

/** A command with its verb. Those of several words are quoted, or their words would mix with the sentence's. */
export function commandInWords(operation: Operation): string {
  const isShort = ['put', 'get', 'delete'].includes(operation.type)
  return isShort ? describeOperation(operation) : inQuotes(operation)
}

/** Whether a write has left the store as it was. */
export function changesNothing({ type }: Operation, reply: Reply): boolean {
  if (reply.type === 'ok') return type === 'delete' && reply.value === null
  return reply.type === 'mismatch' || reply.type === 'notANumber' || reply.type === 'tooLong'
}

/** A write whose entry is not committed yet. */
function copiesWords(command: Write, copies: Copies): Words {
  const { operation, server, asked, obstacle, isCommitWeak } = command
  const [name, to] = [commandName(operation), server ?? asked]
  const goes = `${fullName(command)} goes to ${to}`
  // A log in memory is ahead of its disk, so the entry is not called stored.
  const entry = command.isFromRetry ? `The retry’s entry for ${name}` : name
  const logs = `${entry} is in the logs of ${reachText(copies)}`
  const why = copies.isQuorum
    ? `, but too few replies reach ${to}, so the client waits.`
    : `. That is ${isCommitWeak ? 'too few' : noMajority(copies)}, so the client waits.`
  const enough = isCommitWeak ? 'enough servers have it' : 'a majority has it on disk'
  if (obstacle !== null) return { title: `${goes}, and waits`, sentence: `${logs}${why}` }
  return { title: goes, sentence: `${logs}. It is committed once ${to} knows that ${enough}.` }
}

function openWords({ command, event }: EpisodeOf<'command'>): Words {
  if (isWrite(command) && command.copies?.inDoubt.length === 0)
    return copiesWords(command, command.copies)
  const { server, asked, obstacle } = command
  const [full, to, forwardedTo] = [fullName(command), server ?? asked, forwardOf(command)]
  const read = isRead(command) ? command : undefined
  const goes = `${full} goes to ${to}`
  const waits = (sentence: string) => ({ title: `${goes}, and waits`, sentence })
  const sends = command.isResent ? `The client sends ${full} again,` : `A client sends ${full}`
  const route =
    forwardedTo === null ? `${sends} to ${to}` : `To answer ${full}, ${to} asks ${forwardedTo}`
  switch (obstacle) {
    case null:
      if (asked === null && !hasEntry(command))
        return {
          title: `${full} waits for a session`,
          sentence: `${full} waits. Its client first needs a session, which a leader opens.`,
        }
      return {
        title: goes,
        sentence: `${route}${forwardedTo === null ? '' : ' what is committed'}.`,
      }
    case 'noLeader':
      return {
        title: `${full} waits for a leader`,
        sentence: `A client sends ${full}. No server leads, so the client waits.`,
      }
    case 'noMajority': {
      if (event === read?.releasedAt)
        return waits(
          `${forwardedTo ?? to} has committed an entry of its term. It is now out of contact with a majority, so ${full} still waits.`,
        )
      const need = read?.mode === 'readIndex' ? ' This kind of read waits for one.' : ''
      return waits(`${route}, which cannot exchange messages with a majority.${need}`)
    }
    case 'notApplied':
      return waits(
        `${full} waits. ${forwardedTo ?? 'The leader'} has confirmed that index ${read?.awaited} is committed, but ${to} has not applied it yet.`,
      )
    case 'noContact':
      return waits(`${route}, but cannot exchange messages with it.`)
    case 'ownTerm':
      return waits(
        `${forwardedTo ?? to} holds ${full} until it has committed an entry of its own term. Only then does it know what is committed.`,
      )
    case 'down':
    case 'frozen': {
      const next =
        server === null ? '. If no reply comes, it tries another server' : ', so the client waits'
      return {
        title: `${goes}, which is ${obstacle}`,
        sentence: `${sends} to ${to}, which is ${obstacle}${next}.`,
      }
    }
  }
}

/** A second entry with the same command is executed, or is not. */
function retryWords(command: Write): Words {
  const { operation, server, repeat, isResent, isReplyLost } = command
  const [full, name] = [fullName(command), commandName(operation)]
  const again = isReplyLost
    ? `The reply was lost, so the client has sent ${name} again.`
    : isResent || repeat === 'only'
      ? `The client has sent ${name} again.`
      : `${name} has arrived twice.`
  return repeat === 'executed'
    ? {
        title: `${full} is executed twice`,
        sentence: `${again} ${server} executes it a second time.`,
      }
    : {
        title: `${full} is a retry`,
        sentence: `${again} ${server} knows it from the client’s session, and does not execute it again.`,
      }
}

function commitWords(episode: EpisodeOf<'command'>, command: Write, copies: Copies): Words {
  const { stage } = episode
  const { operation, server, result, reply, repeat, waiting } = command
  const [full, name] = [fullName(command), commandName(operation)]
  const isOutcome = stage !== 'sent'
  const twice = repeat === 'executed' ? 'and is executed twice' : 'but is executed only once'
  const repeated = repeat === null ? '' : ` It is in the log more than once, ${twice}.`
  if (reply !== null && changesNothing(operation, reply)) {
    const why = describeResult(operation, { type: 'done', reply, mode: 'log' })
    const title = `${full} is committed, but changes nothing`
    return { title, sentence: `${server} commits ${name}, but ${why}.${repeated}` }
  }
  const done = isOutcome ? `${full} is committed` : `${full} goes to ${server}, and is committed`
  const title = reply?.type === 'expired' ? `${full} is committed, but not executed` : done
  const committed = commitText(command, copies)
  const arrival = command.isFromRetry
    ? `The client has sent ${name} again. `
    : overtakingText(command)
  // An inherited entry needs the room for its own reason.
  const before = command.inherited === null ? arrival : ''
  const after = `${repeated}${afterCommitText(operation, result, waiting)}`
  // The sentence has no room for a gap beside other remarks.
  const gap = before === '' && after === '' ? gapText(episode) : null
  return { title, sentence: gap === null ? `${before}${committed}${after}` : `${committed} ${gap}` }
}

/** The refusals that a late or lost copy has caused up to the episode's moment, as a sentence. Null if there are none. */
export function gapText({ trail, event, command }: EpisodeOf<'command'>): string | null {
  const refusals = detailsIn(trail, 'copyMissed').filter((each) => each.event <= event)
  if (refusals[0] === undefined) return null
  const refused = `${doing(serversOf(refusals), 'has', 'have')} refused ${refusals[0].detail.leader}’s later message`
  return `${refused}, because it arrived before ${commandName(command.operation)}.`
}

/** Why the log has another order than the sending, as a sentence before a space. */
export function overtakingText({ operation, overtaken }: Write): string {
  if (overtaken === null || commandName(overtaken) === commandName(operation)) return ''
  return `${commandName(operation)} has overtaken ${commandName(overtaken)} on the way to the leader. `
}

/** The client ends a command whose commit an earlier step has told. */
function giveUpWords(command: Command): Words {
  const { result, answer } = command
  const isUnknown = result?.type === 'unknown'
  const title = `The client ${isUnknown ? 'gives up on' : 'gets a refusal for'} ${fullName(command)}`
  const why = isUnknown && answer !== null ? `, because ${answer.server} has refused its retry` : ''
  return { title, sentence: `${title}${why}. It does not know that the command was committed.` }
}

/** Why an entry is committed. A server "stores" only what is on its disk. */
function commitText(command: Write, copies: Copies): string {
  const { operation, server, tooFew, inherited } = command
  const name = commandName(operation)
  if (copies.inDoubt.length > 0)
    return `${server} commits ${name}. ${doing(copies.inDoubt, 'has a damaged disk', 'have damaged disks')}, so the number of copies is not known.`
  if (tooFew !== null)
    return `${server} commits ${name} with confirmed copies on the disks of ${reachText(tooFew)}, although that is no majority.`
  const logs = `${name} is in the logs of ${reachText(copies)}`
  if (inherited === 'byCounting')
    return `${logs}. ${server} commits it, although it is from an earlier term. The rule against that is off.`
  if (inherited === 'withLater')
    return `${logs}. It is from an earlier term, so ${server} commits it only now, together with a newer entry.`
  if (!copies.isWritten) return `${logs}. A majority has it on disk, so it is committed.`
  const stores = `${server} stores ${name} on ${reachText(copies)}`
  const isMore = copies.voters.length > majority(copies.configuration.voters)
  return isMore
    ? `${stores}. A majority is enough, so it is committed.`
    : `${stores}, so it is committed.`
}

function afterCommitText(
  operation: Operation,
  result: ClientResult | null,
  waiting: Operation | null,
): string {
  if (result?.type === 'unknown') return ' Its client has given up.'
  if (result !== null && result.type !== 'done') return ' Its client does not know.'
  if (result?.reply.type === 'expired') return ' Its session has ended, so nothing changes.'
  if (result !== null && (operation.type !== 'put' || result.reply.type !== 'ok'))
    return ` The reply: ${describeResult(operation, result)}.`
  return waiting === null ? '' : ` ${commandName(waiting)} still waits.`
}

const readReasons: Readonly<Record<ReadBasis, string>> = {
  unconfirmed: 'without checking that it still leads, because a rule is off',
  readIndex: 'after a majority has confirmed the leader',
  lease: 'at once, because it trusts its lease',
  local: 'from its own memory, which may be out of date',
  log: 'after the read has gone through the log',
}

function readWords(command: Command, result: Done): Words {
  const { operation, overlapping } = command
  const read = isRead(command) ? command : undefined
  const server = command.answer?.server
  const { reply, mode } = result
  if (reply.type !== 'ok') return endWords(command, result)
  const key = quoted(operation.key)
  const value = reply.value === null ? null : quoted(reply.value)
  const which = (read?.ordinal ?? 1) > 1 ? `to ${fullName(command)} ` : ''
  const answer = which + (value === null ? `that ${key} is absent` : `with ${key}=${value}`)
  const known = server && read?.readBy[server]
  const basis = mode === 'log' ? mode : (known?.basis ?? null)
  const index = known?.readIndex
  const wait =
    index == null ? '' : ` and ${server} has applied that leader’s commit index, ${index}`
  const reason = basis === null ? '' : `, ${readReasons[basis]}${wait}`
  const title = `${fullName(read && mode !== 'log' ? { ...read, mode } : command)} returns ${value ?? 'nothing'}`
  if (read?.latest != null && isStale(read)) {
    const { latest } = read
    const truth =
      latest.value === null ? `The deletion of ${key}` : `${key}=${quoted(latest.value)}`
    const how = basis === 'local' ? ', from its own memory' : reason
    const pending = latest.isPending ? ', but had no reply yet' : ''
    const sentence = `${server} has replied ${answer}${how}. That is stale. ${truth} was committed before the read was sent${pending}.`
    return { title: `${title}, which is stale`, sentence }
  }
  // Without this, the answer would look stale after the step of the write.
  const overlap =
    overlapping === null
      ? ''
      : ` The read was sent before ${commandName(overlapping)} was committed.`
  const release =
    read?.releasedAt == null ? '' : ' The read had waited for a new leader’s first commit.'
  return { title, sentence: `${server} has replied ${answer}${reason}.${overlap || release}` }
}

/** A command that has ended without a commit that the story has seen. */
function endWords(command: Command, outcome: ClientResult): Words {
  const { operation, answer } = command
  const { server, result } = answer ?? { server: command.server, result: outcome }
  const [full, forwardedTo] = [fullName(command), forwardOf(command)]
  // The step is at the reply's arrival, when the server may have another role. So its reason is in the past tense.
  function refused(why: string): Words {
    const isRetry = outcome.type === 'unknown'
    const isEarlierTry = command.refusedBy === server && forwardedTo !== null
    const which = isRetry ? 'the retry of ' : isEarlierTry ? 'an earlier try of ' : ''
    const [who, what] = [server ?? 'The cluster', `${which}${full}`]
    const doubt = isRetry ? ' The client cannot know what came of an earlier try.' : ''
    const sentence = `${who} has refused ${what}, because ${why}.${doubt}`
    return { title: `${who} refuses ${what}`, sentence }
  }
  switch (result.type) {
    case 'done':
      return {
        title: `${full} ${changesNothing(operation, result.reply) ? 'changes nothing' : 'is done'}`,
        sentence: `The client gets the reply to ${full}: ${describeResult(operation, result)}.`,
      }
    case 'unknown': {
      const doubt = definitionOf(operation).isRead
        ? ''
        : ' It cannot know whether the write happened.'
      return {
        title: `${full} gets no result`,
        sentence: `The client gives up on ${full} without a result.${doubt}`,
      }
    }
    case 'noSession':
      return {
        title: `${full} is never sent`,
        sentence: `The client gives up on ${full}, because no leader opened its session in time.`,
      }
    case 'expired':
      return refused('the client’s session had ended')
    case 'overloaded':
      return refused('too many commands were waiting')
    case 'redirected': {
      if (outcome.type === 'unknown') return refused('it was not the leader')
      const { leaderId } = result
      const hint = leaderId === null ? 'knew no leader' : `named ${leaderId} as the leader`
      return refused(`it was not the leader. It ${hint}`)
    }
    case 'failed':
      if (result.because === 'transferring') return refused('it was handing over its leadership')
      return refused(
        forwardedTo === null || command.refusedBy === server
          ? 'it had lost its leadership'
          : `it had forwarded the read to ${forwardedTo}, and got no confirmation`,
      )
  }
}

/** For each thing that is counted: its name, and what happened to it. */
const countedWords = {
  writes: ['write', 'committed'],
  reads: ['read', 'answered'],
  failed: ['command', 'unconfirmed'],
  elections: ['election', ''],
  faults: ['fault', ''],
  replacements: ['replacement', ''],
  snapshots: ['snapshot', ''],
  changes: ['change', 'of members or options'],
} as const satisfies Record<Exclude<Counted, 'skipped'>, readonly [string, string]>

/** A sum's title has room for this many counts. */
const maxLeadingCounts = 3

/** The counts that a sum is known by. */
export function leadingCounts(counts: Counts): readonly (readonly [string, number])[] {
  return Object.keys(countedWords)
    .map((what) => [what, counts[what as Counted] ?? 0] as const)
    .filter(([, n]) => n > 0)
    .slice(0, maxLeadingCounts)
}

/** A load, endless elections or the early part of a long run, in numbers. */
export function sumWords({ counts, deposed = [] }: EpisodeOf<'sum'>): StepWords {
  const words = countsWords(counts)
  if (deposed.length === 0) return words
  const ended = `${doing(deposed, 'has', 'have')} stepped down`
  const leaderEnd = `${ended}.`
  if (Object.keys(counts).length === 0)
    return { ...words, title: ended, sentence: leaderEnd, leaderEnd }
  return { ...words, sentence: `${words.sentence} Meanwhile, ${leaderEnd}`, leaderEnd }
}

function countsWords(counts: Counts): StepWords {
  const { skipped = 0, writes = 0 } = counts
  const parts = Object.entries(countedWords).flatMap(([what, [name, how]]) => {
    const n = counts[what as Counted] ?? 0
    return n === 0 ? [] : [`${count(n, name)}${how === '' ? '' : ` ${how}`}`]
  })
  const gap = `${count(skipped, 'event')} came too fast for the page to tell.`
  const kind = 'load'
  if (parts.length === 0 && skipped > 0)
    return { kind, title: 'Some events are not told', sentence: gap }
  if (parts.length === 0)
    return {
      kind,
      title: 'Many commands are sent',
      sentence: 'Many commands are sent at once, so the story only counts them.',
    }
  const title = `${skipped > 0 ? 'At least ' : ''}${parts.slice(0, maxLeadingCounts).join(', ')}`
  const isOnlyWrites = parts.length === 1 && writes > 0 && skipped === 0
  const sentence = isOnlyWrites
    ? `Under load, ${count(writes, 'write is', 'writes are')} committed.`
    : `In this step: ${listed(parts, 8)}.${skipped > 0 ? ` ${gap}` : ''}`
  return { kind, title: capital(title), sentence }
}
