import type { HistoryOperation } from '../../../linearizability/history'
import { checkLinearizability } from '../../../linearizability/linearizability'
import { violationOf } from '../../../linearizability/linearizability-words'
import { defaultClientOptions } from '../../../core/client/client'
import { encodeCommand } from '../../../core/kv/command'
import type { Operation } from '../../../core/kv/operation'
import { emptyMap } from '../../../core/lib/persistent-map'
import {
  allRules,
  defaultRaftOptions,
  fromMs,
  lastPosition,
  serverId,
  type RaftOptions,
  type ReadMode,
  type Rules,
  type ServerId,
  type Timer,
} from '../../../core/raft/index'
import type { DiskFault } from '../../../core/server/disk-fault'
import { defaultLinks, linkKey } from '../../../core/server/links'
import {
  clientId,
  type ClientRead,
  type ClientRequest,
  type ClientResponse,
} from '../../../core/server/messages'
import type { ServerSlot, World } from '../../../core/world/world'
import type { CrashPoint } from '../crash-point'
import { createSimulation } from '../simulation'

/** A cluster whose servers do nothing by themselves. */
interface Puppets {
  /** From now on, only these servers reach each other. */
  gather(...group: readonly ServerId[]): void
  /** Fires a timer, by default the election timer, and waits for the effects. */
  timeout(server: ServerId, timer?: Timer): void
  /** Fires the election timer until the server leads, at most three times. */
  elect(server: ServerId): void
  /** Waits until one of these servers leads, at most ten seconds. */
  awaitLeader(among: readonly ServerId[]): ServerId
  /** Opens the client's session at a leader. Without one, puts are added to the log but not executed. */
  open(server: ServerId): void
  /** Puts a value at this server only, and waits for the effects. Each put uses a new key. */
  put(server: ServerId, value: string): void
  get(server: ServerId, mode: ReadMode): void
  crash(server: ServerId): void
  /** Crashes a server and damages its disk. */
  corrupt(server: ServerId, fault: DiskFault): void
  /** Crashes a server when it reaches this point. */
  crashAt(server: ServerId, point: CrashPoint): void
  restart(server: ServerId): void
  skew(server: ServerId, ratePerMille: number): void
  run(ms: number): void
  slot(server: ServerId): ServerSlot | undefined
  world(): World
  /** Asserts that a put at this server gets committed. */
  demandProgress(server: ServerId): void
  /** Asserts that the follower gets the same log as the leader. */
  demandAgreement(leader: ServerId, follower: ServerId): void
  /** The failure that was found in the servers or the clients' history, or null. */
  found(): string | null
}

interface Setting {
  readonly voters?: readonly ServerId[]
  readonly spares?: readonly ServerId[]
  readonly options?: Partial<RaftOptions>
}

const all = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const client = clientId('C1.story')
/** How long to wait for the effects. */
const whatFollows = 200

/**
 * A cluster for stories that need an exact order of events. No server campaigns and no client retries by
 * itself, new leaders append no entry, and requests are sent by hand.
 */
