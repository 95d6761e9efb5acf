import { printable } from '../../../../core/lib/printable'
import type { Doubt } from '../doubt'
import { integer, isRoutingKey, type Leaf, leavesOf } from './fields'
import { mappedNames, type Mapping } from './mapping'
import { type Field, isAnswer, kindOfName, normalize } from './spellings'
import { isObject, type JsonObject } from '../trace'
import type { ImportedSend } from './imported-event'

const maxListed = { alternatives: 6, fields: 12 } as const

/** As much of a message as a later sentence about it needs. The body itself may be too large to keep. */
export interface Excerpt {
  readonly line: number
  readonly subject: string
  readonly fields: string
}

export function excerptOf({ sent, request, body, reading }: ImportedSend): Excerpt {
  const name = sent.name === '' ? 'a message' : printable(sent.name, 60)
  let subject = request?.name === sent.name ? `the reply to ${name}` : name
  if (reading.seemsReply) subject += ' seems to be a reply, but'
  const fields = listFields(leavesOf(body).map(({ path, value }) => [path, value]))
  return { line: sent.line, subject, fields }
}

/** The text of a doubt about a message, and its fields. */
export function about(
  { line, subject, fields }: Excerpt,
  predicate: string,
): Pick<Doubt, 'text' | 'fields'> {
  return { text: `Line ${line}: ${subject} ${predicate}`, fields }
}

/** The part of a mapping that says what kind of message this is. Null if it has no name to tell it from others. */
export function draftType(
  { sent, body }: ImportedSend,
  mapping: Mapping,
  guess?: string,
): JsonObject | null {
  const texts = leavesOf(body).filter(
    ({ key, value }) => typeof value !== 'object' && /kind|method|rpc|name|tag|action/.test(key),
  )
  if (sent.name === '')
    return mapping.typePath === null && texts.length > 0 ? { type: placeholder(texts) } : null
  const kinds =
    kindOfName(sent.name).family === 'heartbeat'
      ? 'Heartbeat, AppendEntries, one of them with Reply, or ignore'
      : 'RequestVote, AppendEntries, InstallSnapshot, one of them with Reply, or ignore'
  return { types: { [sent.name]: `<${guess ?? kinds}>` } }
}

export const askForName = (draft: JsonObject | null): string =>
  draft === null ? ' Give each message its name in "type".' : ''

/** What a field must be, and what its name usually has in it. */
export function expectationOf(field: Field): { readonly type: string; readonly hint: RegExp } {
  if (isAnswer(field))
    return { type: 'true or false', hint: /ok|succ|grant|vote|accept|stat|result|err|code|answer/ }
  if (field === 'preVote') return { type: 'true or false', hint: /pre|dry|probe|trial/ }
  if (field === 'entries') return { type: 'a list or a count', hint: /entr|item|batch|suffix/ }
  const type = 'a whole number below 2⁵³'
  if (field === 'leaderCommit') return { type, hint: /comm?it|decided|stable/ }
  if (/term$/i.test(field)) return { type, hint: /term|epoch|ballot|view/ }
  return { type, hint: /^(?!.*commit).*(index|idx|len|pos|slot|offset|after)/ }
}

/** The leaves that could hold a field: those whose names hint at it, or else all of the right type. */
export function candidatesFor(field: Field, leaves: readonly Leaf[]): readonly Leaf[] {
  const { hint } = expectationOf(field)
  const typed = leavesOfType(field, leaves)
  const hinted = typed.filter(({ path }) => hint.test(normalize(path)))
  if (hinted.length > 0) return hinted
  if (isAnswer(field)) return typed
  const otherField = namesOfOtherFields(field)
  return typed.filter(({ path }) => !otherField.test(normalize(path)))
}

function leavesOfType(field: Field, leaves: readonly Leaf[]): readonly Leaf[] {
  if (isAnswer(field) || field === 'preVote') {
    const flags = leaves.filter(({ value }) => typeof value === 'boolean')
    if (flags.length > 0) return flags
    return leaves.filter(({ value }) => typeof value !== 'object' || value === null)
  }
  // Go writes an empty list as null.
  const lists = leaves.filter(({ value }) => value === null || Array.isArray(value))
  if (field === 'entries' && lists.length > 0) return lists
  return leaves.flatMap(numbersIn)
}

/** A number with one of these words in its name is some other field. */
function namesOfOtherFields(field: Field): RegExp {
  if (field === 'leaderCommit') return /prev|term/
  return /term$/i.test(field) ? /index|idx|commit/ : /term|commit/
}

/** A position may be a pair, such as [index, term]. */
function numbersIn(leaf: Leaf): readonly Leaf[] {
  const { path, value } = leaf
  if (!Array.isArray(value)) return value === null || integer(value) !== null ? [leaf] : []
  const isPair = value.length === 2 && value.every((each) => integer(each) !== null)
  return isPair ? [0, 1].map((at) => ({ ...leaf, path: `${path}.${at}`, value: value[at] })) : []
}

