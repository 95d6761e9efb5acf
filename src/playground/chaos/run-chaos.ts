import { newClient, pageClientOptions } from '../../core/client/client'
import { reasonOf } from '../../core/lib/reason-of'
import { RequestError } from '../../core/lib/request-error'
import { seedOf } from '../../core/lib/seed-of'
import { serverId } from '../../core/raft/index'
import { defaultLinks } from '../../core/server/links'
import { newWorld } from '../../core/world/new-world'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'
import { runningServers } from '../../runtime/sim/target'
import type { Debugger } from '../debug/debugger'
import type { PagePorts } from '../../runtime/cluster/page-ports'
import { historyOfRun } from '../sharing/run-history'
import { drawFault, repairsOf } from './faults'
import { chaosClients, createLoad, type Load } from './load'
import type { ChaosProgress, ChaosResult, ChaosSample, ChaosStore, ChaosVerdict } from './report'
import { chaosLink, type ChaosSettings } from './settings'
import { unknown, verdictOf } from './verdict'

type ChaosPorts = Omit<PagePorts, 'after'>

class ChaosDriver {
  readonly cluster: Debugger
  readonly settings: ChaosSettings
  readonly store: ChaosStore
  readonly ports: ChaosPorts
  readonly load: Load
  readonly meter = createMeter()
  /** The present of the live branch, and its time. */
  world: World
  now = 0
  /** When the progress was last published. */
  publishedAt = 0
  /** Whether the page has yet to fold what had happened by then. */
  isBehind = false
  /** The lowest speed that was set because of that. */
  speedLimit = 1
  progress: ChaosProgress
  isStopped = false
  /** The user's speed, until it is restored. */
  speed: number | null = null

  constructor(cluster: Debugger, settings: ChaosSettings, store: ChaosStore, ports: ChaosPorts) {
    this.cluster = cluster
    this.settings = settings
    this.store = store
    this.ports = ports
    this.load = createLoad(cluster, settings.seed, () => this.now)
    this.world = firstWorld(settings)
    this.progress = {
      seed: settings.seed,
      plannedFaults: settings.faults,
      link: ports.page() + chaosLink(settings),
      branch: '',
      phase: 'starting',
      sent: 0,
      acknowledged: 0,
      faults: [],
      samples: [],
      stop: () => void (this.isStopped = true),
    }
  }
}

/** In milliseconds of world time. */
const calmMs = 900
const recoveryMs = 15_000

/**
 * Runs clients and faults on an empty cluster in a new branch, heals it, and judges it. The branch stays live, with time
 * paused. Progress goes to the store.
 */
export async function runChaos(
  cluster: Debugger,
  settings: ChaosSettings,
  store: ChaosStore,
  ports: ChaosPorts,
): Promise<ChaosResult> {
  const { report } = store.getState()
  if (report !== null && 'phase' in report) throw new RequestError('Chaos is already running.')
  const run = new ChaosDriver(cluster, settings, store, ports)
  const image = run.world
  publish(run, {})
  const unsubscribe = cluster.subscribe((event) => {
    if ('world' in event) run.world = event.world
    if (event.type === 'records' && cluster.state().live === run.progress.branch)
      for (const { applied } of event.steps) run.meter.addWorld(applied.world)
  })
  let verdict: ChaosVerdict
  try {
    await start(run, image)
    await injectFaults(run)
    verdict = await finalVerdict(run, await heal(run))
  } catch (error) {
    verdict = unknown(reasonOf(error))
    await restoreSpeed(run).catch(() => undefined)
  }
  unsubscribe()
  const { seed, branch, link, faults } = run.progress
  const samples = run.meter.samples()
  const { sent, acknowledged } = run.load.counts()
  const result = { ...verdict, seed, branch, link, sent, acknowledged, faults, samples }
  store.setState({ report: result })
  return result
}

function firstWorld({ seed, servers: count, options, rules }: ChaosSettings): World {
  const servers = Array.from({ length: count }, (_, i) => serverId(`S${i + 1}`))
  const origin = { format: 1, build: 'chaos', run: 'chaos', parent: null, image: null } as const
  const links = defaultLinks
  const clients = chaosClients.map((id) =>
    newClient({
      id,
      servers,
      options: pageClientOptions,
      seed: seedOf(seed, id),
      links: links.version,
    }),
  )
  return {
    ...newWorld({ ...origin, seed, servers, spares: [], options, rules, links }),
    clients: Object.fromEntries(clients.map((client) => [client.id, client])),
  }
}

