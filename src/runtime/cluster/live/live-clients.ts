import {
  createBroadcastChannelNetwork,
  type Joining,
} from '../../adapters/network-broadcastchannel'
import { createReporter } from '../../adapters/reporter-port'
import { pageClientOptions, type ClientResult, type Submission } from '../../../core/client/client'
import { startClientHost, type ClientHost, type ClientHostOptions } from '../../../core/client/host'
import { carryOutAtClient, type ClientOrder } from '../../../core/client/host-order'
import type { ClientReport } from '../../../core/client/report'
import { seedOf } from '../../../core/lib/seed-of'
import type { Micros } from '../../../core/raft/index'
import { clientId, type ClientId } from '../../../core/server/messages'
import type { Clock, Envelope, Network } from '../../../core/server/ports'
import { serverNames } from '../../../core/world/bounds'
import type { World } from '../../../core/world/world'
import { RequestError } from '../../../core/lib/request-error'
import { inboxOf } from '../host-start'
import type { PostCounts } from '../recorder/recorder-loop'
import { clientsChannel } from './shared-names'
import { earlyRegistration } from '../early-registration'

/**
 * The clients of one run, on the page. Those of an image continue from their state; without any, a
 * new one starts.
 */
export interface LiveClients {
  hosts(): readonly ClientHost[]
  /** Submits an operation through a client, by default the page's own, which is the first. A further one starts now. */
  submit(submission: Submission, client?: string): Promise<ClientResult>
  order(client: ClientId, order: ClientOrder): void
  /** Makes clients without a session ask for one, if time runs and there is a leader. */
  register(world: World): void
  /** Sends the recorder everything that is still buffered. */
  flush(): PostCounts
}

interface LiveClientsPorts {
  /** The initial world of the run. */
  readonly first: World
  /** The prefix of the run's channel names. */
  readonly network: string
  readonly clock: Clock
  /** What a client that starts now must know. */
  readonly current: () => Pick<ClientHostOptions, 'servers' | 'links' | 'isRunning'>
  /** Opens a port to the recorder for one source. */
  readonly listen: (source: string) => MessagePort
}

export function startLiveClients(ports: LiveClientsPorts): LiveClients {
  const { first, clock } = ports
  const view = shareClock(clock)
  const hosts = new Map<ClientId, ClientHost>()
  const flushes = new Map<ClientId, () => number>()

  function start(id: ClientId): ClientHost {
    const { host, flush } = startClient(id, view(), ports)
    hosts.set(id, host)
    flushes.set(id, flush)
    return host
  }

  const known = Object.values(first.clients).map(({ id }) => id)
  const [own = clientId(`C1.${first.header.run}`), ...others] = known
  for (const id of [own, ...others]) start(id)

  return {
    hosts: () => [...hosts.values()],
    submit: (submission, client = own) =>
      new Promise((resolve) => {
        const host = hosts.get(clientId(client)) ?? start(clientId(client))
        host.submit(submission, resolve)
      }),
    order(id, given) {
      const host = hosts.get(id)
      if (host === undefined) throw new RequestError(`There is no client ${id}.`)
      carryOutAtClient(host, given)
    },
    register: earlyRegistration(hosts),
    flush: () => Array.from(flushes, ([id, flush]) => [id, flush()]),
  }
}

function startClient(id: ClientId, clock: Clock, ports: LiveClientsPorts) {
  const { first } = ports
  const { seed: runSeed } = first.header
  const report = createReporter<ClientReport>(ports.listen(id))
  const network = createClientNetwork(ports.network, {
    self: id,
    onEnvelopes: (envelopes: readonly Envelope[]) => host.receive(envelopes),
    onMalformed: () => {},
  })
  const host: ClientHost = startClientHost(
    {
      ...ports.current(),
      id,
      options: pageClientOptions,
      runSeed,
      seed: seedOf(runSeed, id),
      image: first.clients[id] ?? null,
    },
    { network, clock, report, schedule: (drain) => queueMicrotask(drain) },
  )
  host.receive(inboxOf(first, id))
  /** Sends the recorder everything that is still buffered. Returns the number of posts so far. */
  const flush = () => report([], true)
  return { host, flush }
}

/** A client's network: one channel for each possible server. It posts once to each server that there are messages for. */
function createClientNetwork(name: string, joining: Joining): Network {
  const networks = serverNames.map((server) => {
    const channel = clientsChannel(name, server)
    return { server, network: createBroadcastChannelNetwork({ ...joining, channel }) }
  })
  return {
    send(envelopes) {
      for (const { server, network } of networks) {
        network.send(envelopes.filter(({ message }) => message.to === server))
      }
    },
    close() {
      for (const { network } of networks) network.close()
    },
  }
}

/** Shares one clock between several hosts. Each call returns a view with an alarm of its own. */
function shareClock(clock: Clock): () => Clock {
  const alarms = new Map<object, { readonly at: Micros; readonly wake: () => void }>()

  /** Sets the clock's only alarm to the earliest of all views. */
  function arm(): void {
    let earliest: Micros | null = null
    for (const { at } of alarms.values()) if (earliest === null || at < earliest) earliest = at
    clock.alarm(earliest, onAlarm)
  }

  function onAlarm(): void {
    const now = clock.now()
    for (const [view, { at, wake }] of alarms) {
      if (at > now) continue
      alarms.delete(view)
      wake()
    }
    arm()
  }

  return () => {
    const view: Clock = {
      now: () => clock.now(),
      alarm(at, wake) {
        if (at === null) alarms.delete(view)
        else alarms.set(view, { at, wake })
        arm()
      },
    }
    return view
  }
}
