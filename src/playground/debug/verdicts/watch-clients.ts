import { newWindow, operationsOf } from '../../../linearizability/client-windows'
import type { HistoryOperation } from '../../../linearizability/history'
import type { AnswerCheck } from '../../../linearizability/wrong-answers'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { reasonOf } from '../../../core/lib/reason-of'
import { versionOf, type Branch, type Debugger } from '../debugger'
import { firstEventOf } from '../../../runtime/recording/shared-run'
import {
  addStep,
  nothingWrong,
  resultOf,
  unchecked,
  windowsUntil,
  type HistoryWindow,
  type HistoryWindows,
} from './history-windows'
import { readWorld } from './recent-history'

/** Whether the answers to clients in the branch that is shown are linearizable. */
export interface ClientVerdict extends AnswerCheck {
  /** current: it covers all answers. recent: all but those of the last moment. behind: it says little yet. */
  readonly progress: 'current' | 'recent' | 'behind'
  /** Whether the history was cut into several windows. A window can miss a wrong answer near its start. */
  readonly isCut: boolean
}

interface WatchPorts {
  readonly cluster: Pick<Debugger, 'state' | 'watch' | 'events'>
  readonly check: (operations: readonly HistoryOperation[]) => Promise<AnswerCheck>
  readonly onVerdict: (verdict: ClientVerdict) => void
  /** The number of operations after which a new window begins. */
  readonly windowSize?: number
}

interface Watcher extends WatchPorts {
  /** By the branch's version. */
  readonly byBranch: Map<string, HistoryWindows>
  /** The version that was last read and checked to its end, unless the watcher has fallen behind since. */
  caughtUp: string | null
  isReading: boolean
  isChecking: boolean
}

/** The number of events read at a time. The debugger has that many recent ones ready. */
const readSlice = 1000
/** Reading waits while so many windows wait for their check, which bounds the memory. */
const maxUnchecked = 16
/** In milliseconds: the rest between slices of a live branch, and the time after which a check counts as slow. */
const restMs = 50
const slowMs = 1000

/**
 * Judges the clients' answers in whichever branch is shown: live, simulated, forked or opened. It collects the
 * operations from the events that the page folds anyway, and leaves the search to `check`. Returns a function
 * that stops it.
 */
export function watchClients(ports: WatchPorts): () => void {
  const watcher: Watcher = {
    ...ports,
    byBranch: new Map(),
    caughtUp: null,
    isReading: false,
    isChecking: false,
  }
  return ports.cluster.watch(({ branches, shown }) => {
    const branch = branches.find(({ id }) => id === shown)
    for (const known of watcher.byBranch.keys())
      if (!branches.some((each) => versionOf(each) === known)) watcher.byBranch.delete(known)
    if (branch === undefined || versionOf(branch) !== watcher.caughtUp) publish(watcher)
    if (!watcher.isReading) void readAll(watcher)
  })
}

function shownOf({ cluster, byBranch }: Watcher): { branch: Branch; all: HistoryWindows } | null {
  const { branches, shown } = cluster.state()
  const branch = branches.find(({ id }) => id === shown)
  if (branch === undefined) return null
  const left = branches.find(({ id }) => id === branch.parent?.branch)
  const parent = left && byBranch.get(versionOf(left))
  const all =
    byBranch.get(versionOf(branch)) ??
    (parent
      ? windowsUntil(parent, branch.base)
      : { cursor: firstEventOf(branch.header), windows: [] })
  byBranch.set(versionOf(branch), all)
  return { branch, all }
}

function publish(watcher: Watcher): void {
  const shown = shownOf(watcher)
  if (shown === null)
    return watcher.onVerdict({ ...nothingWrong, progress: 'behind', isCut: false })
  const { branch, all } = shown
  const isCurrent = all.cursor >= branch.length && !all.windows.some(({ isDirty }) => isDirty)
  if (isCurrent) watcher.caughtUp = versionOf(branch)
  else if (watcher.caughtUp !== versionOf(branch) || branch.length - all.cursor > readSlice)
    watcher.caughtUp = null
  const progress = isCurrent ? 'current' : watcher.caughtUp === null ? 'behind' : 'recent'
  watcher.onVerdict({ ...resultOf(all), progress, isCut: all.windows.length > 1 })
}

async function readAll(watcher: Watcher): Promise<void> {
  watcher.isReading = true
  for (let shown = shownOf(watcher); shown !== null; shown = shownOf(watcher)) {
    const { branch, all } = shown
    if (!watcher.isChecking) void checkAll(watcher)
    if (all.cursor >= branch.length) break
    if (all.windows.at(-maxUnchecked)?.isDirty === true) await afterMs(restMs)
    else await read(watcher, branch, all).catch(() => skipUnreadable(branch, all))
    publish(watcher)
    // Older events have to be folded again, which must leave time for drawing.
    if (all.cursor < branch.length)
      await afterMs(watcher.cluster.state().moment === null ? restMs : 0)
  }
  watcher.isReading = false
}

async function read(watcher: Watcher, branch: Branch, all: HistoryWindows): Promise<void> {
  const { cluster, windowSize = 1000 } = watcher
  if (all.windows.at(-1)?.until !== null)
    all.windows.push(
      unchecked(newWindow(await readWorld(cluster, branch, all.cursor), all.earlier)),
    )
  const steps = await cluster.events(all.cursor + 1, all.cursor + readSlice, branch.id)
  if (steps[0]?.event !== all.cursor + 1) throw new Error('the events are not stored')
  for (const step of steps) if (step.event === all.cursor + 1) addStep(all, step, windowSize)
}

/** Goes on at the end of the branch, and remembers that the events before were not judged. */
function skipUnreadable({ length }: Branch, all: HistoryWindows): void {
  for (const part of all.windows) part.until ??= all.cursor
  const unknown = `Not known: the events after ${all.cursor} were no longer stored when they were to be checked.`
  const result = { wrong: [], unknown }
  all.windows.push({ from: all.cursor, until: length, content: null, isDirty: false, result })
  // The events may have had later writes.
  all.earlier = undefined
  all.cursor = length
}

async function checkAll(watcher: Watcher): Promise<void> {
  watcher.isChecking = true
  for (let shown = shownOf(watcher); shown !== null; shown = shownOf(watcher)) {
    const { branch, all } = shown
    for (const part of all.windows) if (part.until !== null && !part.isDirty) part.content = null
    const dirty = all.windows.filter(({ isDirty }) => isDirty)
    if (dirty.length === 0) break
    const isRead = all.cursor >= branch.length
    const checked = Promise.all(dirty.map((part) => checkWindow(watcher, part)))
    if ((await Promise.race([checked, afterMs(slowMs)])) === null) {
      watcher.caughtUp = null
      publish(watcher)
      await checked
    }
    if (isRead) watcher.caughtUp = versionOf(branch)
    publish(watcher)
    // An open window is checked again and again, so a large one less often.
    await afterMs(Math.min(slowMs / 2, dirty[0]?.content?.size ?? 0))
  }
  watcher.isChecking = false
}

async function checkWindow({ check }: Watcher, part: HistoryWindow): Promise<void> {
  const { content } = part
  if (content === null) return
  try {
    part.result = await check(operationsOf(content))
  } catch (error) {
    part.result = { ...part.result, unknown: `Not known: ${reasonOf(error)}` }
  }
  part.isDirty = part.content?.history !== content.history
}
