import type { Operation } from '../../core/kv/operation'
import { drawInteger, randomFrom } from '../../core/lib/random'
import { paperOptions, serverId, type RaftOptions, type ServerId } from '../../core/raft/index'
import { leaderOf } from '../../core/world/queries'
import type { RecordedStep } from '../../core/world/recorded-step'
import type { Request } from '../../core/world/request'
import { plainHeader } from '../../core/world/testing/header'
import type { World } from '../../core/world/world'
import { recordingOf, toldCluster } from '../../runtime/cluster/testing/told-cluster'
import { toldRun, type ToldRun } from './linked-run'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
type Act = (world: World) => Request

/** The run of `playActs`, with its story. */
export async function runOf(
  acts: readonly Act[],
  seed = 1,
  options: RaftOptions = { ...paperOptions, sticky: true },
): Promise<ToldRun> {
  const { first, steps } = await playActs(acts, seed, options)
  return toldRun(recordingOf(first, steps))
}

/** A cluster of five whose time runs for 0.8 s after each act. */
export async function playActs(
  acts: readonly Act[],
  seed: number,
  options: RaftOptions,
): Promise<{ readonly first: World; readonly steps: readonly RecordedStep[] }> {
  const told = toldCluster({ ...plainHeader, servers, seed, options })
  async function run(): Promise<void> {
    const end = told.world().at + 800_000
    while (told.world().at < end) await told.cluster.request({ type: 'step' })
  }
  await run()
  for (const act of acts) {
    // A command resolves only when it is answered.
    told.ask(act(told.world())).catch(() => {})
    await run()
  }
  return { first: told.first, steps: told.steps.map(({ step }) => step) }
}

export const leader = (world: World) => leaderOf(world) ?? serverId('S1')
export const follower = (world: World) =>
  servers.find((id) => id !== leader(world)) ?? serverId('S1')
export const put =
  (value: string): Act =>
  () => ({ type: 'put', key: 'x', value, server: null, mode: null, as: null })
export const read: Act = () => ({ type: 'get', key: 'x', server: null, mode: null, as: null })
export const restart: Act = (world) => ({
  type: 'restart',
  server: servers.find((id) => world.servers[id]?.server === null) ?? serverId('S1'),
})
export const crashLeader: Act = (world) => ({ type: 'crash', server: leader(world), fault: null })
const isolateLeader: Act = (world) => ({
  type: 'partition',
  groups: [[leader(world)], servers.filter((id) => id !== leader(world))],
})
export const heal: Act = () => ({ type: 'heal', from: null, to: null })
export const snapshot: Act = (world) => ({ type: 'snapshot', server: leader(world) })
export const tear: Act = (world) => ({
  type: 'crash',
  server: follower(world),
  fault: { type: 'tearLast' },
})
export const add: Act = () => ({ type: 'addServer', as: 'voter' })
const remove: Act = (world) => ({ type: 'removeServer', server: follower(world) })
export const crashFollower: Act = (world) => ({
  type: 'crash',
  server: follower(world),
  fault: null,
})
export const handOver: Act = (world) => ({ type: 'transfer', server: null, to: follower(world) })
export const cutOffTwo: Act = (world) => {
  const two = [leader(world), follower(world)]
  return { type: 'partition', groups: [two, servers.filter((id) => !two.includes(id))] }
}
const oldestLeader = ({ servers: slots }: World) =>
  Object.values(slots)
    .flatMap(({ server }) => (server?.raft.role.type === 'leader' ? [server.raft] : []))
    .toSorted((a, b) => a.currentTerm - b.currentTerm)[0]?.id ?? null
const operations: readonly Operation[] = [
  { type: 'put', key: 'x', value: '1' },
  { type: 'get', key: 'x' },
  { type: 'increment', key: 'x', by: 1 },
  { type: 'cas', key: 'x', expected: '1', value: '9' },
]
const commands = operations.flatMap((operation) =>
  [() => null, oldestLeader].map((serverIn): Act => (world) => ({
    ...operation,
    server: serverIn(world),
    mode: null,
    as: null,
  })),
)
const faults = [crashLeader, crashFollower, isolateLeader, cutOffTwo, tear]
const repairs = [heal, heal, restart, restart, snapshot, add, remove]

