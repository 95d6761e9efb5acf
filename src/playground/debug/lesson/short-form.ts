import { defaultRaftOptions, micros } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { headOf } from '../../../runtime/scenario/from-run/from-run-head'
import { createRequestWriter } from '../../../runtime/scenario/from-run/from-run-requests'
import { createTextWriter } from '../../../runtime/scenario/from-run/from-run-texts'
import { printLine } from '../../../runtime/scenario/language/print'
import type { Statement } from '../../../runtime/scenario/language/syntax'
import type { StoryStep } from '../story/story-step'
import { cuesOf, type Cue } from './cues'
import { expectLine, openingLine, sayLine } from './lesson-lines'
import { distance, fineFlows, joinDeliveries, plainFlows, playCue, type Move } from './moves'
import { isSameStory, startRehearsal, type Rehearsal } from './rehearsal'
import type { Scene, ToldRun } from './told-run'

/** The lines of a lesson, or the first step of the run that short lines can't bring about. */
type ShortForm =
  | {
      readonly type: 'written'
      readonly lines: readonly string[]
      readonly notes: readonly string[]
    }
  | { readonly type: 'stuck'; readonly step: StoryStep }

/** Plays the cues of one step of the story. */
type Plan = (stage: Rehearsal, cues: readonly Cue[], scene: Scene) => Promise<void>

/** The shortest first. */
const plans: readonly Plan[] = [withWinnerOnly, withAllTimers, withEveryMessage, afterPause]

/** More lines are no short form. */
const maxLines = 1500

/**
 * Writes a run with few lines: what the user did, the timers that mattered, and `settle` for the rest. For each step of
 * the story it tries several ways in the simulator, and takes the plainest one that tells the same story.
 */
export async function shortFormOf(
  run: ToldRun,
  breathe: (part: number) => Promise<void>,
): Promise<ShortForm> {
  const short = await write(run, plans, breathe)
  // A short cut in one step may leave a server in a state from which a later step can't follow.
  return short.type === 'written' ? short : write(run, [withEveryMessage, afterPause], breathe)
}

async function write(
  { first, steps, scenes }: ToldRun,
  allowed: readonly Plan[],
  breathe: (part: number) => Promise<void>,
): Promise<ShortForm> {
  const texts = createTextWriter(() => {})
  const head = headOf(first, steps, texts)
  const statements = head.statements.flatMap(withoutUsualLimits)
  const cues = cuesOf(first, steps, createRequestWriter(texts))
  const commands = cues.flatMap((cue) => (cue.type === 'line' ? [cue.statement] : []))
  const stage = startRehearsal([...statements, ...commands])
  try {
    await playAll(stage, statements)
    const lines = [...statements.map(print), '', openingLine(statements)]
    for (const [i, scene] of scenes.entries()) {
      await breathe(i / scenes.length)
      const after = scenes[i - 1]?.step.event ?? 0
      const own = cues.filter(({ event }) => event > after && event <= scene.step.event)
      const known = stage.lines().length
      const told =
        lines.length + own.filter(isByUser).length < maxLines &&
        (await playScene(stage, allowed, own, scene))
      const sentence = stage.story().at(-1)?.sentence
      if (!told || sentence === undefined) return { type: 'stuck', step: scene.step }
      const played = stage.lines().slice(known).map(print)
      lines.push('', ...played, expectLine(stage.world()), sayLine(sentence))
    }
    return { type: 'written', lines, notes: head.notes }
  } finally {
    await stage.close()
  }
}

/** Plays the lines that lead to one step of the story. Returns false if no plan does. */
async function playScene(
  stage: Rehearsal,
  allowed: readonly Plan[],
  cues: readonly Cue[],
  scene: Scene,
): Promise<boolean> {
  const isThere = () => isSameStory(stage.story(), scene.story)
  const faults = () => (isThere() ? faultsOf(stage, scene) : Infinity)
  const flowFaults = () => 1000 * faults() + distance(stage.world(), scene.world)
  const ways = allowed.map((plan): Move => async () => {
    await plan(stage, cues, scene)
    if ((await playBest(stage, plainFlows, flowFaults)) === Infinity)
      await playBest(stage, fineFlows, flowFaults, isThere)
  })
  const restore = await stage.save()
  const known = stage.lines().length
  if ((await playBest(stage, ways, faults)) === Infinity) return false
  const lines = stage.lines().slice(known)
  const joined = joinDeliveries(lines)
  if (joined.length === lines.length) return true
  await restore()
  const versions = [joined, lines].map(
    (each): Move =>
      () =>
        playAll(stage, each),
  )
  return (await playBest(stage, versions, flowFaults)) < Infinity
}

/** Where the story is the same: other words, and a server in an earlier term, which later steps may depend on. */
function faultsOf(stage: Rehearsal, { story, world }: Scene): number {
  const { servers } = stage.world()
  const isBehind = Object.values(world.servers).some(
    ({ id, server }) =>
      (servers[id]?.server?.raft.currentTerm ?? 0) < (server?.raft.currentTerm ?? 0),
  )
  const isReworded = stage.story().at(-1)?.sentence !== story.at(-1)?.sentence
  return (isBehind ? 2 : 0) + (isReworded ? 1 : 0)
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
  for (const cue of cues) {
    const faults = (before: World) =>
      stage.story().length > scene.story.length ? Infinity : distance(stage.world(), before)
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

function print(statement: Statement): string {
  return printLine({ number: 0, statement, columns: [], comment: null })
}
