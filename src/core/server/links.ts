import { digestText } from '../lib/digest'
import { draw, randomFrom } from '../lib/random'
import {
  fromMs,
  logIndex,
  micros,
  termAt,
  type Log,
  type ServerId,
  type Micros,
} from '../raft/index'
import { messageId, type Peer, type Message } from './messages'
import type { Envelope } from './ports'
import { sentIn } from './sent-command'

/** The faults of one direction of a link. */
export interface LinkRule {
  /** From 0 to 100. */
  readonly lossPercent: number
  /** From 0 to 100: how many messages arrive twice. */
  readonly duplicatePercent: number
  /** One way, in milliseconds of world time. With a range, messages can overtake each other. */
  readonly delayMinMs: number
  readonly delayMaxMs: number
}

type LinkFault = Exclude<keyof LinkRule, 'delayMinMs' | 'delayMaxMs'>

/** The effect of a fault on a message: “20 % dropped”. */
const linkFaults: Readonly<Record<LinkFault, string>> = {
  lossPercent: 'dropped',
  duplicatePercent: 'doubled',
}

/** The faults of a link that strike a share of its messages. */
export function faultsOf(rule: LinkRule) {
  const names = Object.keys(linkFaults) as LinkFault[]
  return names.map((name) => ({ name, word: linkFaults[name], percent: rule[name] }))
}

/** The faults of all links. Every change makes a new value with a new version. */
export interface LinkRules {
  readonly version: number
  /** For links between servers without a rule of their own. */
  readonly servers: LinkRule
  /** For links between a client and a server, both ways. */
  readonly clients: LinkRule
  /** Rules for single links, by `linkKey`. */
  readonly single: Readonly<Record<string, LinkRule>>
  /** Directions that deliver nothing, by `linkKey`. Checked when a message is due for delivery. */
  readonly cuts: readonly string[]
  /** The servers that lose their next message, as `lossOnDelivery` says. Absent if there is none. */
  readonly dropsNext?: readonly ServerId[]
}

/** The name of one direction of a link: `S1>S2`. */
export function linkKey(from: Peer, to: Peer): string {
  return `${from}>${to}`
}

/** The two ends in a `linkKey`. */
export function endsOf(key: string): { readonly from: Peer; readonly to: Peer } {
  const at = key.indexOf('>')
  return { from: key.slice(0, at) as Peer, to: key.slice(at + 1) as Peer }
}

/** The network of the paper: 10 to 20 ms one way, without losses (§5.6). */
export const defaultLinkRule: LinkRule = {
  lossPercent: 0,
  duplicatePercent: 0,
  delayMinMs: 10,
  delayMaxMs: 20,
}

export const defaultLinks: LinkRules = {
  version: 0,
  servers: defaultLinkRule,
  clients: defaultLinkRule,
  single: {},
  cuts: [],
}

/** The rule for messages from one peer to another. */
export function ruleOf(links: LinkRules, from: Peer, to: Peer): LinkRule {
  return (
    ownRule(links, from, to) ?? (isServer(from) && isServer(to) ? links.servers : links.clients)
  )
}

/** Called for every message. Usually no link has a rule of its own, so the key is built only if one has. */
function ownRule({ single }: LinkRules, from: Peer, to: Peer): LinkRule | undefined {
  for (const _ in single) return single[linkKey(from, to)]
  return undefined
}

export function isCut({ cuts }: LinkRules, from: Peer, to: Peer): boolean {
  return cuts.length > 0 && cuts.includes(linkKey(from, to))
}

/** Why a link drops a message that is due at the server with this log, or null. */
export function lossOnDelivery(
  links: LinkRules,
  { message }: Pick<Envelope, 'id' | 'message'>,
  log: Log,
): 'cut' | 'byHand' | null {
  if (isCut(links, message.from, message.to)) return 'cut'
  if (!dropsNext(links, message.to)) return null
  return isBookkeeping(withoutKnownEntries(message, log)) ? null : 'byHand'
}

/** A leader sends entries again until they are confirmed, so a message may repeat what its receiver has. */
function withoutKnownEntries(message: Message, log: Log): Message {
  if (message.type !== 'AppendEntries') return message
  const entries = message.entries.filter(({ term }, i) => {
    const index = logIndex(message.prevLogIndex + 1 + i)
    return index > log.baseIndex && termAt(log, index) !== term
  })
  return { ...message, entries }
}

