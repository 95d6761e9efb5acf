import { createWorldClock, realNow, type WorldClock } from '../../adapters/clock-world'
import { databaseName } from '../../adapters/disk/database-indexeddb'
import { acquireServerLock, type Release } from '../../adapters/lock-web'
import {
  createBroadcastChannelNetwork,
  createServersNetwork,
} from '../../adapters/network-broadcastchannel'
import { createReporter, type Reporter } from '../../adapters/reporter-port'
import { createFaultyStorage, type FaultyStorage } from '../../adapters/disk/storage-faulty'
import { createIndexedDbStorage } from '../../adapters/disk/storage-indexeddb'
import { createRemoteStorage } from '../../adapters/disk/storage-remote'
import type { Micros } from '../../../core/raft/index'
import { startHost, type Host } from '../../../core/server/host'
import { carryOut } from '../../../core/server/host-order'
import type { Envelope } from '../../../core/server/ports'
import type { ServerReport } from '../../../core/server/report'
import {
  clientsChannel,
  serverLock,
  serversChannel,
  type ServerWorker,
  type StartServer,
} from '../worker-types'

/**
 * Runs one server on its thread: its host with the browser's adapters. The server starts once its
 * last incarnation has certainly ended. A thread may serve several runs, one after the other; a
 * crash ends it.
 */
export function createServerService(): ServerWorker {
  let runningServer: RunningServer | null = null
  /**
   * Incremented by each start and leave, so that a start that waited for its lock notices that it
   * is outdated.
   */
  let generation = 0

  function now(): RunningServer {
    if (runningServer === null) throw new Error('the server has not started')
    return runningServer
  }

  return {
    async start(start, report, disk, onLate) {
      const mine = ++generation
      const release = await acquireServerLock(serverLock(start.cluster, start.host.id))
      if (mine !== generation) return release()
      runningServer = begin(start, { report, disk, onLate, release })
    },
    leave() {
      generation++
      if (runningServer === null) return
      runningServer.host.close()
      runningServer.clock.close()
      runningServer.release()
      runningServer = null
    },
    setClock(mapping) {
      const { speed, clock, host } = now()
      speed.perMille = mapping.perMille
      clock.setMapping(mapping)
      host.setRunning(mapping.perMille > 0)
    },
    order: (order) => carryOut(now().host, order),
    async idle() {
      const { host, report } = now()
      await new Promise<unknown>((resolve) => host.whenIdle(resolve))
      return report([], true)
    },
    setDisk: (delayMs, isFull) => now().storage.set(delayMs, isFull),
    setRate: (ratePerMille) => now().host.setRate(ratePerMille),
    discard: (id) => now().host.discard(id),
    dropMessagesAfter: (peer, incarnation, lastN) =>
      now().host.dropMessagesAfter(peer, incarnation, lastN),
    hash: () => now().host.hash(),
    now: () => now().clock.now(),
    realNow,
  }
}

/** The parts of a running server on its thread. */
interface RunningServer {
  readonly host: Host
  readonly report: Reporter<ServerReport>
  readonly clock: WorldClock
  /** World time per real time, in thousandths. */
  readonly speed: { perMille: number }
  readonly storage: FaultyStorage
  readonly release: Release
}

interface RunningServerPorts {
  readonly report: MessagePort
  readonly disk: MessagePort | null
  readonly onLate: (standsAt: Micros) => void
  readonly release: Release
}

function begin(start: StartServer, ports: RunningServerPorts): RunningServer {
  const { host: options, network, clock: mapping, inbox } = start
  const speed = { perMille: mapping.perMille }
  // On a slow machine the clock may report a delay before the host exists.
  let isLate = false
  let host: Host | null = null
  const clock = createWorldClock(mapping, {
    onLate(standsAt) {
      isLate = true
      host?.setRunning(false)
      ports.onLate(standsAt)
    },
  })
  const joining = (channel: string) => ({
    channel,
    self: options.id,
    onEnvelopes: (envelopes: readonly Envelope[]) => host?.receive(envelopes),
    onMalformed: () => {},
  })
  const storage = openDisk(start, ports.disk, speed)
  const report = createReporter<ServerReport>(ports.report)
  host = startHost(
    { ...options, isRunning: mapping.perMille > 0 },
    {
      storage,
      servers: createServersNetwork(joining(serversChannel(network))),
      clients: createBroadcastChannelNetwork(joining(clientsChannel(network, options.id))),
      clock,
      report,
    },
  )
  const setting = options.image?.diskSetting
  // A fork first copies its disk, which a full one would refuse.
  if (setting !== undefined) host.whenIdle(() => storage.set(setting.delayMs, setting.isFull))
  if (isLate) host.setRunning(false)
  if (inbox.length > 0) host.receive(inbox)
  return { host, report, clock, speed, storage, release: ports.release }
}

/** `port` leads to the disk if there is no IndexedDB. */
function openDisk(
  { cluster, host: { id } }: StartServer,
  port: MessagePort | null,
  speed: RunningServer['speed'],
): FaultyStorage {
  const storage =
    port === null ? createIndexedDbStorage(databaseName(cluster, id)) : createRemoteStorage(port)
  // The disk's delay is in world time, so it depends on the speed.
  return createFaultyStorage(storage, (ms, run) => {
    setTimeout(run, speed.perMille === 0 ? 0 : (ms * 1000) / speed.perMille)
  })
}
