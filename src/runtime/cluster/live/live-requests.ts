import { serverId, type ServerId } from '../../../core/raft/index'
import { isLeftToRecovery } from '../../../core/server/disk-fault'
import type { HostOrder } from '../../../core/server/host-order'
import type { LinkRules } from '../../../core/server/links'
import type { MessageId } from '../../../core/server/messages'
import { isSubmitted, type Request } from '../../../core/world/request'
import type { ServerSlot, World } from '../../../core/world/world'
import type { RequestResult } from '../cluster'
import { RequestError } from '../../../core/lib/request-error'
import {
  dispatch,
  orderInTurn,
  submissionOf,
  validRequest,
  type Configured,
  type DispatchPorts,
} from '../dispatch'
import { startFromInitialSnapshot } from '../initial-snapshot'
import { inboxOf } from '../host-start'
import { inFlightMessage, isPausedRequest } from '../paused'
import { afterMs, frameMs } from '../task-queue'
import type { FoldedRun } from './folded-run'
import type { LiveRun } from './live-run'

/** The parts of a live cluster that requests work on. */
export interface LiveParts extends Omit<FoldedRun, 'open' | 'close'> {
  /** Adds a server to the cluster and to what a reload brings back. */
  newServer(): Promise<ServerId>
  setSpeed(request: Extract<Request, { readonly type: 'pause' | 'play' | 'setSpeed' }>): void
  /** Stores the cluster's options and rules. */
  keepOptions(changed: Configured): Promise<void>
  startOver(servers: number): Promise<void>
}

/** Checks a request from outside and carries it out. Rejects with one sentence. */
export async function takeRequest(asked: Request, parts: LiveParts): Promise<RequestResult> {
  const request = validRequest(asked, parts.world())
  if (request.type === 'newCluster') {
    // Without waiting: later requests go to the new cluster.
    await parts.startOver(request.servers)
    return accepted
  }
  const carry = () => carryOutLive(request, parts)
  if (isInTurn(request, parts.world())) return parts.queue.run(carry)
  const carried = carry()
  if (request.type !== 'pause') return carried
  // Time pauses at once. Later requests wait until all servers are aligned.
  carried.catch(() => undefined)
  return parts.queue.run(() => carried)
}

/**
 * While time is paused, requests run one at a time. Crashes and client commands do not wait. A new server always
 * waits, because the leader may refuse it after the one before.
 */
function isInTurn(request: Request, { perMille }: World): boolean {
  return (perMille === 0 && isAwaited(request)) || request.type === 'addServer'
}

function isAwaited(request: Request): boolean {
  return !isSubmitted(request) && request.type !== 'crash'
}

/**
 * Carries out one request on a cluster of workers. While time is paused, it resolves when everything
 * that the request caused is folded, so that the next request sees the result.
 */
async function carryOutLive(wanted: Request, live: LiveParts): Promise<RequestResult> {
  const { run, waits, world } = live
  run.recorder.check()
  // The first record says whether time is paused.
  if (isAwaited(wanted)) await waits.until(({ count }) => count > (run.header.image?.count ?? 0))
  // A dropped message ends `dropsNext` without a new version.
  if (world().links.version === run.links.version) run.links = world().links
  const isPaused = world().perMille === 0 && wanted.type !== 'play'
  const ports = portsOf({ ...live, isPaused })
  // If the caller starts a new cluster in the same tick, refuse the request rather than leave its outcome unknown.
  await Promise.resolve()
  run.recorder.check()
  const isPause = wanted.type === 'pause'
  const wereNotUp = isPause && !isPaused ? notYetUp(world(), run) : []
  const outcome = await carryOut(wanted, ports)
  // A move by hand has waited for each of its effects.
  if ((isPaused || isPause) && !isPausedRequest(wanted)) {
    await run.idle()
    // If the run ends first, which also ends its operations, there is nothing left to wait for.
    await waits.caughtUp().catch(() => undefined)
  }
  if (isPause) await alignOnPause(wereNotUp, ports)
  return outcome
}

/** The servers that are not known to be up. Some may be starting, even if the world has not shown their crash yet. */
export function notYetUp({ servers }: World, run: Pick<LiveRun, 'live'>): readonly ServerId[] {
  return Object.values(servers)
    .filter(
      ({ id, server, incarnation }) => server === null || run.live(id)?.incarnation !== incarnation,
    )
    .map(({ id }) => id)
}

/**
 * Aligns a cluster that was just paused. Its threads stop one after the other, and a server that is
 * starting stops late. Afterwards all clocks show the same time, and a server that has come up in
 * the meantime has the messages that wait for it, as if all had paused at once.
 */
async function alignOnPause(wereNotUp: readonly ServerId[], ports: Ports): Promise<void> {
  const { run, world } = ports
  const latest = await run.latestShown()
  if (!run.isPaused()) return
  const { at } = world()
  // Clocks never go back, so all move on to the latest time.
  if (latest > at) await ports.record({ type: 'advance', at: latest })
  else run.setTime(at)
  for (const id of wereNotUp)
    for (const envelope of inboxOf(world(), id))
      if (run.isPaused() && run.live(id) !== null)
        await ports.order(id, { type: 'receive', envelope })
}

interface Ports extends LiveParts, DispatchPorts {
  /** Whether time was paused when the request came. */
  readonly isPaused: boolean
}

