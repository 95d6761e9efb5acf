import { definitionOf, withTexts, type Command, type Operation } from '../kv/operation'
import { ellipsize } from '../lib/printable'
import type { Rules, ServerId } from '../raft/index'
import type { Peer } from '../server/messages'

/* Short texts that sentences, labels and panels share. Long keys and values are only shortened here. */

/** Fits into a column of the log grid: `x=5`. */
export function shortOperation(operation: Operation): string {
  return definitionOf(operation).abbreviate(withTexts(operation, shortened))
}

export function shortCommand(command: Command): string {
  if (command.type === 'operation') return shortOperation(command.operation)
  return `session of ${peerName(command.client)}`
}

/** `index 9`, `9 to 12`. */
export function range(first: number, last: number): string {
  return first === last ? `index ${first}` : `${first} to ${last}`
}

/** `S1, S2 and S3`. If there are more than `most`, the others are only counted. */
export function listed(names: readonly string[], most = 6): string {
  if (names.length <= 1) return names[0] ?? 'nobody'
  const isLong = names.length > most
  const shown = isLong ? names.slice(0, most - 1) : names.slice(0, -1)
  const last = isLong ? `${names.length - shown.length} more` : (names.at(-1) ?? '')
  return `${shown.join(', ')} and ${last}`
}

export const counts = ['No', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine']

export function count(n: number, one: string, many = `${one}s`): string {
  return `${grouped(n)} ${n === 1 ? one : many}`
}

// `toLocaleString` would take 20 times as long in Chrome.
// Created on first use, because it loads locale data.
let format: Intl.NumberFormat | undefined

/** `12,345`. */
export function grouped(n: number): string {
  if (Number.isInteger(n) && Math.abs(n) < 1000) return String(n)
  format ??= new Intl.NumberFormat('en')
  return format.format(n)
}

/** Omits the random part of a client's name. Servers' names stay as they are. */
export function peerName(peer: Peer | string): string {
  const dot = peer.indexOf('.')
  return dot < 0 ? peer : peer.slice(0, dot)
}

/** A violation's detail for the screen. It is kept as text, in which scripts know a command as `C1.3xzz4x/4`. */
export function withoutRunIds(detail: string): string {
  return detail.replace(/\b(C\d+)\.\S+\/(\d+)/u, '$1’s command $2')
}

/** A role as it is written in sentences. */
export function roleName(role: string): string {
  return role === 'preCandidate' ? 'pre-candidate' : role
}

export function capital(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1)
}

const longest = 24

export function shortened(text: string): string {
  return ellipsize(text, longest, longest - 1)
}

/** Quotes a text that contains spaces or is empty. */
export function quoted(text: string): string {
  return text === '' || /\s/.test(text) ? `“${shortened(text)}”` : shortened(text)
}

/** The part of a sentence after the server's name, and the section of the paper that describes it. */
export interface Phrase {
  readonly text: string
  readonly section: string | null
}

/** The server that a sentence is about, with the facts that the sentence depends on. */
export interface SentenceContext {
  readonly self: ServerId
  /** The leader that it follows, or null. */
  readonly leaderId: ServerId | null
  /** Whether its configuration is joint, so that both halves must agree (§6). */
  readonly isJoint: boolean
  /** See `AppliedRecord`. */
  readonly isTranscript?: boolean
  /** Rules that are switched off require fewer votes. */
  readonly rules: Pick<Rules, 'majorityElects' | 'bothHalvesDecide'>
}

/** The place of an entry: `index 9 in term 3`. */
export function positionText(index: number, term: number, isTranscript = false): string {
  return isTranscript ? `(${index}, t${term})` : `index ${index} in term ${term}`
}

export function phrase(text: string, section: string | null): Phrase {
  return { text, section }
}

/** World time per real time: `1/20×`. */
export function speed(perMille: number): string {
  return perMille >= 1000 ? `${perMille / 1000}×` : `1/${Math.round(1000 / perMille)}×`
}
