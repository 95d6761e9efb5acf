import { createStore, type StoreApi } from 'zustand/vanilla'

import type { Request } from '../../core/world/request'
import type { RequestResult } from '../../runtime/cluster/cluster'
import { isAtPause, type Debugger } from '../debug/debugger'
import { loadPut } from '../story/facts/load-put'

export interface LoadCounts {
  readonly asked: number
  readonly done: number
  /** The number of writes without an answer in time. They may have been executed. */
  readonly unknown: number
  readonly refused: number
}

interface LoadState {
  /** Puts a second, or 0. */
  readonly rate: number
  readonly counts: LoadCounts
}

/**
 * Many puts, so that there is something that could be lost. Load belongs to the run in which it was started. It goes
 * on there while its panel is closed or the past is shown, and ends when another run becomes the live one. Starting
 * it in the past begins a branch, as any other action does.
 */
export interface Load {
  readonly store: StoreApi<LoadState>
  /** Sends puts at a steady rate while time runs. 0 turns it off. `onLeft` is called if another run ends it. */
  setRate(perSecond: number, onLeft?: () => void): Promise<void>
  /** Sends a number of puts as fast as they are answered. */
  burst(puts: number): Promise<void>
}

const loads = new WeakMap<Debugger, Load>()

export function loadOf(cluster: Debugger): Load {
  const load = loads.get(cluster) ?? createLoad(cluster)
  loads.set(cluster, load)
  return load
}

const idle: LoadState = { rate: 0, counts: { asked: 0, done: 0, unknown: 0, refused: 0 } }
/** The most writes that wait for an answer at the same time. */
const maxWaiting = 32

interface Sender {
  readonly cluster: Debugger
  readonly store: StoreApi<LoadState>
  /** The load of the live run. Late answers to that of an earlier run are not counted. */
  batch: { waiting: number; left: number }
  sent: number
  isRunning: boolean
  onLeft?: (() => void) | undefined
  timer?: ReturnType<typeof setInterval>
}

function createLoad(cluster: Debugger): Load {
  const store = createStore<LoadState>(() => idle)
  const sender: Sender = { cluster, store, batch: newBatch(), sent: 0, isRunning: false }
  followLiveRun(sender)
  return {
    store,
    async setRate(rate, onLeft) {
      if (rate > 0 && isInPast(cluster)) await cluster.fork()
      clearInterval(sender.timer)
      sender.onLeft = onLeft
      store.setState({ rate })
      if (rate === 0) return
      sender.timer = setInterval(() => {
        if (sender.isRunning && hasRoom(sender)) put(sender)
      }, 1000 / rate)
    },
    async burst(puts) {
      if (isInPast(cluster)) await cluster.fork()
      if (sender.batch.waiting === 0) store.setState({ counts: idle.counts })
      sender.batch.left += puts
      pump(sender)
    },
  }
}

function followLiveRun(sender: Sender): void {
  const { cluster, store } = sender
  let branch = cluster.state().live
  cluster.subscribe((event) => {
    if ('world' in event) sender.isRunning = event.world.perMille > 0
    // The rest of a burst has waited at a breakpoint.
    if (event.type === 'records' && sender.isRunning) pump(sender)
  })
  cluster.watch(({ live, branches }) => {
    if (live === branch) return
    const isRewound = branches.find(({ id }) => id === live)?.formerIds?.includes(branch) === true
    branch = live
    if (isRewound) return
    clearInterval(sender.timer)
    if (store.getState().rate > 0) sender.onLeft?.()
    sender.batch = newBatch()
    store.setState(idle)
  })
}

function newBatch(): Sender['batch'] {
  return { waiting: 0, left: 0 }
}

function isInPast(cluster: Debugger): boolean {
  return cluster.state().moment !== null && !isAtPause(cluster.state())
}

/** Nothing is sent while a breakpoint pauses time, because the servers are then ahead of what the user sees. */
function hasRoom({ cluster, batch, isRunning }: Sender): boolean {
  const { stop, pausedAt } = cluster.state()
  return batch.waiting < maxWaiting && pausedAt === null && (stop === null || !isRunning)
}

function pump(sender: Sender): void {
  while (sender.batch.left > 0 && hasRoom(sender)) {
    sender.batch.left--
    put(sender)
  }
}

function put(sender: Sender): void {
  const { cluster, store, batch } = sender
  const count = (what: keyof LoadCounts) =>
    store.setState(({ counts }) => ({ counts: { ...counts, [what]: counts[what] + 1 } }))
  const settle = (what: keyof LoadCounts) => {
    if (sender.batch !== batch) return
    batch.waiting--
    count(what)
    pump(sender)
  }
  batch.waiting++
  count('asked')
  cluster.requestLive(putOf(sender.sent++)).then(
    (result) => settle(countOf(result)),
    () => settle('refused'),
  )
}

function putOf(n: number): Request {
  return { ...loadPut(n), server: null, mode: null, as: null }
}

function countOf({ type }: RequestResult): keyof LoadCounts {
  return type === 'done' || type === 'unknown' ? type : 'refused'
}
