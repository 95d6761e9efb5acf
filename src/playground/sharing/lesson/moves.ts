import { lastIndex, micros, type ServerId } from '../../../core/raft/index'
import { isCut } from '../../../core/server/links'
import { whyNotDelivered } from '../../../core/world/next-events'
import { leaderOf, logOf } from '../../../core/world/queries'
import type { InFlight, World } from '../../../core/world/world'
import { queueOf } from '../../../runtime/cluster/paused'
import { lineOf } from '../../../runtime/scenario/from-run/from-run-lines'
import { chosenBy, type Pattern } from '../../../runtime/scenario/language/pattern'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import { routeOf, type Cue, type Route } from './cues'
import type { Rehearsal } from './rehearsal'

/** Plays some lines. It may stop early once `isThere` holds. */
export type Move = (stage: Rehearsal, isThere: () => boolean) => Promise<void>

/** The ways to let messages flow that a reader follows most easily, shortest first. */
export const plainFlows: readonly Move[] = [
  async () => {},
  settle,
  (stage) => heartbeats(stage, 1),
  (stage) => heartbeats(stage, 2),
]

/** Ways that can stop while messages are in flight: by all messages of one type, or by one link at a time. */
export const fineFlows: readonly Move[] = [
  (stage, isThere) =>
    deliverUntil(stage, isThere, ({ code }) => ({ types: [code], link: null, nth: null })),
  (stage, isThere) => deliverUntil(stage, isThere, patternOf),
]

/** The most lines of a fine flow. */
const maxDeliveries = 24

/** Ways to take some messages out of flight: they arrive, or else they are lost. */
export function clearingFlows(find: (world: World) => readonly InFlight[]): readonly Move[] {
  const clear =
    (type: 'deliver' | 'drop'): Move =>
    async (stage) => {
      for (let i = 0; i < maxDeliveries; i++) {
        const [next] = find(stage.world())
        const line = next && lineOf({ type, message: next.id }, stage.world())
        if (line == null || line.type === 'unsaid' || !(await stage.play(line))) return
      }
    }
  return [async () => {}, settle, clear('deliver'), clear('drop')]
}

/** Repeats one thing that happened in the run, as far as that is possible. */
export async function playCue(stage: Rehearsal, cue: Cue): Promise<void> {
  if (cue.type === 'line') return void (await stage.play(cue.statement))
  if (cue.type === 'message') return playMessage(stage, cue)
  if (cue.type === 'timer' && cue.request.timer === 'election') await forgetLeader(stage)
  const line = lineOf(cue.request, stage.world())
  if (line === null || line.type === 'unsaid') return
  await stage.play(line)
  // A check asks who has replied since the check before it, which the lesson has left out.
  const isTooEarly =
    line.type === 'checkquorum' &&
    stage.world().servers[line.server]?.server?.raft.role.type === 'leader'
  if (isTooEarly) await stage.play(line)
}

/** Joins deliveries of one type that follow each other, and share their sender or their receiver. */
export function joinDeliveries(lines: readonly Statement[]): readonly Statement[] {
  const joined: Statement[] = []
  for (const line of lines) {
    const last = joined.at(-1)
    const pattern =
      last?.type === 'deliver' && line.type === 'deliver' ? join(last.pattern, line.pattern) : null
    if (pattern === null) joined.push(line)
    else joined.splice(-1, 1, { type: 'deliver', pattern })
  }
  return joined
}

function join(a: Pattern, b: Pattern): Pattern | null {
  if (a.link === null || b.link === null || String(a.types) !== String(b.types)) return null
  for (const [same, other] of [
    ['from', 'to'],
    ['to', 'from'],
  ] as const) {
    const [mine, theirs] = [a.link[other], b.link[other]]
    if (String(a.link[same]) !== String(b.link[same]) || mine === '*' || theirs === '*') continue
    if (!theirs.some((id) => mine.includes(id)))
      return { ...a, link: { ...a.link, [other]: [...mine, ...theirs].toSorted() } }
  }
  return null
}

