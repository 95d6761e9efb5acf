import { expose } from 'comlink'

import {
  createWorldClock,
  realNow,
  type ClockMapping,
  type WorldClock,
} from '../../adapters/clock-world'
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
import type { HostOptions } from '../../../core/server/host-options'
import { carryOut, type HostOrder } from '../../../core/server/host-order'
import type { MessageId, Peer } from '../../../core/server/messages'
import type { Envelope } from '../../../core/server/ports'
import type { ServerReport } from '../../../core/server/report'
import { clientsChannel, serverLock, serversChannel } from './shared-names'

/** What a server's worker needs to start a server. */
export interface StartServer {
  readonly host: Omit<HostOptions, 'isRunning'>
  readonly cluster: string
  /** The prefix of the run's channel names. */
  readonly network: string
  readonly clock: ClockMapping
  /** The messages that waited for the server while time was paused or it was down: see `inboxOf`. */
  readonly inbox: readonly Envelope[]
}

let running: RunningServer | null = null
/** Incremented by each start and leave, so that a start that waited for its lock notices that it is outdated. */
let generation = 0

export type ServerWorker = typeof serverService

/**
 * What a server's worker offers: its host with the browser's adapters. A thread may serve several runs, one after the
 * other; a crash ends it.
 */
export const serverService = {
  /** Also takes orders from this port. The server's window passes them on from the page that runs the cluster. */
  serve(port: MessagePort): void {
    expose(serverService, port)
  },
  /**
   * Starts the server once its last incarnation has certainly ended. `report` is its port to the recorder; `disk` is
   * the port to its disk if there is no IndexedDB.
   */
  async start(
    start: StartServer,
    report: MessagePort,
    disk: MessagePort | null,
    onLate: (standsAt: Micros) => void,
  ): Promise<void> {
    const mine = ++generation
    const release = await acquireServerLock(serverLock(start.cluster, start.host.id))
    if (mine !== generation) return release()
    running = begin(start, { report, disk, onLate, release })
  },
  /** Ends the server, and keeps the thread for another one. */
  leave(): void {
    generation++
    running?.host.close()
    running?.clock.close()
    running?.release()
    running = null
  },
  setClock(mapping: ClockMapping): void {
    const { speed, clock, host } = now()
    speed.perMille = mapping.perMille
    clock.setMapping(mapping)
    host.setRunning(mapping.perMille > 0)
  },
  order: (order: HostOrder): void => carryOut(now().host, order),
  /** Resolves with the number of the server's posts, once it is idle (see `Host.whenIdle`) and has reported everything. */
  async idle(): Promise<number> {
    const { host, report } = now()
    await new Promise<unknown>((resolve) => host.whenIdle(resolve))
    return report([], true)
  },
  setDisk: (delayMs: number, isFull: boolean): void => now().storage.set(delayMs, isFull),
  setRate: (ratePerMille: number): void => now().host.setRate(ratePerMille),
  discard: (id: MessageId): boolean => now().host.discard(id),
  dropMessagesAfter: (peer: Peer, incarnation: number, lastN: number): void =>
    now().host.dropMessagesAfter(peer, incarnation, lastN),
  /** Reports a hash. Resolves once it has been posted; false if the server has no state yet. */
  hash: (): boolean => now().host.hash(),
  /** The world time on this thread. */
  now: (): Micros => now().clock.now(),
  /** The real time on this thread. It answers before `start`, too. */
  realNow,
}

function now(): RunningServer {
  if (running === null) throw new Error('the server has not started')
  return running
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