export function createPuppets(change: Partial<Rules>, setting: Setting = {}): Puppets {
  const patience = fromMs(1e6)
  const servers = setting.voters ?? all
  const everybody = [...servers, ...(setting.spares ?? [])]
  const history: HistoryOperation[] = []
  const bySerial = new Map<number, number>()
  let session: string | null = null
  let serial = 0
  let stalled: string | null = null

  const simulation = createSimulation({
    seed: 8,
    servers,
    spares: setting.spares ?? [],
    clients: [],
    options: {
      ...defaultRaftOptions,
      electionTimeoutMin: patience,
      electionTimeoutMax: patience,
      noop: false,
      preVote: false,
      checkQuorum: false,
      sticky: false,
      ...setting.options,
    },
    rules: { ...allRules, ...change },
    links: defaultLinks,
    clientOptions: defaultClientOptions,
    diskMinMs: 1,
    diskMaxMs: 1,
    watch: ({ applied }) => {
      for (const { message } of [...applied.sent, ...applied.lost])
        if (message.type === 'ClientResponse') onResponse(message, applied.world.count)
      if (hasForgotten(Object.values(applied.world.servers))) stalled = 'Progress'
    },
  })
  const serverOf = (id: ServerId) => simulation.world().servers[id]?.server
  const leads = (id: ServerId) => serverOf(id)?.raft.role.type === 'leader'

  function onResponse({ serial: of, outcome }: ClientResponse, at: number): void {
    if (outcome.type !== 'done') return
    const { reply } = outcome
    if (of === 0) session = reply.type === 'ok' ? reply.value : null
    const place = bySerial.get(of)
    const asked = place === undefined ? undefined : history[place]
    if (place === undefined || asked === undefined || asked.response !== null) return
    if (reply.type === 'expired' || reply.type === 'forgotten') return
    history[place] = { ...asked, response: { at, seen: { type: 'outcome', outcome: reply } } }
  }

  function timeout(id: ServerId, timer: Timer = 'election'): void {
    simulation.order(id, (host) => host.timeout(timer))
    simulation.run(whatFollows)
  }

  function request(id: ServerId, message: ClientRequest | ClientRead): void {
    simulation.order(id, (host) => host.ask({ type: 'request', request: message }))
  }

  function read(id: ServerId, mode: ReadMode): void {
    const of = note({ type: 'get', key: 'x' })
    request(id, { type: 'ClientRead', from: client, to: id, serial: of, key: 'x', mode })
  }

  /** Adds an operation to the clients' history. */
  function note(operation: Operation): number {
    serial++
    bySerial.set(serial, history.length)
    const invokedAt = simulation.world().count
    history.push({ client: `${client}/${serial}`, operation, invokedAt, response: null })
    return serial
  }

  function send(id: ServerId, operation: Operation): void {
    const of = note(operation)
    const name = session ?? client
    const command = encodeCommand({
      type: 'operation',
      client: name,
      serial: of,
      lowest: 0,
      operation,
    })
    request(id, { type: 'ClientRequest', from: client, to: id, serial: of, command })
    simulation.run(whatFollows)
  }

  return {
    timeout,
    gather(...group) {
      const pairs = everybody.flatMap((from) => everybody.map((to) => ({ from, to })))
      const areCut = pairs.filter(
        ({ from, to }) => from !== to && !(group.includes(from) && group.includes(to)),
      )
      simulation.setLinks({ cuts: areCut.map(({ from, to }) => linkKey(from, to)) })
    },
    elect(id) {
      for (let attempts = 0; attempts < 3 && !leads(id); attempts++) timeout(id)
    },
    awaitLeader(among) {
      const leading = () => among.filter(leads)
      simulation.runUntil(() => leading().length > 0, 10_000)
      const [leader] = leading()
      if (leader === undefined) throw new Error('nobody leads')
      return leader
    },
    world: () => simulation.world(),
    slot: (id) => simulation.world().servers[id],
    open(id) {
      const register = { type: 'register', client, serial: 0, lowest: 0, limit: 8 } as const
      const command = encodeCommand(register)
      request(id, { type: 'ClientRequest', from: client, to: id, serial: 0, command })
      simulation.run(whatFollows)
    },
    put(id, value) {
      send(id, { type: 'put', key: 'x', value })
    },
    get(id, mode) {
      read(id, mode)
      simulation.run(whatFollows)
    },
    crash: (id) => simulation.crash(id, 'idle'),
    corrupt: (id, fault) => simulation.corrupt(id, fault),
    crashAt: (id, point) => simulation.crash(id, point),
    restart: (id) => simulation.restart(id),
    skew: (id, ratePerMille) => simulation.order(id, (host) => host.setRate(ratePerMille)),
    run: (ms) => simulation.run(ms),
    demandProgress(id) {
      const before = serverOf(id)?.raft.commitIndex ?? 0
      send(id, { type: 'put', key: 'x', value: 'progress' })
      simulation.run(5 * whatFollows)
      if ((serverOf(id)?.raft.commitIndex ?? 0) <= before) stalled = 'Liveness'
    },
    demandAgreement(leader, follower) {
      const logs = [leader, follower].map((id) => serverOf(id)?.raft.log)
      const [theirs, mine] = logs.map((log) => log && lastPosition(log))
      if (theirs?.index !== mine?.index || theirs?.term !== mine?.term) stalled = 'Agreement'
    },
    found() {
      const verdict = checkLinearizability({ initial: emptyMap(), operations: history })
      if (verdict.type === 'unknown') return 'Undecided History'
      return simulation.finding()?.what ?? violationOf(verdict)?.invariant ?? stalled
    },
  }
}

/** Whether a leader searches for the matching index below an index that it knows to match (Figure 2). */
function hasForgotten(slots: readonly ServerSlot[]): boolean {
  return slots.some(({ server }) => {
    const role = server?.raft.role
    if (role?.type !== 'leader') return false
    return Object.values(role.progress).some((each) => each.nextIndex <= each.matchIndex)
  })
}
