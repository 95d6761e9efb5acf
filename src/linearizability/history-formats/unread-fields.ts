import { meantField, refuseNearMiss } from '../../core/lib/cannot-judge'
import { brief } from '../../core/lib/near-word'
import type { History, HistoryOperation } from '../history'
import { checkLinearizability } from '../linearizability'
import { timeNames } from './row-order'
import { nameOf, refuse, type Row } from './rows'

/** The fields of a Jepsen operation that decide a verdict, with other names that people give them. */
export const jepsenFields = {
  process: ['client', 'proc', 'pid', 'thread', 'worker'],
  type: [],
  f: ['fn', 'func', 'function', 'op'],
  value: ['v', 'val'],
  key: ['k', 'register', 'reg'],
}

const readFields = new Set([...Object.keys(jepsenFields), 'time', 'index', 'error', 'exception'])
/** These say where or when an operation ran, not what it did. */
const harmless = /^(node|host|server|client|thread|worker|latency|duration|(\w+[-_.])?(id|uuid))$/i
const placeOrTime = /latency|elapsed|duration|time(?!d?[-_]?out)|endpoint/i
const callId =
  /^(op|req|request|msg|trace|span|session|client|node|worker|thread)?[-_.]?(id|uuid)$/i
const result = /^(result|output|out|ret|return|returned|response|reply|read|got|val|v)$/i
const success = /^(result|output|ret|return|success|succeeded|ok|swapped|applied)\??$/i
const maxNames = 20
/** How many unread fields are tried as the key. Each costs a search. */
const maxKeyCandidates = 4

/** Watches the fields of a Jepsen history that are not read, in case they could change its verdict. */
export class UnreadFields {
  private readonly names = new Set<string>()
  private readonly namesInCalls = new Set<string>()
  /** The values of the fields that every call has had so far, by their paths. */
  private columns: Map<string, Map<HistoryOperation, string>> | undefined
  private firstLine = 0

  /** Takes each row of a client, with its operation if it is a call. */
  add(row: Row, call: HistoryOperation | null): void {
    const { names, namesInCalls } = this
    const { fields, line } = row
    const unknown = Object.keys(fields).filter((name) => !readFields.has(name))
    if (unknown.some((name) => !names.has(name) || !('value' in fields)))
      refuseNearMiss(fields, jepsenFields, line)
    for (const name of unknown) if (names.size < maxNames) names.add(name)
    const isOk = nameOf(fields.type) === 'ok'
    if (isOk) checkAnswer(row, unknown)
    if (isOk || call !== null)
      for (const name of unknown)
        if (names.has(name) && !isEmpty(fields[name])) namesInCalls.add(name)
    if (call === null || this.columns?.size === 0) return
    const leaves = new Map(unknown.flatMap((name) => leavesOf(name, fields[name])))
    this.firstLine ||= line
    this.columns ??= new Map(
      [...leaves.keys()]
        .filter(mayBeKey)
        .slice(0, maxKeyCandidates)
        .map((path) => [path, new Map()]),
    )
    for (const [path, column] of this.columns) {
      const value = leaves.get(path)
      if (value === undefined) this.columns.delete(path)
      else column.set(call, value)
    }
  }

  /** Names the fields in `notes`. Throws if the history is illegal only because one of them is not read as the key. */
  end(history: History, notes: string[], timeField: string): void {
    const { names, columns, firstLine } = this
    names.delete(timeField)
    if (names.size > 0)
      notes.push(`Fields that were not read: ${[...names].map(brief).join(', ')}.`)
    if (history.isRegister !== true || columns === undefined || columns.size === 0) return
    if (checkLinearizability(history).type !== 'illegal') return
    for (const [path, column] of columns) {
      const operations = history.operations.map((each) => ({
        ...each,
        operation: { ...each.operation, key: column.get(each) ?? '' },
      }))
      if (checkLinearizability({ ...history, operations }).type === 'linearizable')
        refuse(
          firstLine,
          `The field "${brief(path)}" is not read, and the verdict depends on it. If it is the key, call it "key". If not, remove it.`,
        )
    }
  }

  /** Adds an assumption if a call or a success has an unread field that is about more than where or when it ran. */
  qualify(history: History): History {
    if (![...this.namesInCalls].some(mayExplainAnswer)) return history
    return { ...history, assumes: [...(history.assumes ?? []), 'unread-is-harmless'] }
  }
}

const mayBeKey = (path: string): boolean =>
  !harmless.test(path) && meantField(path, timeNames) === null

/** Whether a field of a call may be about more than where or when it ran. */
export function mayExplainAnswer(name: string): boolean {
  if (placeOrTime.test(name) || callId.test(name)) return false
  // Any other id, such as an account's, may be the key.
  return mayBeKey(name) || /id$/i.test(name)
}

function leavesOf(path: string, value: unknown): (readonly [path: string, value: string])[] {
  const name = typeof value === 'bigint' ? String(value) : nameOf(value)
  if (name !== null) return [[path, name]]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, each]) => leavesOf(`${path}.${key}`, each))
}

export const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || value === ''

/** `:ok` means that an operation took effect, and its `:value` is what it read. No other field may say otherwise. */
function checkAnswer({ fields, line }: Row, unknown: readonly string[]): void {
  const { f, value, error } = fields
  if (nameOf(f) === 'read' || nameOf(f) === 'get') {
    const readValue: unknown = Array.isArray(value) ? value[1] : value
    if (!isEmpty(readValue)) return
    const name = unknown.find((each) => result.test(each) && !isEmpty(fields[each]))
    if (name !== undefined)
      refuse(
        line,
        `This read has no value, but has "${name}", which is not read. Put its result into "value".`,
      )
    return
  }
  const name = error
    ? 'error'
    : unknown.find((each) => success.test(each) && fields[each] === false)
  if (name !== undefined)
    refuse(
      line,
      `This operation is ok, but its "${name}" says otherwise. Give it the type fail if it had no effect, or info if that is not known.`,
    )
}
