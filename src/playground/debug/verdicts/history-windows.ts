import {
  clientHistoryFrom,
  foldClients,
  historyUntil,
  type ClientHistory,
} from '../../../judge/linearizability/client-history'
import type { AnswerCheck } from '../../../judge/linearizability/wrong-answers'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'

/**
 * The client history of one branch, in windows, so that memory and the time of a check stay bounded. Each window
 * begins with the committed values of its first world. The one before it stays open until the operations that
 * were pending there have ended, so each operation lies wholly in one of them.
 */
export interface HistoryWindows {
  /** The last event that was added. */
  cursor: number
  /** Oldest first. Only the last two can be open. */
  readonly windows: HistoryWindow[]
}

export interface HistoryWindow {
  /** The event after which it begins. */
  readonly from: number
  /** Its last event; null while it is open. */
  until: number | null
  /** Null once it is closed and checked. */
  history: ClientHistory | null
  /** The number of operations, with a surcharge for long values. */
  size: number
  /** Whether it has answers that `result` doesn't cover. */
  isDirty: boolean
  result: AnswerCheck
}

export const nothingWrong: AnswerCheck = { wrong: [], unknown: null }

export function newWindow(first: World): HistoryWindow {
  const history = clientHistoryFrom(first)
  return { from: first.count, until: null, history, size: 0, isDirty: false, result: nothingWrong }
}

/** Adds the next event. A new window begins when the last one has reached `maxSize`. */
export function addStep(all: HistoryWindows, step: RecordedStep, maxSize: number): void {
  all.cursor = step.event
  const [previous, last] = [all.windows.at(-2), all.windows.at(-1)]
  if (last === undefined) return
  extend(last, step)
  if (previous?.until === null) extend(previous, step)
  if (step.record.type !== 'clientStep') return
  const { world } = step.applied
  if (previous?.until === null) {
    if (!hasPendingSince(last.history?.first ?? world, world)) previous.until = step.event
  } else if (last.size >= maxSize) all.windows.push(newWindow(world))
}

/** So many characters of a value count as one more operation. */
const charactersPerOperation = 4000

function extend(part: HistoryWindow, step: RecordedStep): void {
  const history = part.history && foldClients(part.history, step)
  if (history === part.history) return
  part.history = history
  for (const event of history?.last?.events ?? []) {
    if (event.type === 'invoked') part.size += 1 + extraCost(event.operation)
    if (event.type !== 'ended' || event.serial === 0) continue
    part.isDirty = true
    if (event.result.type === 'done') part.size += extraCost(event.result.reply)
  }
}

function extraCost(part: { readonly type: string; readonly value?: string | null }): number {
  return (part.value?.length ?? 0) / charactersPerOperation
}

/** Whether a request that was made before the earlier world may still be answered. */
function hasPendingSince(earlier: World, { clients, servers }: World): boolean {
  const isClientWaiting = Object.values(clients).some(
    ({ id, pending }) => (pending[0]?.serial ?? Infinity) < (earlier.clients[id]?.nextSerial ?? 0),
  )
  // Reads by hand have no client that waits for them.
  return (
    isClientWaiting ||
    Object.values(servers).some(({ id, server }) => {
      const nextRead = earlier.servers[id]?.server?.nextRead ?? 0
      return server?.reads.some((read) => read.id < nextRead && !(read.client in clients)) === true
    })
  )
}

/**
 * What a fork can take over from its parent. If no window of the result is open, the caller begins one at the
 * cursor.
 */
export function windowsUntil(parent: HistoryWindows, event: number): HistoryWindows {
  const cursor = Math.min(parent.cursor, event)
  const windows = parent.windows.filter(({ until }) => until !== null && until <= cursor)
  const cut = parent.windows[windows.length]
  if (cut?.history == null) return { cursor: cut?.from ?? cursor, windows }
  const history = historyUntil(cut.history, cursor)
  const last = { ...cut, until: null, history, isDirty: cut.size > 0, result: nothingWrong }
  return { cursor, windows: [...windows, last] }
}

/** The results of all windows. An answer that lies in two is judged by the earlier one, which knows more. */
export function resultOf({ windows }: HistoryWindows): AnswerCheck {
  const wrong = windows.flatMap(({ result }, i) => {
    const checkedUntil = i === 0 ? 0 : (windows[i - 1]?.until ?? Infinity)
    return result.wrong.filter(({ event }) => event > checkedUntil)
  })
  const unknown = windows.find(({ result }) => result.unknown !== null)?.result.unknown ?? null
  return { wrong, unknown }
}