/** The part of a mapping for a field that one of `candidates` holds. `values` are those that the first one has had. */
export function draftField(
  field: Field,
  candidates: readonly Leaf[],
  values: readonly unknown[],
): JsonObject {
  const name = placeholder(candidates)
  if (!isAnswer(field) && field !== 'preVote') return { [field]: name }
  if (typeof candidates[0]?.value === 'boolean') {
    if (!candidates.some(({ key }) => isRefusalName(key))) return { [field]: name }
    return { [field]: { field: name, yes: '<true or false, whichever means yes, without quotes>' } }
  }
  const seen = printable(values.slice(0, maxListed.alternatives).map(String).join(' or '), 200)
  const isText = values.length > 0 && values.every((value) => typeof value === 'string')
  const yes = isText ? seen : `the value that means yes, such as ${seen || 1}, without quotes`
  return { [field]: { field: name, yes: `<${yes}>` } }
}

export const isRefusalName = (name: unknown): boolean =>
  /reject|refus|den(y|ied)|declin|fail|err|conflict|mismatch|nack|not/i.test(String(name))

/** Why the entries of a message can't be read, and the part of a mapping for that. */
export function explainEntries(
  field: 'entryTerm' | 'entryIndex',
  event: ImportedSend,
  entry: unknown,
): { readonly text: string; readonly draft: JsonObject } {
  const subject = `Line ${event.line}: ${printable(event.sent.name, 60) || 'a message'}`
  if (field === 'entryIndex')
    return {
      text: `${subject} has an entry whose own index is prevLogIndex, or is not a whole number. If that is the previous entry, leave it out of the trace. If the field means something else, use the mapping.`,
      draft: { entryIndex: null },
    }
  const parts = typeof entry === 'object' && entry !== null ? Object.entries(entry) : []
  return {
    text: `${subject} has an entry whose term can't be found (entryTerm). The first entry's fields: ${listFields(parts)}.`,
    draft: { entryTerm: entryTermPlaceholder(entry) },
  }
}

function entryTermPlaceholder(entry: unknown): string {
  if (Array.isArray(entry)) return '<position of the term, from 0>'
  if (!isObject(entry)) return '<. if the list has only the terms>'
  const leaves = leavesOf(entry).filter(({ key }) => key !== 'index')
  return placeholder(candidatesFor('entryTerm', leaves))
}

/** Adds the parts that a mapping lacks. Returns null if it has them all, so that a completed draft is not printed again. */
export function mergeDrafts(mapping: JsonObject, parts: readonly JsonObject[]): JsonObject | null {
  let merged = mapping
  for (const { types, ...fields } of parts) {
    const known = isObject(merged.types) ? merged.types : {}
    if (isObject(types) && Object.keys(types).some((name) => !Object.hasOwn(known, name)))
      merged = { ...merged, types: { ...known, ...types } }
    for (const [key, value] of Object.entries(fields)) {
      const mapped = merged[key]
      const lacksYes =
        typeof mapped === 'string' && isObject(value) && value.field === `<${mapped}>`
      if (lacksYes) merged = { ...merged, [key]: { ...value, field: mapped } }
      else if (mapped === undefined || hasSeveralNames(value)) merged = { ...merged, [key]: value }
    }
  }
  return merged === mapping ? null : merged
}

/** Such a part has the mapping's own names too, and so replaces them. */
const hasSeveralNames = (part: unknown): boolean =>
  Array.isArray(isObject(part) ? (part.field ?? part.firstOf) : part)

/** The part of a mapping that puts guesses before the names that a field has already. */
export function draftNames(
  field: Field,
  guesses: readonly string[],
  mapping: Mapping,
  needsRank = false,
): JsonObject {
  const { yes, isRanked } = mapping.fields.get(field) ?? {}
  const names = [...new Set([...guesses, ...mappedNames(field, mapping)])]
  if (needsRank || isRanked)
    return { [field]: { firstOf: names, ...(yes !== undefined && { yes }) } }
  if (yes !== undefined) return { [field]: { field: names, yes } }
  return { [field]: names.length === 1 ? names[0] : names }
}

/** The leaves that may hold one of Raft's fields. A `t` is the time at the top of a body, but may be a term further inside. */
export const contentOf = (body: JsonObject): readonly Leaf[] =>
  leavesOf(body).filter(({ key, path }) => !isRoutingKey(key) || (key === 't' && path !== key))

export function placeholder(candidates: readonly Pick<Leaf, 'path'>[]): string {
  const paths = candidates.slice(0, maxListed.alternatives).map(({ path }) => path)
  return `<${printable(paths.join(' or '), 200) || 'field'}>`
}

function listFields(fields: readonly (readonly [string, unknown])[]): string {
  function brief(value: unknown): string {
    if (Array.isArray(value)) return '[…]'
    return isObject(value) ? '{…}' : printable(JSON.stringify(value), 24)
  }
  const shown = fields
    .slice(0, maxListed.fields)
    .map(([key, value]) => `${printable(key, 40)}=${brief(value)}`)
  return shown.join(', ') || 'none in "body", where they belong'
}