export const link =
  (lossPercent: number, duplicatePercent: number): Act =>
  () => ({
    type: 'link',
    which: { type: 'servers' },
    rule: { delayMinMs: 10, delayMaxMs: 20, lossPercent, duplicatePercent },
  })
export const disk =
  (serverIn: (world: World) => ServerId, delayMs: number, isFull: boolean): Act =>
  (world) => ({ type: 'disk', server: serverIn(world), delayMs, isFull })
const keepNoEntries: Act = () => ({ type: 'setOptions', options: { snapshotTail: 0 } })
const cutOneWay: Act = (world) => ({ type: 'cut', from: leader(world), to: follower(world) })
const linkFaults = [link(25, 0), link(50, 0), link(0, 30), link(20, 20), cutOneWay, cutOffTwo]
const slowDisks = [disk(follower, 400, false), disk(leader, 100, false)]
const fullDisks = [disk(leader, 0, true), disk(follower, 0, true)]
const crashes = [crashLeader, crashFollower, crashFollower]
const mixedFaults = [...linkFaults, ...slowDisks, ...fullDisks, ...crashes, add, remove]
const mixedRepairs = [heal, restart, restart, link(0, 0)]

/** What a person does: two rounds of a fault and a repair, with commands between them. */
export function randomActs(seed: number): readonly Act[] {
  const round = [commands, faults, commands, commands, repairs]
  return drawActs(seed, [...round, ...round])
}

/** The same with lossy links, slow and full disks, and a snapshot that a follower may need. */
export function mixedActs(seed: number): readonly Act[] {
  const start = [[keepNoEntries], commands, mixedFaults, commands, [snapshot], mixedRepairs]
  return drawActs(seed, [...start, mixedFaults, commands, mixedRepairs])
}

/** A leader is cut off and replaced, the members change, and leaders crash. */
export function memberActs(seed: number): readonly Act[] {
  const changes = [add, remove]
  const more = [...crashes, ...changes, ...commands.slice(0, 2), cutOneWay, restart]
  const start = [[isolateLeader, cutOffTwo], changes, more, [crashLeader]]
  return drawActs(seed, [...start, more, [heal, restart], more])
}

/** A leader hands over its leadership twice, perhaps to a server that it cannot reach. */
export function handOverActs(seed: number): readonly Act[] {
  const obstacles = [crashFollower, cutOneWay, link(50, 0)]
  return drawActs(seed, [obstacles, [handOver], commands, mixedRepairs, [handOver]])
}

/** Followers are timed out by hand, also while slow or lossy links make elections fail. */
export function timeoutActs(seed: number): readonly Act[] {
  const timeouts = servers.map((server): Act => () => ({
    type: 'timeout',
    server,
    timer: 'election',
  }))
  const rule = { delayMinMs: 400, delayMaxMs: 400, lossPercent: 0, duplicatePercent: 0 }
  const slowAll: Act = () => ({ type: 'link', which: { type: 'servers' }, rule })
  const slowOne: Act = (world) => ({
    type: 'link',
    which: { type: 'one', from: leader(world), to: follower(world) },
    rule,
  })
  const obstacles = [slowAll, slowOne, link(60, 0), cutOffTwo]
  return drawActs(seed, [timeouts, obstacles, timeouts, [crashLeader], timeouts, timeouts])
}

/** A minority may commit, and each side of a partition gets writes. */
export function minorityActs(seed: number): readonly Act[] {
  const ruleOff: Act = () => ({ type: 'setRule', rule: 'majorityCommits', isOn: false })
  const writes = commands.slice(0, 2)
  const toLatest: Act = (world) => ({
    type: 'put',
    key: 'y',
    value: '2',
    server: leader(world),
    mode: null,
    as: null,
  })
  const more = [...writes, toLatest, crashLeader, snapshot, add]
  const start = [[ruleOff], writes, [cutOffTwo], [toLatest, snapshot, add]]
  return drawActs(seed, [...start, writes.slice(1), more, [toLatest], [heal]])
}

function drawActs(seed: number, choices: readonly (readonly Act[])[]): readonly Act[] {
  let random = randomFrom(seed)
  return choices.map((acts) => {
    const { integer, state } = drawInteger(random, 0, acts.length - 1)
    random = state
    return acts[integer] ?? heal
  })
}
