import { withQuotedTexts } from '../core/explain/words'
import { describeOperation } from '../core/kv/spelling'
import { endOf, valueAfter } from './contradiction'
import { type HistoryOperation, initialClient } from './history'
import { describeKeys, describeSeen, shorten, showText } from './linearizability-words'
import { hasFailed, writtenValue, type ValueOrigin } from './value-origin'

/** A sentence quotes up to this many of the answers that the wrong one contradicts. */
const maxQuotedAnswers = 3

/** One sentence: the wrong answer, the answers that it contradicts, and where its value came from. */
export function describeContradiction(
  wrong: HistoryOperation,
  others: readonly HistoryOperation[],
  origin: ValueOrigin | null,
  hasOtherKeys: boolean,
): string {
  const answer = describeAnswer(wrong)
  if (origin === null) return `${answer}${describeOthers(wrong, others)}.`
  const hasSource = origin.type === 'overwritten' || origin.type === 'maybeFailed'
  const link = hasSource ? `${describeOthers(wrong, others)};` : ', but'
  const scope = hasOtherKeys && !hasSource ? ' for this key' : ''
  return `${answer}${link}${scope} ${describeOrigin(origin, wrong)}.`
}

function describeOthers(wrong: HistoryOperation, others: readonly HistoryOperation[]): string {
  const [first] = others
  if (first === undefined) return ', which no order of the writes explains'
  if (others.length === 1 && endOf(first) < wrong.invokedAt)
    return ` after ${describeAnswer(first, true)}`
  if (others.length > maxQuotedAnswers)
    return `, which contradicts ${others.length} other answers taken together`
  return `, although ${others.map((each) => describeAnswer(each)).join(' and ')}`
}

function describeOrigin(origin: ValueOrigin, wrong: HistoryOperation): string {
  const value = origin.value === null ? 'nil' : show(origin.value)
  if (origin.type === 'neverWritten') {
    const writer = writtenValue(wrong) === origin.value ? ' by another call' : ''
    const scope = origin.lacksRefusals ? ' in this file, which leaves out refused calls' : ''
    return `${value} was never written${writer}${scope}`
  }
  if (origin.type === 'overwritten') {
    const { held, replaced, isDirect } = origin
    const when = `overwritten ${isDirect ? 'at' : 'no later than'} ${placeOf(replaced)}`
    if (held === null) return `the first value was ${when}`
    return `${value} was ${held.operation.type === 'get' ? 'read' : 'written'} at ${placeOf(held)} and ${when}`
  }
  const { write } = origin
  const place = placeOf(write)
  if (origin.type === 'writtenLater')
    return write.response === null || hasFailed(write)
      ? `a write of ${value} was tried only later (${place})`
      : `${value} was written only later (${place})`
  const isSwap = write.operation.type === 'cas'
  if (origin.type === 'maybeFailed')
    return `${value} may come from a ${isSwap ? 'swap' : 'write'} that was reported as failed (${place})`
  if (origin.type === 'onlyFailed')
    return origin.count === 1
      ? `the only write of ${value} until then${isSwap ? ', a swap,' : ''} was reported as failed (${place})`
      : `the ${origin.count} writes of ${value} until then were reported as failed (${isSwap ? 'a swap' : 'one'} at ${place})`
  const [written, seen] = value.startsWith('"') ? ['a number', 'text'] : ['text', 'a number']
  return `the value was ${write.response === null ? 'sent' : 'written'} as ${written} (${place}) and ${wrong.operation.type === 'get' ? 'read' : 'found'} as ${seen}`
}

function placeOf({ response, failure, callLine, client }: HistoryOperation): string {
  const call = callLine === undefined ? `a call of ${clientName(client)}` : `line ${callLine}`
  return (response ?? failure)?.place ?? call
}

const show = (text: string | null): string => (text === null ? 'absent' : showText(text))

function describeAnswer(each: HistoryOperation, isPremise = false): string {
  const place = each.response?.place
  return describeFact(each, isPremise) + (place === undefined ? '' : ` (${place})`)
}

/** A premise is an earlier answer that the wrong one contradicts. For it, the value that it left behind is enough. */
function describeFact(each: HistoryOperation, isPremise: boolean): string {
  const { operation, response } = each
  const client = clientName(each.client)
  const key = describeKeys([operation.key])
  const value = valueAfter(each)
  const seen = response === null ? '?' : describeSeen(response.seen, 'nothing')
  if (operation.type === 'cas' && response !== null) {
    const swap = `${key} from ${show(operation.expected)} to ${show(operation.value)}`
    if (value !== undefined) return `${client} swapped ${swap}`
    const outcome = response.seen.type === 'outcome' ? response.seen.outcome : null
    const found =
      outcome?.type === 'mismatch' ? `, and was told that it is ${show(outcome.actual)}` : ''
    return `${client} failed to swap ${swap}${found}`
  }
  if (value !== undefined) {
    const equals = key.includes(' ') ? ' = ' : '='
    const fact = value === null ? `${key} is absent` : `${key}${equals}${show(value)}`
    if (each.client === initialClient) return `the run began with ${fact}`
    if (operation.type === 'get') return `${client} read ${value === null ? 'that ' : ''}${fact}`
    if (isPremise || response?.seen.type === 'kind') return `${client} was told that ${fact}`
  }
  const request = describeOperation({ ...withQuotedTexts(operation, shorten), key })
  return value !== undefined && (operation.type === 'put' || operation.type === 'delete')
    ? `${client} was told that ${request} replaced ${seen}`
    : `${client} got ${seen} for ${request}`
}

/** The page's clients have the name of their run behind a dot. */
export function clientName(client: string): string {
  return shorten(client.replace(/^([A-Z]\d+)\..*/s, '$1'))
}