/** Heartbeats, no-ops, the opening of sessions, and every reply to AppendEntries, because those all look alike. */
export function isBookkeeping(message: Message): boolean {
  if (message.type === 'ClientRequest') return sentIn(message.command) === undefined
  if (message.type !== 'AppendEntries') return message.type === 'AppendEntriesResponse'
  return message.entries.every((entry) =>
    entry.type === 'command' ? sentIn(entry.command) === undefined : entry.type === 'noop',
  )
}

export function isHeartbeat(message: Message): boolean {
  return message.type === 'AppendEntries' && message.entries.length === 0
}

export function dropsNext(links: LinkRules, peer: Peer): boolean {
  return isServer(peer) && links.dropsNext?.includes(peer) === true
}

/** The version stays the same, because a host and the fold each end the fault when a message is dropped by hand. */
export function withDropNext(links: LinkRules, peer: Peer, isOn: boolean): LinkRules {
  if (!isServer(peer) || dropsNext(links, peer) === isOn) return links
  const { dropsNext: before = [], ...others } = links
  const after = isOn ? [...before, peer] : before.filter((server) => server !== peer)
  return after.length === 0 ? others : { ...others, dropsNext: after }
}

/** Whether a peer is a server. All others are clients. */
export function isServer(peer: Peer): peer is ServerId {
  return peer.startsWith('S')
}

/**
 * The delay of each copy of a message that will arrive; empty if the message is lost. It depends only on the
 * seed of the run, the id of the message, and the rule that its sender used. So the sender, the simulator and
 * the fold get the same result without communicating.
 */
export function copyDelays(
  seed: number,
  sender: string,
  n: number,
  k: number,
  rule: LinkRule,
): readonly Micros[] {
  const isPlain = rule.lossPercent === 0 && rule.duplicatePercent === 0
  if (isPlain && rule.delayMinMs === rule.delayMaxMs) return [fromMs(rule.delayMinMs)]
  const loss = draw(
    randomFrom(
      Math.imul(seed ^ digestText(sender), 0x9e3779b1) ^
        Math.imul(n, 0x85ebca6b) ^
        Math.imul(k + 1, 0xc2b2ae35),
    ),
  )
  if (loss.fraction * 100 < rule.lossPercent) return []
  const duplicate = draw(loss.state)
  const first = draw(duplicate.state)
  if (duplicate.fraction * 100 >= rule.duplicatePercent) return [delayOf(rule, first.fraction)]
  return [delayOf(rule, first.fraction), delayOf(rule, draw(first.state).fraction)]
}

function delayOf({ delayMinMs, delayMaxMs }: LinkRule, fraction: number): Micros {
  const shortest = fromMs(delayMinMs)
  const range = fromMs(delayMaxMs) - shortest
  // Recordings depend on how this rounds.
  return micros(shortest + Math.floor(((fraction * 100) / 100) * (range + 1)))
}

/** The step that sends messages, and the rules it sends them under. */
export interface Sender {
  readonly peer: Peer
  readonly incarnation: number
  readonly n: number
  readonly at: Micros
  readonly links: LinkRules
  readonly runSeed: number
}

/** The messages of a step in envelopes. */
export interface Posted {
  /** One for each copy that will arrive. */
  readonly sent: readonly Envelope[]
  /** The messages that are lost on their link. */
  readonly lost: readonly Envelope[]
}

/** Puts the messages of a step into envelopes. */
export function post(sender: Sender, messages: readonly Message[]): Posted {
  const { peer, incarnation, n, at, links, runSeed } = sender
  const name = `${peer}.${incarnation}`
  const sent: Envelope[] = []
  const lost: Envelope[] = []
  let k = 0
  for (const message of messages) {
    const rule = ruleOf(links, message.from, message.to)
    const delays = copyDelays(runSeed, name, n, k, rule)
    let copy = 0
    for (const delay of delays) {
      const id = messageId(peer, incarnation, n, k, copy++)
      sent.push({ id, due: micros(at + delay), message })
    }
    if (copy === 0) {
      const due = micros(at + fromMs(rule.delayMaxMs))
      lost.push({ id: messageId(peer, incarnation, n, k, 0), due, message })
    }
    k++
  }
  return { sent, lost }
}