type Moment = LiveParts & Pick<Ports, 'isPaused'>

function portsOf(live: Moment): Ports {
  const { run, waits } = live
  const ports: Ports = {
    ...live,
    order: (server, given) => order(live, server, given),
    async orderClient(client, given) {
      run.clients.order(client, given)
      await waits.caughtUp()
    },
    async record(said) {
      if (said.type === 'advance') run.setTime(said.at)
      run.recorder.record(said)
      await waits.caughtUp()
    },
    async ask(server, ask) {
      const answer = waits.answered(server, ask)
      // While time is paused, wait until the server's write has landed too, so that the next scenario
      // line finds it done.
      const [outcome] = await Promise.all([answer, order(live, server, { type: 'ask', ask })])
      return outcome
    },
    addServer: () => addServer(live),
    isRunning: (server) => run.live(server) !== null,
    links: () => run.links,
    setLinks: (links) => setLinks(links, ports),
    configure: (changed) => configure(changed, ports),
    crash: (server, fault) => run.crash(server, null, fault),
    async restart(server) {
      await start(live, server)
      await run.ready(server)
    },
    setRate: async (server, ratePerMille) => run.setRate(server, ratePerMille),
    async setDisk(server, delayMs, isFull) {
      run.recorder.record({ type: 'disk', server, delayMs, isFull, at: run.now() })
      await run.live(server)?.ask((worker) => worker.setDisk(delayMs, isFull))
      await waits.caughtUp()
    },
  }
  return ports
}

async function order(
  { run, waits, world, isPaused }: Moment,
  server: ServerId,
  given: HostOrder,
): Promise<void> {
  const wasEnding = isEnding(world().servers[server])
  await run.order(server, given)
  await waits.caughtUp()
  // A server that cannot go on is ended, which is also an effect of the order.
  if (isPaused && !wasEnding) await waits.until(({ servers }) => !isEnding(servers[server]))
}

function isEnding(slot: ServerSlot | undefined): boolean {
  return slot?.server != null && slot.failure !== null
}

async function addServer(live: LiveParts): Promise<void> {
  const { run, waits, world } = live
  const id = await live.newServer()
  run.addServer(id)
  await waits.until(({ servers }) => servers[id] !== undefined)
  await start(live, id)
  await waits.until(({ servers }) => servers[id]?.status !== 'starting')
  const failure = world().servers[id]?.failure ?? null
  if (failure !== null) throw new RequestError(`${id} does not start: ${failure}`)
}

async function start({ run, world, firstStart }: LiveParts, server: ServerId): Promise<void> {
  const slot = world().servers[server]
  const hasRun = (slot?.disk.serial ?? 0) > 0
  // The run may not know what the disk holds if nothing was written yet, or if the disk was
  // refused at first. What a damaged record leads to is known only from the disk.
  const first = slot === undefined ? null : startFromInitialSnapshot(slot, world())
  const isDiskKnown = hasRun && first === null && !isLeftToRecovery(slot?.fault ?? null)
  const ordinary = firstStart(server)
  const inbox = inboxOf(world(), server)
  await run.boot(server, { isDiskKnown, start: first ?? ordinary, inbox })
}

const accepted: RequestResult = { type: 'accepted' }

async function carryOut(request: Request, ports: Ports): Promise<RequestResult> {
  if (isSubmitted(request)) return ports.run.clients.submit(submissionOf(request), request.client)
  if (request.type === 'pause' || request.type === 'play' || request.type === 'setSpeed') {
    ports.setSpeed(request)
    await ports.waits.caughtUp()
  } else if (request.type === 'drop' && !ports.isPaused) await drop(request.message, ports)
  else await dispatch(request, ports)
  return accepted
}

async function setLinks(links: LinkRules, ports: Ports): Promise<void> {
  const { run, waits } = ports
  if (!ports.isPaused) return run.setLinks(links)
  await ports.record({ type: 'links', links, at: run.now() })
  run.keepLinks(links)
  await waits.caughtUp()
  await orderInTurn({ type: 'links', links }, ports)
}

async function configure(changed: Configured, ports: Ports): Promise<void> {
  const { run } = ports
  // The servers are told at once, so that they have the options before any later request.
  if (!ports.isPaused) run.configure(changed.options, changed.rules)
  await ports.keepOptions(changed)
  if (!ports.isPaused) return
  run.keepOptions(changed.options, changed.rules)
  await ports.record({ type: 'options', ...changed, at: run.now() })
  await orderInTurn({ type: 'configure', ...changed }, ports)
}

async function drop(id: MessageId, ports: Ports): Promise<void> {
  const { run, world } = ports
  run.recorder.check()
  const flying = inFlightMessage(world(), id)
  const isServer = flying.to in world().servers
  const live = isServer ? run.live(serverId(flying.to)) : null
  const isGone = isServer
    ? await live?.ask((worker) => worker.discard(id))
    : run.clients.hosts().some((host) => host.discard(id))
  if (isGone === true) return
  // The report of a send may overtake the message, which is then still on the channel.
  const isEarly =
    isGone === false &&
    !flying.isStray &&
    !flying.isHeld &&
    !run.isPaused() &&
    run.now() < flying.due
  if (!isEarly) throw new RequestError('That message has already arrived.')
  await afterMs(frameMs)
  await drop(id, ports)
}
