import {
  extendWindows,
  windowUntil,
  type ClientWindow,
  type LastWrites,
} from '../../../linearizability/client-windows'
import type { AnswerCheck } from '../../../linearizability/wrong-answers'
import type { RecordedStep } from '../../../core/world/recorded-step'

/** The windows of one branch's client history, with what their checks have found. */
export interface HistoryWindows {
  /** The last event that was added. */
  cursor: number
  /** Oldest first. Only the last two can be open. */
  readonly windows: HistoryWindow[]
  /** For the window that has to begin at the cursor, if none is open. */
  earlier?: LastWrites | undefined
}

export interface HistoryWindow {
  /** The event after which it begins. */
  readonly from: number
  /** Its last event; null while it is open. */
  until: number | null
  readonly earlier?: LastWrites
  /** Null once it is closed and checked. */
  content: ClientWindow | null
  /** Whether it has answers that `result` doesn't cover. */
  isDirty: boolean
  result: AnswerCheck
}

export const nothingWrong: AnswerCheck = { wrong: [], unknown: null }

export function unchecked(content: ClientWindow): HistoryWindow {
  const { from, until, earlier, size } = content
  return { from, until, earlier, content, isDirty: size > 0, result: nothingWrong }
}

/** Adds the next event. A new window begins when the last one has reached `maxSize`. */
export function addStep(all: HistoryWindows, step: RecordedStep, maxSize: number): void {
  all.cursor = step.event
  const open = all.windows.slice(-2).filter(({ until }) => until === null)
  const before = open.flatMap(({ content }) => content ?? [])
  for (const [i, content] of extendWindows(before, step, maxSize).entries()) {
    const part = open[i]
    if (part === undefined) all.windows.push(unchecked(content))
    else {
      part.isDirty ||= content.history !== part.content?.history && hasAnswer(content)
      part.content = content
      part.until = content.until
    }
  }
}

/** Whether the latest record of a window has ended an operation. Serial number 0 only opens a session. */
function hasAnswer({ history }: ClientWindow): boolean {
  return history.last?.events.some((each) => each.type === 'ended' && each.serial > 0) === true
}

/**
 * What a fork can take over from its parent. If no window of the result is open, the caller begins one at the
 * cursor.
 */
export function windowsUntil(parent: HistoryWindows, event: number): HistoryWindows {
  const cursor = Math.min(parent.cursor, event)
  const windows = parent.windows.filter(({ until }) => until !== null && until <= cursor)
  const cut = parent.windows[windows.length]
  if (cut?.content == null) return { cursor: cut?.from ?? cursor, windows, earlier: cut?.earlier }
  return { cursor, windows: [...windows, unchecked(windowUntil(cut.content, cursor))] }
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
