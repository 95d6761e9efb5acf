import type { JsonObject } from '../judge/traces/trace'
import { findOmission } from './duties'
import { type Entry, firstDifference } from './learner-values'
import {
  type Coverage,
  limits,
  type Outcome,
  type Progress,
  type RunJob,
  type Schedule,
} from './protocol'
import { crashes, type Run, type Setting } from './run'
import { type MissedGoal, replay, type Result, runSeed } from './schedule'
import { shrink } from './shrink'

/** Replays the last failure, and then searches the seeds until one fails. The outcome depends only on the code and the job. */
export const runJob: RunJob = (program, { stage, seeds, replay: last, reportsMoves }, report) => {
  let progress: Progress = { phase: 'searching', seed: seeds.from, isReplay: false, passed: 0 }
  const setting: Setting = {
    program,
    stage,
    onMove: reportsMoves ? (move) => report({ ...progress, move }) : undefined,
  }
  const coverage = {
    runs: 0,
    moves: 0,
    leaders: 0,
    lost: 0,
    duplicated: 0,
    conflicts: 0,
    committed: 0,
    crashes: 0,
  }

  function failed(result: Result): Outcome {
    const { thrown, steps, ids } = result.run
    const threwAtStart = thrown !== null && steps.length <= ids.length
    if (threwAtStart) return { type: 'error', ...thrown }
    progress = { ...progress, phase: 'shrinking' }
    const schedule = shrink(setting, result, () => report(progress))
    report(progress)
    const trace = traceOf(setting, schedule)
    if (trace.length <= limits.traceCharacters)
      return {
        type: 'failed',
        schedule,
        trace,
        isReplay: progress.isReplay,
        passed: progress.passed,
      }
    const message = `Seed ${schedule.seed} fails (${result.failure}), but its trace has more than ${limits.traceCharacters} characters, which is the limit`
    return { type: 'error', message, line: null }
  }

  if (last !== undefined) {
    progress = { ...progress, seed: last.seed, isReplay: true }
    report(progress)
    const result = replay(setting, last)
    if (result.failure !== null) return failed(result)
  }
  for (let seed = seeds.from; seed <= seeds.to; seed++) {
    progress = { phase: 'searching', seed, isReplay: false, passed: coverage.runs }
    report(progress)
    const result = runSeed(setting, seed)
    if (result.failure !== null) return failed(result)
    addCoverage(coverage, result.run)
  }
  return { type: 'passed', coverage }
}

function addCoverage(coverage: Coverage, { steps, sent, ids }: Run): void {
  const delivered = new Set<number>()
  let committed = 0
  for (const { move, before, after, received } of steps.slice(ids.length)) {
    if (received !== null) {
      if (delivered.has(received.id)) coverage.duplicated++
      delivered.add(received.id)
    }
    if (after.role === 'leader' && before.role !== 'leader') coverage.leaders++
    if (crashes(move)) coverage.crashes++
    else if (dropsEntries(before.log, after.log)) coverage.conflicts++
    committed = Math.max(committed, after.commitIndex)
    coverage.moves++
  }
  coverage.runs++
  coverage.lost += sent.length - delivered.size
  coverage.committed += committed
}

function dropsEntries(before: readonly Entry[], after: readonly Entry[]): boolean {
  return after !== before && firstDifference(before, after) < before.length
}

/** A run that is stuck or floods has no natural end, so its trace is cut off. These numbers count steps. */
const shownSteps = {
  afterOmission: 30,
  /** Without an omission, the trace shows the faults up to this step, and then `afterFaults` more steps. */
  maxOfFaults: 500,
  afterFaults: 60,
} as const

/** The trace of a failing schedule, with its moves, lines of code and output. */
function traceOf(setting: Setting, schedule: Schedule): string {
  const result = replay(setting, schedule)
  const isEndless = result.missedGoal !== null || result.failure === 'too-many-messages'
  if (isEndless) return traceOfEndlessRun(setting, schedule, result)
  // The judge finds any other failure in the lines themselves.
  const { run } = replay({ ...setting, shownSteps: Infinity }, schedule)
  return textOf(run.recorder.lines)
}

/** No single line shows that a run is stuck or floods. So a `finding` line says it, at the omission if one is known. */
function traceOfEndlessRun(
  setting: Setting,
  schedule: Schedule,
  { run, failure, missedGoal }: Result,
): string {
  const omission = missedGoal === null ? null : findOmission(run, missedGoal)
  const findingAt =
    omission === null ? lastShownStep(run, schedule) : run.steps.indexOf(omission.step)
  const lastAt = omission === null ? findingAt : findingAt + shownSteps.afterOmission
  const { steps, recorder } = replay({ ...setting, shownSteps: lastAt + 1 }, schedule).run
  const step = steps[findingAt]
  const node = omission?.step.move.server ?? missedGoal?.server ?? step?.move.server
  const symptom =
    missedGoal === null
      ? `The servers go on to send more than ${limits.messagesIn100Ms} messages in 100 ms, or ${limits.messagesPerRun} in all, which are the limits`
      : describeMissedGoal(missedGoal)
  const finding = {
    ev: 'finding',
    rule: missedGoal === null ? failure : 'no-progress',
    node,
    text: omission === null ? symptom : `${node} ${omission.text}. ${symptom}`,
    t: Math.round(step?.move.at ?? 0),
  }
  const lines = recorder.lines.slice(0, steps[lastAt]?.lines)
  return textOf(lines.toSpliced(step?.lines ?? 0, 0, finding))
}

function lastShownStep(run: Run, schedule: Schedule): number {
  const stepsBeforeCalm = run.ids.length + schedule.moves.length
  const count = Math.min(stepsBeforeCalm, shownSteps.maxOfFaults) + shownSteps.afterFaults
  return Math.min(run.steps.length, count) - 1
}

const textOf = (lines: readonly JsonObject[]): string =>
  lines.map((line) => `${JSON.stringify(line)}\n`).join('')

function describeMissedGoal({ goal, server, connected, from, to }: MissedGoal): string {
  const symptoms = {
    leader: 'they have no lasting leader that all follow',
    replicated: `a new command is not in ${server}'s log`,
    applied: `${server} has not applied a new command`,
    answered: 'a new command has no answer',
  }
  const names = `${connected.slice(0, -1).join(', ')} and ${connected.at(-1)}`
  return `After ${Math.round((to - from) / 1000)} s in which ${names} hear each other, ${symptoms[goal]}`
}