async function start(run: ChaosDriver, image: World): Promise<void> {
  const { cluster, settings, load } = run
  await cluster.load(image)
  const { live, own } = cluster.state()
  if (live === own) throw new RequestError(left)
  const name = cluster.freeName(`chaos ${settings.seed}`)
  cluster.label(live, { name, beginning: { type: 'chaos', at: Date.now() } })
  publish(run, { branch: live })
  await cluster.requestLive({ type: 'play' })
  if (run.world.perMille > 0) run.speed = run.world.perMille / 1000
  await cluster.requestLive({ type: 'setSpeed', speed: 1 })
  await wait(run, recoveryMs, () => isOver(run) || load.workload.written() > 0)
}

async function injectFaults(run: ChaosDriver): Promise<void> {
  const { seed, faults: count } = run.settings
  const rest = (ms: number) => wait(run, ms, () => isOver(run))
  await rest(calmMs)
  for (let n = 0; n < count && !isOver(run); n++) {
    const { kind, text, ms, begin, end } = drawFault(seed, n, run.world)
    const fromMs = run.now / 1000
    const faults = [...run.progress.faults, { kind, text, fromMs, toMs: fromMs, latencyMs: 0 }]
    publish(run, { phase: 'fault', faults })
    await send(run, begin)
    await rest(ms)
    await send(run, end)
    publish(run, { phase: 'calm' })
    await rest(calmMs)
  }
}

/** Returns whether the cluster has recovered. One with a broken invariant is not waited for. */
async function heal(run: ChaosDriver): Promise<boolean> {
  const { load } = run
  const until = (isDone: () => boolean) => wait(run, recoveryMs, () => isBroken(run) || isDone())
  const isIdle = () => load.counts().pending === 0
  publish(run, { phase: 'healing' })
  await send(run, repairsOf(run.world))
  await until(isIdle)
  if (isBroken(run)) return false
  const before = load.counts()
  load.readAll()
  await until(isIdle)
  await run.cluster.caughtUp()
  await until(() => hasConverged(run.world))
  const { sent, acknowledged } = load.counts()
  return acknowledged - before.acknowledged === sent - before.sent && hasConverged(run.world)
}

function hasConverged({ servers, committed }: World): boolean {
  return Object.values(servers).every(({ server }) => server?.lastApplied === committed.index)
}

async function finalVerdict(run: ChaosDriver, hasRecovered: boolean): Promise<ChaosVerdict> {
  const {
    cluster,
    load: { workload },
    progress: { branch, faults },
  } = run
  const servers = hasRecovered ? runningServers(run.world) : []
  const [wrongAppend = null] = servers.flatMap((server) => workload.verify(server) ?? [])
  await restoreSpeed(run)
  checkLive(run)
  await cluster.requestLive({ type: 'pause' })
  const audit = await cluster.verify()
  checkLive(run)
  const answers = await cluster
    .recording(run.world.count, branch)
    .then((recorded) => run.ports.check(historyOfRun(recorded, 'counted')))
    .catch((error: unknown) => ({ wrong: [], unknown: reasonOf(error) }))
  const written = workload.written()
  return verdictOf({ audit, answers, wrongAppend, written, faults: faults.length, hasRecovered })
}

async function restoreSpeed(run: ChaosDriver): Promise<void> {
  const { cluster, speed } = run
  run.speed = null
  if (speed !== null) await cluster.requestLive({ type: 'setSpeed', speed })
}

/** Sends requests while the clients go on. */
async function send(run: ChaosDriver, requests: readonly Request[]): Promise<void> {
  await wait(run, 0, () => true)
  let isDone = false
  const all = Promise.allSettled(requests.map((request) => run.cluster.requestLive(request)))
  void all.then(() => (isDone = true))
  await wait(run, 4 * recoveryMs, () => isDone)
  if (!isDone) throw new RequestError('A server’s thread didn’t answer.')
  // The cluster refuses what the user has done already, such as a restart.
  for (const result of await all)
    if (result.status === 'rejected' && !(result.reason instanceof RequestError))
      throw result.reason
}

