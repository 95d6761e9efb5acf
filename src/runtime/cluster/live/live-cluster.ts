import { reasonOf } from '../../../core/lib/reason-of'
import type { ServerId } from '../../../core/raft/index'
import { newWorld } from '../../../core/world/new-world'
import type { RunHeader } from '../../../core/world/record'
import { inPerMille, type Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import type { DiskDump } from '../../adapters/disk/disk-dump'
import type { Audit, Cluster, ClusterEvent, RequestResult } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import { ClusterStorage, type ClusterStorageOptions } from '../reload/cluster-storage'
import { ignoreStorageError } from '../reload/live-disks'
import { headerAfter, newHeader, newRunName } from '../reload/settings'
import { createSubscribers } from '../subscribers'
import { loadOnce } from '../task-queue'
import { startFoldedRun, ignoreEndedRun, type FoldedRun, type FoldedRunPorts } from './folded-run'
import { createThreads, type Threads } from './live-threads'

export interface LiveClusterOptions extends ClusterStorageOptions {
  /** Threads that were started before. */
  readonly threads?: Threads
  /** Whether the threads stay for another cluster when this one is closed. */
  readonly keepsThreads?: boolean
  /** The initial speed: world time per real time, in thousandths. */
  readonly perMille: number
  /** Whether the cluster starts with paused time. */
  readonly isPaused?: boolean
  /** Whether the threads start only at the first call that needs them. A pause and a subscription don't. */
  readonly isDeferred?: boolean
  /** The version of the build, for the recording's header. */
  readonly build: string
}

/**
 * Opens a cluster of real workers. The page must hold the cluster's lock: two instances would run
 * every server twice.
 */
export function openLiveCluster(opened: LiveClusterOptions): Cluster {
  const clusterStorage = new ClusterStorage(opened)
  const { threads = createThreads() } = opened
  const subscribers = createSubscribers()
  const header = newHeader(opened.build, newRunName(), clusterStorage.living)
  const world = newWorld(header)
  /** Subscribers learn from records that time is paused, and there are none before the start. */
  const pausedBeforeStart: ClusterEvent = { type: 'records', steps: [], world }
  let startsPaused = opened.isPaused === true
  let state: State | null = null
  let isClosed = false
  function started(): State {
    if (state === null && isClosed) throw new RequestError(closed)
    return (state ??= start({ opened, clusterStorage, threads, subscribers }, header, startsPaused))
  }
  if (opened.isDeferred !== true) started()
  return {
    async request(asked) {
      if (state !== null || asked?.type !== 'pause') return request(started(), asked)
      startsPaused = true
      subscribers.tell(pausedBeforeStart)
      return { type: 'accepted' }
    },
    subscribe(listener) {
      const unsubscribe = subscribers.add(listener)
      listener({ type: 'storage', kind: opened.storage })
      listener({ type: 'world', world: state?.current.world() ?? world, isNewRun: true })
      if (state === null && startsPaused) listener(pausedBeforeStart)
      return unsubscribe
    },
    async load(image, isOwn = false) {
      await continueFromImage(started(), image, (name) => clusterStorage.leaveFor(image, name))
      if (isOwn) await clusterStorage.makeOwn()
    },
    async backToOwn() {
      const cluster = started()
      if (cluster.left === null || clusterStorage.isOwn()) return
      const { world: image, wasPaused } = cluster.left
      await continueFromImage(cluster, image, () => clusterStorage.returnToOwn())
      if (!wasPaused) await request(cluster, { type: 'play' })
    },
    makeOwn: (branch) => makeOwn(started(), branch),
    keepChoice: (choice) => clusterStorage.keepChoice(choice),
    branchDisks: clusterStorage.disks ?? undefined,
    async readRecords(name, first, count) {
      const recorder = state?.current.run.recorder
      const text = await recorder?.ask((worker) => worker.read(name, first, count))
      return JSON.parse(text ?? '[]')
    },
    worldNow: () => state?.current.run.now() ?? world.at,
    async readDisk(server) {
      // The disks of a new branch are empty until its servers have written their images.
      await state?.settled
      if (opened.storage !== 'memory') return readStoredDisk(clusterStorage, server)
      return started().current.run.recorder.ask((worker) => worker.readDisk(server))
    },
    // A subscriber to a run that has ended gets the next run's first world instead.
    caughtUp: async () => started().current.waits.caughtUp().catch(ignoreEndedRun),
    verify: async () => verify(started()),
    async close() {
      if (isClosed) return
      const { keepsThreads = false } = opened
      if (state !== null) end(state, closed, keepsThreads)
      isClosed = true
      if (!keepsThreads) threads.end()
      clusterStorage.close()
    },
  }
}

async function readStoredDisk({ living }: ClusterStorage, server: ServerId): Promise<DiskDump> {
  const { readDatabase } = await import('../../adapters/disk/disk-indexeddb')
  return readDatabase(living.disks, server)
}

/** The run that is on the page now, and what the next one must know. */
interface State extends FoldedRunPorts {
  readonly opened: LiveClusterOptions
  current: FoldedRun
  /** The speed while time runs. */
  playPerMille: number
  /** The requested state. The recording shows it a little later. */
  isPaused: boolean
  /** Pending while the servers of an image start. */
  settled: Promise<void>
  /** Whether a disk of the current run lacks what its image had, as when the browser's storage is full. */
  lacksDisk: boolean
  /** Pending until a new cluster has been noted and begins. */
  begun: Promise<unknown>
  /** Why this cluster takes no requests now; null while it runs. */
  whyClosed: string | null
  /** The own cluster when another run replaced it, with everything its servers had written. */
  left: { readonly world: World; readonly wasPaused: boolean } | null
}

const closed = 'The cluster is closed.'
const startingOver = 'The cluster is starting over.'

/** Starts the threads of the first run. */
function start(
  ports: FoldedRunPorts & Pick<State, 'opened'>,
  header: RunHeader,
  isPaused: boolean,
): State {
  const { perMille } = ports.opened
  const cluster: State = {
    ...ports,
    current: startFoldedRun(header, isPaused ? 0 : perMille, ports),
    playPerMille: perMille,
    isPaused,
    settled: Promise.resolve(),
    lacksDisk: false,
    begun: Promise.resolve(),
    whyClosed: null,
    left: null,
  }
  cluster.current.open()
  sweep(cluster).catch(ignoreEndedRun)
  return cluster
}

function begin(cluster: State, header: RunHeader): void {
  const isPaused = header.image !== null
  cluster.isPaused = isPaused
  cluster.whyClosed = null
  cluster.settled = Promise.resolve()
  cluster.lacksDisk = false
  cluster.current = startFoldedRun(header, isPaused ? 0 : cluster.playPerMille, cluster)
  cluster.subscribers.tell({ type: 'world', world: cluster.current.world(), isNewRun: true })
  cluster.current.open()
}

function end(cluster: State, why: string, isLeaving = false): void {
  cluster.whyClosed = why
  cluster.current.close(why, isLeaving)
}

/** Deletes what earlier pages left behind, once the servers have started. */
async function sweep({ current, clusterStorage }: State): Promise<void> {
  const ids = Object.values(current.world().servers).map(({ id }) => id)
  await Promise.all(ids.map((id) => current.run.ready(id))).catch(ignoreEndedRun)
  await clusterStorage.disks?.sweep()
}

// Not loaded with the page, because the servers start at that time.
const loadRequests = loadOnce(() => import('./live-requests'))

async function request(cluster: State, asked: Request): Promise<RequestResult> {
  const { takeRequest } = await loadRequests()
  await cluster.settled
  // A request that arrives while a new cluster begins goes to that cluster.
  while (cluster.whyClosed === startingOver) await cluster.begun
  checkOpen(cluster)
  const { clusterStorage, current } = cluster
  return takeRequest(asked, {
    ...current,
    newServer: () => clusterStorage.addServer(),
    setSpeed: (wanted) => setSpeed(cluster, wanted),
    keepOptions: (changed) => clusterStorage.change(changed),
    startOver: (servers) => startOver(cluster, servers),
  })
}

/** A reload starts from the new disks, so they must be whole. */
async function makeOwn(cluster: State, branch: string | undefined): Promise<void> {
  const { current } = cluster
  await cluster.settled
  if (cluster.current !== current) throw new RequestError('Another run has begun meanwhile.')
  if (cluster.lacksDisk)
    throw new RequestError(
      'The browser could not store the disks of this run, so the earlier ones stay.',
    )
  const noted = cluster.clusterStorage.makeOwn(branch)
  // Requests wait, so that no write is acknowledged on disks that a reload would not find.
  cluster.settled = noted.catch(ignoreStorageError)
  await noted
}

/** A server that is starting has no hash yet, so it is awaited. If the run is replaced meanwhile, the next one is verified. */
async function verify(cluster: State): Promise<Audit> {
  const { run, world } = cluster.current
  try {
    await Promise.all(Object.values(world().servers).map(({ id }) => run.ready(id)))
    return await run.verify()
  } catch (error) {
    await cluster.begun
    if (cluster.current.run === run) throw error
    return verify(cluster)
  }
}

function checkOpen({ whyClosed }: State): void {
  if (whyClosed !== null) throw new RequestError(whyClosed)
}

type SpeedRequest = Extract<Request, { readonly type: 'pause' | 'play' | 'setSpeed' }>

function setSpeed(cluster: State, wanted: SpeedRequest): void {
  if (wanted.type === 'setSpeed') cluster.playPerMille = inPerMille(wanted.speed)
  else cluster.isPaused = wanted.type === 'pause'
  const { isPaused, playPerMille, current } = cluster
  if (wanted.type !== 'setSpeed' || !isPaused) current.run.setSpeed(isPaused ? 0 : playPerMille)
}

async function startOver(cluster: State, servers: number): Promise<void> {
  while (cluster.whyClosed === startingOver) await cluster.begun
  checkOpen(cluster)
  const { clusterStorage, opened } = cluster
  end(cluster, startingOver)
  const name = newRunName()
  const noted = clusterStorage.beginNew(servers, name).then(() => null, reasonOf)
  cluster.begun = noted.then(() => {
    if (cluster.whyClosed === startingOver)
      begin(cluster, newHeader(opened.build, name, clusterStorage.living))
  })
  await cluster.begun
  const problem = await noted
  if (problem !== null) throw new RequestError(`The new cluster could not be saved. ${problem}`)
}

/**
 * Replaces the current run by one that continues from an image. The own cluster is paused first.
 */
async function continueFromImage(
  cluster: State,
  image: World,
  takePlace: (run: string) => void,
): Promise<void> {
  const { clusterStorage } = cluster
  const wasPaused = cluster.isPaused
  if (!clusterStorage.isOwn()) return replaceRun(cluster, image, wasPaused, takePlace)
  for (let isLeft = false; !isLeft;) {
    if (!cluster.isPaused) await request(cluster, { type: 'pause' })
    await cluster.current.queue.run(async () => {
      // A request in the meantime may have resumed the cluster.
      isLeft = cluster.isPaused || !clusterStorage.isOwn()
      if (isLeft) await replaceRun(cluster, image, wasPaused, takePlace)
    })
  }
}

async function replaceRun(
  cluster: State,
  image: World,
  wasPaused: boolean,
  takePlace: (run: string) => void,
): Promise<void> {
  checkOpen(cluster)
  const { clusterStorage, current, opened } = cluster
  if (clusterStorage.isOwn()) cluster.left = { world: current.world(), wasPaused }
  end(cluster, startingOver, true)
  const name = newRunName()
  takePlace(name)
  begin(cluster, headerAfter(image, newHeader(opened.build, name, clusterStorage.living)))
  const settling = settle(cluster, image)
  cluster.settled = settling.catch(ignoreEndedRun)
  await settling
}

async function settle(cluster: State, image: World): Promise<void> {
  const { current, clusterStorage, subscribers } = cluster
  const { run, waits } = current
  try {
    await clusterStorage.settle(image, (id) => run.ready(id))
    const isComing = ({ id, status }: ServerSlot) => status === 'starting' && run.live(id) !== null
    await waits.until(({ servers }) => !Object.values(servers).some(isComing))
    const { servers } = current.world()
    const isLost = ({ id, status }: ServerSlot) => status === 'up' && servers[id]?.status !== 'up'
    cluster.lacksDisk = Object.values(image.servers).some(isLost)
  } catch (error) {
    if (cluster.current !== current) throw error
    cluster.lacksDisk = true
    subscribers.warn(null, `The disks of crashed servers could not be restored. ${reasonOf(error)}`)
  }
}
