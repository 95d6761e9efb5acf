import { messageName } from '../../../core/explain/messages'
import { sentencesOf } from '../../../core/explain/sentences'
import { count, grouped, peerName, quoted } from '../../../core/explain/words'
import { shortCommand } from '../../../core/explain/phrase'
import { decodeCommand } from '../../../core/kv/command'
import { currentConfiguration, votersOf, type Micros, type Timer } from '../../../core/raft/index'
import type { Message } from '../../../core/server/messages'
import type { NextEvent } from '../../../core/world/next-events'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'

/** An event that can happen next, in a few words: "heartbeat, S1 to S2, term 3". */
export function eventWords(choice: NextEvent, world: World): string {
  const { kind, peer, flying, timer, blocked } = choice
  if (flying !== null) {
    const { message, from, to } = flying
    const term = 'term' in message ? `, term ${message.term}` : ''
    return `${saidBy(message)}, ${peerName(from)} to ${peerName(to)}${term}`
  }
  if (timer !== null) return `${peer} ${timers[timer]}`
  switch (kind) {
    case 'write':
      return `${peer}’s write completes`
    case 'client': {
      const isLast = world.clients[peer]?.pending.some(({ giveUpAt }) => giveUpAt <= choice.at)
      return `${peerName(peer)} ${isLast === true ? 'gives up' : 'retries'}`
    }
    default:
      return (blocked ?? peer).replace(/\.$/, '')
  }
}

const timers: Readonly<Record<Timer, string>> = {
  election: 'times out',
  heartbeat: 'sends heartbeats',
  quorumCheck: 'checks its quorum',
  transfer: 'gives up the transfer',
}

function saidBy(message: Message): string {
  if (message.type === 'ClientRead') return `get ${quoted(message.key)}`
  if (message.type !== 'ClientRequest') return messageName(message)
  const command = decodeCommand(message.command)
  return command === null ? messageName(message) : shortCommand(command)
}

/** The time until then in milliseconds, such as "+12", or "now" if it has come. */
export function untilWords(at: Micros, now: Micros): string {
  const ms = (at - now) / 1000
  if (ms <= 0) return 'now'
  return `+${ms < 9.95 ? Number(ms.toFixed(1)) : grouped(Math.round(ms))}`
}

/** The most sentences notable of what would happen. */
const mostSentences = 3

/** The expected effect of an event: "If delivered: S5 votes for S3 in term 4, 2 of 5 votes." */
export function foreseenWords({ kind }: NextEvent, steps: readonly RecordedStep[]): string {
  const notable = steps.filter((step) => !isAside(step))
  const sentences = notable.flatMap((step) =>
    sentencesOf(step).map(({ subject, text }) => `${subject} ${text}`),
  )
  const votes = steps.flatMap(votesAfter).slice(0, 1)
  const said = [...sentences.slice(0, mostSentences), ...votes]
  const words = said.length > 0 ? said.join('; ') : sentWords(steps)
  return `${conditions[kind]}: ${words}.`
}

const conditions: Readonly<Record<NextEvent['kind'], string>> = {
  message: 'If delivered',
  timer: 'If its timer runs out',
  write: 'If it completes',
  client: 'If it does',
  server: 'Then',
}

/** Whether the step only completes a write, advances time or records a hash. */
function isAside({ record }: RecordedStep): boolean {
  if (record.type === 'advance' || record.type === 'hash') return true
  return record.type === 'step' && record.inputs.every(({ type }) => type === 'stored')
}

/** The candidate's number of votes after it receives the vote that is granted here. */
function votesAfter({ applied }: RecordedStep): readonly string[] {
  return applied.decisions.flatMap((decision) => {
    if (decision.type !== 'voteGranted' || decision.isPreVote) return []
    const raft = applied.world.servers[decision.to]?.server?.raft
    if (raft?.role.type !== 'candidate' || raft.currentTerm !== decision.term) return []
    const has = Object.values(raft.role.votes).filter((isGranted) => isGranted).length
    const voters = votersOf(currentConfiguration(raft)).length
    return [`that would be ${has + 1} of ${count(voters, 'vote')}`]
  })
}

/** The messages that the steps send, such as heartbeats or a retry, if they decide nothing. */
function sentWords(steps: readonly RecordedStep[]): string {
  const sent = steps.flatMap(({ applied }) => applied.sent)
  const [first] = sent
  if (first === undefined) return 'nothing changes'
  const { from, message } = first
  const to = [...new Set(sent.filter((each) => each.from === from).map((each) => each.to))]
  const name = messageName(message)
  const many = to.length > 1 && name === 'heartbeat' ? 's' : ''
  return `${peerName(from)} sends ${name}${many} to ${to.map(peerName).join(', ')}`
}