/**
 * Keeps the clients going for some world time, or until something is done. It sends nothing and doesn't return while
 * time is paused or the past is shown, where a request would fork the run.
 */
async function wait(run: ChaosDriver, ms: number, isDone: () => boolean): Promise<void> {
  const { cluster } = run
  for (const deadline = run.now + ms * 1000; ; await run.ports.tick()) {
    checkLive(run)
    const isPast = cluster.state().moment !== null
    run.now = Math.max(run.now, isPast ? run.world.at : cluster.worldNow())
    measure(run)
    if (isPast || run.world.perMille === 0) {
      if (isOver(run))
        await (isPast ? cluster.backToPresent() : cluster.requestLive({ type: 'play' }))
    } else if (isDone() || run.now >= deadline) return
    else if (run.progress.phase !== 'healing') run.load.sendDue()
  }
}

const left = 'The run was left before it could be checked.'

function checkLive({ cluster, progress }: ChaosDriver): void {
  const { live, isClosed = false } = cluster.state()
  if (live !== progress.branch || isClosed) throw new RequestError(left)
}

function isOver(run: ChaosDriver): boolean {
  return run.isStopped || isBroken(run)
}

function isBroken({ cluster, progress }: ChaosDriver): boolean {
  return cluster
    .state()
    .branches.some(({ id, violations }) => id === progress.branch && violations.length > 0)
}

function measure(run: ChaosDriver): void {
  const { now, load, meter, progress } = run
  const latencyMs = load.takeLatency()
  meter.addLatency(now / 1000, latencyMs)
  const last = progress.faults.at(-1)
  if (last !== undefined) {
    const toMs = progress.phase === 'fault' ? now / 1000 : last.toMs
    const fault = { ...last, toMs, latencyMs: Math.max(last.latencyMs, latencyMs) }
    run.progress = { ...progress, faults: progress.faults.with(-1, fault) }
  }
  if (now - run.publishedAt < sampleMs * 1000) return
  run.publishedAt = now
  const { sent, acknowledged } = load.counts()
  publish(run, { sent, acknowledged, samples: meter.samples() })
  throttle(run).catch(() => undefined)
}

/** Slows time down if the page can't keep up. Otherwise the picture, and the leader that faults aim at, would be old. */
async function throttle(run: ChaosDriver): Promise<void> {
  if (run.isBehind) {
    const current = Math.min(run.speedLimit, run.world.perMille / 1000)
    const speed = [0.5, 0.2, 0.1].find((each) => each < current)
    if (speed === undefined) return
    run.speedLimit = speed
    await run.cluster.requestLive({ type: 'setSpeed', speed })
  } else {
    run.isBehind = true
    await run.cluster.caughtUp()
    run.isBehind = false
  }
}

function publish(run: ChaosDriver, change: Partial<ChaosProgress>): void {
  run.progress = { ...run.progress, ...change }
  run.store.setState({ report: run.progress })
}

const sampleMs = 400

/** Collects measurements by world time, because a busy page folds a commit long after the client has its answer. */
interface Meter {
  addWorld(world: World): void
  addLatency(atMs: number, latencyMs: number): void
  /** The samples that are complete. */
  samples(): readonly ChaosSample[]
}

function createMeter(): Meter {
  const rates: number[] = []
  const latencies = new Map<number, number>()
  let committed = 0
  return {
    addWorld({ at, committed: { index } }) {
      // Several samples end at once if the page has skipped events.
      const ended = Math.floor(at / 1000 / sampleMs) - rates.length
      if (ended <= 0) return
      const rate = Math.round(((index - committed) * 1000) / (ended * sampleMs))
      for (let i = 0; i < ended; i++) rates.push(rate)
      committed = index
    },
    addLatency(atMs, latencyMs) {
      const i = Math.floor(atMs / sampleMs)
      latencies.set(i, Math.max(latencyMs, latencies.get(i) ?? 0))
    },
    samples: () =>
      rates.map((commitsPerSecond, i) => ({
        fromMs: i * sampleMs,
        toMs: (i + 1) * sampleMs,
        commitsPerSecond,
        latencyMs: latencies.get(i) ?? null,
      })),
  }
}
