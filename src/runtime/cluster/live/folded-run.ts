import type { ServerId } from '../../../core/raft/index'
import { newWorld } from '../../../core/world/new-world'
import type { RunHeader } from '../../../core/world/record'
import type { ServerSlot, World } from '../../../core/world/world'
import type { ClusterEvent } from '../cluster'
import { inboxOf, isToStart, ordinaryStart, type HostStart } from '../host-start'
import type { ClusterStorage, ClusterStorageOptions } from '../reload/cluster-storage'
import type { Subscribers } from '../subscribers'
import { createTaskQueue, type TaskQueue } from '../task-queue'
import { createFoldWaits, type FoldWaits } from './fold-waits'
import { LiveRun } from './live-run'
import { windowClosed, type Threads } from './live-threads'
import { foldForPage } from './page-fold'
import { watchSlowStarts } from './slow-start'

/** One run of a live cluster, together with the page's fold of it. */
export interface FoldedRun {
  readonly run: LiveRun
  readonly waits: FoldWaits
  /** The requests to this run that wait for each other. */
  readonly queue: TaskQueue
  /** The page's world, which is a little behind the run. */
  world(): World
  /** Starts the run's servers. */
  open(): void
  /** The image's state for the first start of a server; afterwards it starts from its disk. */
  firstStart(server: ServerId): HostStart
  /** Ends the run. With `isLeaving`, its threads are kept for the next one. */
  close(why: string, isLeaving: boolean): void
}

export interface FoldedRunPorts {
  readonly opened: Pick<ClusterStorageOptions, 'cluster' | 'storage' | 'spill'>
  readonly clusterStorage: ClusterStorage
  readonly threads: Threads
  readonly subscribers: Subscribers
}

export function startFoldedRun(
  header: RunHeader,
  perMille: number,
  { opened, clusterStorage, threads, subscribers }: FoldedRunPorts,
): FoldedRun {
  let world = newWorld(header)
  /** For servers of the image that have not started in this run. */
  const starts = header.image === null ? new Map() : startsOf(world, clusterStorage)
  const { spill = opened.cluster, storage } = opened
  const cluster = clusterStorage.living.disks
  const run = new LiveRun({ header, cluster, spill, storage, perMille, threads, onFailure })
  const waits = createFoldWaits(run, () => world)
  const stopFolding = foldForPage(world, () => run.recorder.remote().next(), onEvent)
  const stopWatching = watchSlowStarts(run, () => world, subscribers.tell)

  function onFailure(server: ServerId | null, reason: string): void {
    if (server === null) return subscribers.warn(null, `The recorder stopped: ${reason}`)
    if (reason !== windowClosed) subscribers.warn(server, `${server} stopped: ${reason}`)
    run.crash(server, reason).catch(ignoreEndedRun)
  }

  /** Ends a server whose disk refused a write, and one that refused to start. */
  function end({ id, server, status }: ServerSlot, failure: string): void {
    if (server !== null) return onFailure(id, failure)
    if (status !== 'refused') return
    run.retire(id)
    subscribers.warn(id, `${id} does not start: ${failure}`)
  }

  /** Updates the page's world, and ends servers that cannot go on. */
  function onEvent(event: ClusterEvent): void {
    if (event.type === 'world' || event.type === 'records') world = event.world
    subscribers.tell(event)
    waits.onEvent(event)
    if (event.type !== 'world' && event.type !== 'records') return
    for (const slot of Object.values(world.servers))
      if (slot.failure !== null && isLatest(slot, run)) end(slot, slot.failure)
    run.clients.register(world)
  }

  function start(slot: ServerSlot): void {
    const isImage = header.image !== null
    if (isImage && !isToStart(slot)) return
    const inbox = inboxOf(world, slot.id)
    // The own cluster may have been left before its servers had read their disks.
    const isDiskKnown = isImage && !clusterStorage.isOwn()
    run
      .boot(slot.id, { isDiskKnown, start: takeStart(starts, slot.id), inbox })
      .catch(ignoreEndedRun)
  }

  return {
    run,
    waits,
    queue: createTaskQueue(),
    world: () => world,
    open() {
      for (const slot of Object.values(world.servers)) start(slot)
    },
    firstStart: (server) => takeStart(starts, server),
    close(why, isLeaving) {
      stopFolding()
      stopWatching()
      run.close(why, isLeaving)
    },
  }
}

function takeStart(starts: Map<ServerId, HostStart>, server: ServerId): HostStart {
  const start = starts.get(server) ?? ordinaryStart
  starts.delete(server)
  return start
}

function startsOf({ servers }: World, clusterStorage: ClusterStorage): Map<ServerId, HostStart> {
  return new Map(Object.values(servers).map((slot) => [slot.id, clusterStorage.startOf(slot)]))
}

/**
 * Whether the page's world shows the incarnation that runs now. It may still show one that has been
 * replaced since.
 */
function isLatest({ id, incarnation }: ServerSlot, run: LiveRun): boolean {
  return run.live(id)?.incarnation === incarnation
}

/** Requests to a run that is over are refused, which needs no second message. */
export function ignoreEndedRun(): void {}