/** How many things about the servers differ in two worlds. Retries make logs longer, so their lengths don't count. */
export function distance(a: World, b: World): number {
  const traitsOf = (world: World, id: ServerId): readonly unknown[] => {
    const slot = world.servers[id]
    if (slot === undefined) return []
    const raft = slot.server?.raft
    const last = lastIndex(logOf(slot))
    const { index: committed } = world.committed
    const role = raft?.role.type
    return [
      role,
      raft?.currentTerm,
      last > committed,
      last < committed,
      raft?.commitIndex === committed,
    ]
  }
  return Object.values(a.servers).flatMap(({ id }) => {
    const other = traitsOf(b, id)
    return traitsOf(a, id).filter((trait, i) => trait !== other[i])
  }).length
}

async function settle(stage: Rehearsal): Promise<void> {
  if (nextRoute(stage.world()) !== null) await stage.play({ type: 'settle' })
}

async function heartbeats(stage: Rehearsal, rounds: number): Promise<void> {
  await settle(stage)
  for (let round = 0; round < rounds; round++) {
    await heartbeat(stage)
    await settle(stage)
  }
}

async function heartbeat(stage: Rehearsal): Promise<void> {
  const server = leaderOf(stage.world())
  if (server !== null) await stage.play({ type: 'hb', server })
}

async function deliverUntil(
  stage: Rehearsal,
  isThere: () => boolean,
  patternFor: (route: Route) => Pattern,
): Promise<void> {
  for (let i = 0; i < maxDeliveries && !isThere(); i++) {
    if (nextRoute(stage.world()) === null) await heartbeat(stage)
    const route = nextRoute(stage.world())
    if (route === null) return
    await stage.play({ type: 'deliver', pattern: patternFor(route) })
  }
}

/** That of the oldest message that can arrive. */
function nextRoute(world: World): Route | null {
  const oldest = queueOf(world).find((flying) => whyNotDelivered(flying, world) === null)
  return oldest === undefined ? null : routeOf(oldest)
}

async function playMessage(
  stage: Rehearsal,
  { verb, route, isByHand }: Extract<Cue, { readonly type: 'message' }>,
): Promise<void> {
  // The loss of an idle heartbeat needs no line.
  if (verb === 'deliver' || (isByHand && verb !== 'release')) await bringAbout(stage, route)
  if (verb === 'drop' && !isByHand && isCut(stage.world().links, route.from, route.to)) {
    if (isInFlight(stage, route)) await stage.play({ type: 'deliver', pattern: patternOf(route) })
  } else await stage.play({ type: verb, pattern: patternOf(route) })
}

/** The run's message may follow from a heartbeat that the lesson has left out. */
async function bringAbout(stage: Rehearsal, route: Route): Promise<void> {
  if (isInFlight(stage, route)) return
  const { code, from, to } = route
  if (code === 'AE' || code === 'IS') await stage.play({ type: 'hb', server: from })
  if (code !== 'AER') return
  const request: Route = { code: 'AE', from: to, to: from }
  await bringAbout(stage, request)
  await stage.play({ type: 'deliver', pattern: patternOf(request) })
}

function isInFlight(stage: Rehearsal, route: Route): boolean {
  return chosenBy(patternOf(route), queueOf(stage.world())).length > 0
}

function patternOf({ code, from, to }: Route): Pattern {
  return { types: [code], link: { from: [from], to: [to] }, nth: null }
}

/** With pre-vote or sticky leaders, servers vote only after they have heard no leader for a while. */
async function forgetLeader(stage: Rehearsal): Promise<void> {
  const { options, servers } = stage.world()
  const hasHeard = Object.values(servers).some(({ server }) => {
    const role = server?.raft.role
    return role?.type === 'follower' && role.leaderId !== null
  })
  const isNeeded = hasHeard && (options.preVote || options.sticky)
  if (isNeeded && stage.lines().at(-1)?.type !== 'timeout')
    await stage.play({ type: 'wait', duration: micros(options.electionTimeoutMin) })
}
