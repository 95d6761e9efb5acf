import { defaultRaftOptions, micros } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { headOf } from '../../../runtime/scenario/from-run/from-run-head'
import { createRequestWriter } from '../../../runtime/scenario/from-run/from-run-requests'
import { createTextWriter } from '../../../runtime/scenario/from-run/from-run-texts'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import { cuesOf, isSentIn, type Cue } from './cues'
import { print, type Draft } from './draft'
import { expectLine, openingLine, sayLine } from './lesson-lines'
import { faultsOf, isFaithful, isTrue, matchOf, type Match } from './match'
import {
  clearingFlows,
  distance,
  fineFlows,
  joinDeliveries,
  plainFlows,
  playCue,
  type Move,
} from './moves'
import { dropperIn, startRehearsal, type Rehearsal } from './rehearsal'
import { hasRetries } from './server-state'
import type { Scene, ToldRun } from './told-run'

/** Plays the cues of one step of the story. */
type Plan = (stage: Rehearsal, cues: readonly Cue[], scene: Scene) => Promise<void>

/** The shortest first. */
const plans: readonly Plan[] = [withWinnerOnly, withAllTimers, withEveryMessage, afterPause]

/** More lines are no short form. */
const maxLines = 1500
/** The most changed keys and values that the notes name. */
const maxRenamed = 10

/**
 * Writes a run with few lines: what the user did, the timers that mattered, and `settle` for the rest. For each step of
 * the story it tries several ways in the simulator, and takes the plainest one that shows the same servers and no other messages.
 * It ends before the first step for which none does.
 */
export async function shortFormOf(
  run: ToldRun,
  breathe: (part: number) => Promise<void>,
): Promise<Draft> {
  const short = await write(run, plans, breathe)
  if (short.steps.length === run.scenes.length) return short
  // A short cut in one step may leave a server in a state from which a later step can't follow.
  const longer = await write(run, [withEveryMessage, afterPause], breathe)
  return longer.steps.length > short.steps.length ? longer : short
}

async function write(
  { first, steps, scenes }: ToldRun,
  allowed: readonly Plan[],
  breathe: (part: number) => Promise<void>,
): Promise<Draft> {
  const renamed: string[] = []
  const texts = createTextWriter((note) => renamed.push(note))
  const head = headOf(first, steps, texts)
  const statements = head.statements.flatMap(withoutUsualLimits)
  const cues = cuesOf(first, steps, createRequestWriter(texts))
  const commands = cues.flatMap((cue) => (cue.type === 'line' ? [cue.statement] : []))
  const stage = startRehearsal([...statements, ...commands], dropperIn(steps))
  try {
    await playAll(stage, statements)
    const written: string[][] = []
    const matches: Match[] = []
    let left = cues
    for (const [i, scene] of scenes.entries()) {
      await breathe(i / scenes.length)
      const own = cuesFor(scene, scenes[i + 1], left)
      left = left.filter((cue) => !own.includes(cue))
      const known = stage.lines().length
      const isShort = known + 3 * i + own.filter(isByUser).length < maxLines
      const match = isShort ? await playScene(stage, allowed, own, scene) : null
      if (!isTrue(match, scene) || scene.surplus(stage.world()).length > 0) break
      matches.push(match)
      const played = stage.lines().slice(known).map(print)
      written.push(['', ...played, expectLine(stage.world()), sayLine(scene.step.sentence)])
    }
    const notes = [
      ...notesOn(matches, scenes.slice(0, written.length)),
      ...head.notes,
      ...renamed.slice(0, maxRenamed),
    ]
    const opening = [...statements.map(print), '', openingLine(statements)]
    return { form: 'short', head: opening, steps: written, notes, differing: [] }
  } finally {
    await stage.close()
  }
}

/** The cues up to a step. The story tells of a command once it is sent, but its cue only comes when it arrives. */
function cuesFor(scene: Scene, next: Scene | undefined, left: readonly Cue[]): Cue[] {
  const { step, world, retriedAt } = scene
  const own = left.filter(({ event }) => event <= step.event)
  const coming = left.find((cue) => cue.event > step.event && isByUser(cue))
  const isOnItsWay =
    step.kind === 'command' &&
    coming !== undefined &&
    coming.event <= (next?.step.event ?? Infinity) &&
    coming.event < retriedAt &&
    isSentIn(world, coming)
  return isOnItsWay ? [...own, coming] : own
}

/** Tells where the pictures are not those of the run. The lesson's first step only shows the servers. */
function notesOn(matches: readonly Match[], scenes: readonly Scene[]): readonly string[] {
  const noteOn = (isMeant: (match: Match) => boolean, what: string) => {
    const numbers = matches.flatMap((match, i) => (isMeant(match) ? [i + 2] : []))
    const steps = `${numbers.length === 1 ? 'step' : 'steps'} ${numbers.join(', ')}`
    return numbers.length === 0 ? [] : [`In ${steps}, ${what}.`]
  }
  return [
    ...noteOn(
      ({ type }) => type === 'client',
      'the sentence tells what the run’s client did, and the picture shows only the servers',
    ),
    ...(scenes.some(({ world }) => hasRetries(world))
      ? ['A client’s retries are left out, so some logs are shorter than in the run.']
      : []),
  ]
}

