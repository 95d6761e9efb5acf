import { definitionOf, withTexts, type Operation } from '../kv/operation'
import { ellipsize, escapeControls } from '../lib/printable'
import type { Peer } from '../server/messages'

/* Short texts that sentences, labels and panels share. Long keys and values are only shortened here. */

/** Fits into a column of the log grid: `x=5`. */
export function shortOperation(operation: Operation): string {
  return definitionOf(operation).abbreviate(withQuotedTexts(operation, shortened))
}

/** An operation for a formula such as `x=“a b”`. Its texts are shortened, and quoted where they need that. */
export function withQuotedTexts(
  operation: Operation,
  shorten: (text: string) => string,
): Operation {
  const quote = (text: string) => quoteIfNeeded(shorten(text))
  if (operation.type !== 'append') return withTexts(operation, quote)
  // An append's value has quotes of its own, which tell it from an increment.
  return withTexts(operation, quote, (value) => withVisibleSpaces(shorten(value)))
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

export function capital(text: string): string {
  return text.slice(0, 1).toUpperCase() + text.slice(1)
}

/** A user's text for a sentence. Control characters are spelled out, because some would reverse the words after them. */
export function shortened(text: string, maxLength = 24): string {
  const start = escapeControls(text.slice(0, maxLength + 1), '\t\n\r')
  return ellipsize(start, maxLength, maxLength - 1)
}

/** Shortens a text, and quotes it if what is left needs that. */
export function quoted(text: string): string {
  return quoteIfNeeded(shortened(text))
}

/** Quotes a text that contains spaces or is empty, so that a reader sees where it ends. */
export function quoteIfNeeded(text: string): string {
  return needsQuotes(text) ? `“${withVisibleSpaces(text)}”` : text
}

/** The same for a text that stands inside another quotation. */
export function innerQuoteIfNeeded(text: string): string {
  return needsQuotes(text) ? `‘${withVisibleSpaces(text)}’` : text
}

/** A page draws several spaces as one, so two texts that differ would look the same. */
function withVisibleSpaces(text: string): string {
  return text.replaceAll(/ {2,}/gu, (spaces) => '␣'.repeat(spaces.length))
}

function needsQuotes(text: string): boolean {
  return text === '' || /\s/.test(text)
}

/** World time per real time: `1/20×`. */
export function speed(perMille: number): string {
  return perMille >= 1000 ? `${perMille / 1000}×` : `1/${Math.round(1000 / perMille)}×`
}
