import type { ExplainedHistory } from '../../../linearizability/explain-history'
import { passIfCompacted } from '../traces/report'
import { headlineOfRule } from '../traces/rule-table'
import type { Verdict } from '../traces/verdict'
import { shortOperation } from '../../../core/explain/words'
import type { Operation } from '../../../core/kv/operation'
import { parseJson } from '../../../core/lib/json'
import { isObject, type JsonObject } from '../traces/trace'
import { printable } from '../../../core/lib/printable'
import { resultOf } from './trace-result'
import type { TraceMessage, TraceStep } from './trace-run'

/** A step in one sentence, in the author's names. */
export function describeStep({ type, node, message, note }: TraceStep): string {
  if (type === 'move') return note
  if (type === 'console') return `${clip(node ?? '', 40)} prints: ${note}`
  if (message === null) return `${clip(node ?? '', 40)} ${note}`.trim()
  const [from, to, name] = [message.from, message.to, message.name].map((text) => clip(text, 40))
  const { content } = message
  const term = 'term' in content && content.term !== null ? `, term ${content.term}` : ''
  const details = content.type === 'other' ? '' : `: ${labelOf(message)}${term}`
  return type === 'send'
    ? `${from} sends ${name} to ${to}${details}`
    : `${to} gets ${name} from ${from}${details}`
}

/** What a message says, in about two words. */
export function labelOf({ content, name }: TraceMessage): string {
  switch (content.type) {
    case 'RequestVote':
      return 'vote for me'
    case 'RequestVoteResponse':
      return content.voteGranted ? 'vote granted' : 'vote refused'
    case 'AppendEntries': {
      const { prevLogIndex, entryCount } = content
      if (entryCount === 0 || prevLogIndex === null) return 'heartbeat'
      return entryCount === 1
        ? `entry ${prevLogIndex + 1}`
        : `entries ${prevLogIndex + 1}–${prevLogIndex + entryCount}`
    }
    case 'AppendEntriesResponse':
      return content.success ? 'accepted' : 'refused'
    case 'InstallSnapshot':
      return `snapshot to ${content.lastIncludedIndex}`
    case 'InstallSnapshotResponse':
      return 'reply'
    case 'other':
      return clip(name, 18)
  }
}

/** A trace's text with at most this many letters, and with control characters made visible. */
export function clip(text: string, length: number): string {
  return printable(text, text.length <= length ? length : length - 1)
}

/** Names of at most `length` letters that still differ. Long ones lose what they all begin and end with. */
export function shortNames(names: readonly string[], length: number): readonly string[] {
  if (names.every((name) => name.length <= length)) return names
  const words = names.map((name): string[] => name.match(/\p{L}+|\d+|./gsu) ?? [])
  const isShared = (at: number) =>
    words.every((each) => each.length > 1 && each.at(at) === words[0]?.at(at))
  while (isShared(0)) for (const each of words) each.shift()
  while (isShared(-1)) for (const each of words) each.pop()
  const rests = words.map((each) => each.join(''))
  const candidates = [
    rests.map((rest) => clip(rest, length)),
    rests.map((rest) => `…${rest.slice(1 - length)}`),
  ]
  return (
    candidates.find((each) => new Set(each).size === names.length) ??
    names.map((_, i) => `#${i + 1}`)
  )
}

/**
 * A command's JSON for a narrow cell: a string without its quotes, Maelstrom's read and write as the sandbox writes them,
 * and another object by its `type` if it has one.
 */
export function commandText(json: string): string {
  const operation = operationOf(parseJson(json))
  if (operation !== null) return shortOperation(operation)
  return /^"(.*)"$/su.exec(json)?.[1] ?? /"type":"(\w+)"/iu.exec(json)?.[1] ?? json
}

function operationOf(command: unknown): Operation | null {
  if (!isObject(command)) return null
  // Some Rafts keep the client's whole message in their log.
  const fields = isObject(command.body) ? command.body : command
  const key = isWorkshopCommand(fields) ? 'x' : exactText(fields.key)
  const value = exactText(fields.value)
  if (key === undefined) return null
  if (fields.type === 'read') return { type: 'get', key }
  return fields.type === 'write' && value !== undefined ? { type: 'put', key, value } : null
}

/** The workshop's commands have no key. Its clients and its verdicts call their one register x. */
function isWorkshopCommand(fields: JsonObject): boolean {
  const names = Object.keys(fields).filter((name) => name !== 'value')
  return names.toSorted().join() === 'client,id,type'
}

/** Undefined for an object, and for a number that parsing may have rounded. */
function exactText(value: unknown): string | undefined {
  return typeof value === 'string' || Number.isSafeInteger(value) ? String(value) : undefined
}

/** One headline for the judge's result and the clients' history. It is calm only if both are. */
export function headlineOf(
  { result, finding, lostEntry }: Pick<Verdict, 'result' | 'finding' | 'lostEntry'>,
  history: ExplainedHistory['verdict'] | 'checking',
): { readonly state: 'bad' | 'unknown' | 'calm'; readonly text: string } {
  if (finding !== null) return { state: 'bad', text: headlineOfRule(finding.rule) }
  if (history === 'checking' && result === 'nothing forbidden')
    return { state: 'unknown', text: 'Checking the answers…' }
  const headline = headlines[resultOf(result, history === 'checking' ? 'empty' : history)]
  if (headline.state !== 'calm' || lostEntry === null) return headline
  return { state: 'unknown', text: passIfCompacted(lostEntry.node) }
}

const headlines = {
  forbidden: { state: 'bad', text: 'Forbidden' },
  'not linearizable': { state: 'bad', text: 'Not linearizable' },
  'cannot be judged': { state: 'unknown', text: 'Cannot be judged' },
  'nothing forbidden': { state: 'calm', text: 'Nothing forbidden' },
} as const