/** Plays the lines that lead to one step of the story. Returns null if no plan does. */
async function playScene(
  stage: Rehearsal,
  allowed: readonly Plan[],
  cues: readonly Cue[],
  scene: Scene,
): Promise<Match | null> {
  const since = stage.world().count
  const match = () => matchOf(stage, scene, since)
  const isThere = () => isFaithful(match())
  const faults = () => faultsOf(match(), scene)
  const flowFaults = () => 1000 * faults() + distance(stage.world(), scene.world)
  const ways = allowed.map((plan): Move => async () => {
    await plan(stage, cues, scene)
    const undoFlow = await stage.save()
    await playBest(stage, plainFlows, flowFaults)
    if (isThere()) return
    await undoFlow()
    await playBest(stage, [...plainFlows, ...fineFlows], flowFaults, isThere)
  })
  const restore = await stage.save()
  const known = stage.lines().length
  if ((await playBest(stage, ways, faults)) === Infinity) return null
  const surplusFaults = () => 1000 * faults() + scene.surplus(stage.world()).length
  if (scene.surplus(stage.world()).length > 0)
    await playBest(stage, clearingFlows(scene.surplus), surplusFaults)
  const lines = stage.lines().slice(known)
  const joined = joinDeliveries(lines)
  if (joined.length === lines.length) return match()
  await restore()
  const versions = [joined, lines].map(
    (each): Move =>
      () =>
        playAll(stage, each),
  )
  await playBest(stage, versions, () => flowFaults() + surplusFaults())
  return match()
}

/**
 * Tries each move, and keeps the first with the fewest faults. Returns their number. If all have infinitely many,
 * nothing is played.
 */
async function playBest(
  stage: Rehearsal,
  moves: readonly Move[],
  faults: () => number,
  isThere: () => boolean = () => false,
): Promise<number> {
  const restore = await stage.save()
  const known = stage.lines().length
  let best = { faults: Infinity, lines: [] as readonly Statement[] }
  for (const move of moves) {
    await move(stage, isThere)
    const found = faults()
    if (found === 0) return 0
    if (found < best.faults) best = { faults: found, lines: stage.lines().slice(known) }
    await restore()
  }
  await playAll(stage, best.lines)
  return best.faults
}

async function playAll(stage: Rehearsal, lines: readonly Statement[]): Promise<void> {
  for (const statement of lines) await stage.play(statement)
}

function withWinnerOnly(stage: Rehearsal, cues: readonly Cue[], scene: Scene): Promise<void> {
  const leads = (cue: Cue) =>
    cue.type === 'timer' &&
    scene.world.servers[cue.request.server]?.server?.raft.role.type === 'leader'
  const last = cues.findLast(leads)
  return playLoosely(
    stage,
    cues.filter((cue) => isByUser(cue) || cue === last),
    scene,
  )
}

function withAllTimers(stage: Rehearsal, cues: readonly Cue[], scene: Scene): Promise<void> {
  return playLoosely(
    stage,
    cues.filter((cue) => isByUser(cue) || cue.type === 'timer'),
    scene,
  )
}

async function withEveryMessage(stage: Rehearsal, cues: readonly Cue[]): Promise<void> {
  for (const cue of cues) await playCue(stage, cue)
}

/** The story sums up commands that follow each other quickly, and no time passes between the lines of a scenario. */
async function afterPause(stage: Rehearsal, cues: readonly Cue[], scene: Scene): Promise<void> {
  await stage.play({ type: 'wait', duration: micros(2_000_000) })
  await withAllTimers(stage, cues, scene)
}

/** Before each cue, lets messages flow until the servers are as near as possible to those of the run. */
async function playLoosely(stage: Rehearsal, cues: readonly Cue[], scene: Scene): Promise<void> {
  const mostSteps = Math.max(scene.story.length, stage.story().length + 1)
  for (const cue of cues) {
    const faults = (before: World) =>
      stage.story().length > mostSteps ? Infinity : distance(stage.world(), before)
    await playBest(stage, plainFlows, () => faults(cue.before))
    await playCue(stage, cue)
  }
}

/** Limits in bytes that a short run never reaches, unless the user has lowered them. */
const limits: readonly string[] = [
  'maxInflightBytes',
  'maxAppendBytes',
  'maxUncommittedBytes',
  'snapshotThresholdBytes',
  'maxSnapshotPiece',
]

function withoutUsualLimits(statement: Statement): readonly Statement[] {
  if (statement.type !== 'opt') return [statement]
  const settings = statement.settings.filter(
    ({ key, value }) => !limits.includes(key) || value !== Reflect.get(defaultRaftOptions, key),
  )
  return settings.length === 0 ? [] : [{ type: 'opt', settings }]
}

function isByUser(cue: Cue): boolean {
  return cue.type === 'message' ? cue.isByHand : cue.type !== 'timer'
}
