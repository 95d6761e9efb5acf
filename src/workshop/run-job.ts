import type { JsonObject } from '../judge/traces/trace'
import { findOmission } from './duties'
import { firstDifference } from './learner-values'
import {
  type Coverage,
  limits,
  type Outcome,
  type Progress,
  type RunJob,
  type Schedule,
} from './protocol'
import { crashes, type Run, type Setting } from './run'
import { type Lack, replay, type Result, runSeed } from './schedule'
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
    if (thrown !== null && steps.length <= ids.length) return { type: 'error', ...thrown }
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
    report((progress = { ...progress, seed: last.seed, isReplay: true }))
    const result = replay(setting, last)
    if (result.failure !== null) return failed(result)
  }
  for (let seed = seeds.from; seed <= seeds.to; seed++) {
    report((progress = { phase: 'searching', seed, isReplay: false, passed: coverage.runs }))
    const result = runSeed(setting, seed)
    if (result.failure !== null) return failed(result)
    addCoverage(coverage, result.run)
  }
  return { type: 'passed', coverage }
}

function addCoverage(coverage: Coverage, { steps, sent, ids }: Run): void {
  const delivered = new Set<number>()
  let committed = 0
  for (const { move, before, after, got } of steps.slice(ids.length)) {
    if (got !== null && delivered.has(got.id)) coverage.duplicated++
    if (got !== null) delivered.add(got.id)
    if (after.role === 'leader' && before.role !== 'leader') coverage.leaders++
    if (crashes(move)) coverage.crashes++
    else if (after.log !== before.log && firstDifference(before.log, after.log) < before.log.length)
      coverage.conflicts++
    committed = Math.max(committed, after.commitIndex)
    coverage.moves++
  }
  coverage.runs++
  coverage.lost += sent.length - delivered.size
  coverage.committed += committed
}

/** A run that goes on without end is shown for this many moves after its finding. */
const movesAfter = 30

/** The judge finds all else in the lines. That nothing more happens is a `finding` line, at the duty that was left undone. */
function traceOf(setting: Setting, schedule: Schedule): string {
  const shown = (shownSteps: number): Run => replay({ ...setting, shownSteps }, schedule).run
  const { run, failure, lack } = replay(setting, schedule)
  if (lack === null && failure !== 'too-many-messages')
    return textOf(shown(Infinity).recorder.lines)
  const omission = lack && findOmission(run, lack)
  const calmBegins = run.ids.length + schedule.moves.length
  const at = omission
    ? run.steps.indexOf(omission.step)
    : Math.min(run.steps.length, Math.min(calmBegins, 500) + 2 * movesAfter) - 1
  const last = omission ? at + movesAfter : at
  const { steps, recorder } = shown(last + 1)
  const node = omission?.step.move.server ?? lack?.server ?? steps[at]?.move.server
  const symptom =
    lack === null
      ? `The servers go on to send more than ${limits.messagesIn100Ms} messages in 100 ms, or ${limits.messagesPerRun} in all, which are the limits`
      : describeLack(lack)
  const finding = {
    ev: 'finding',
    rule: lack === null ? failure : 'no-progress',
    node,
    text: omission ? `${node} ${omission.text}. ${symptom}` : symptom,
    t: Math.round(steps[at]?.move.at ?? 0),
  }
  return textOf(
    recorder.lines.slice(0, steps[last]?.lines).toSpliced(steps[at]?.lines ?? 0, 0, finding),
  )
}

const textOf = (lines: readonly JsonObject[]): string =>
  lines.map((line) => `${JSON.stringify(line)}\n`).join('')

function describeLack({ what, server, connected, from, to }: Lack): string {
  const lacks = {
    leader: 'they have no lasting leader that all follow',
    replicated: `a new command is not in ${server}'s log`,
    applied: `${server} has not applied a new command`,
    answered: 'a new command has no answer',
  }
  const names = `${connected.slice(0, -1).join(', ')} and ${connected.at(-1)}`
  return `After ${Math.round((to - from) / 1000)} s in which ${names} hear each other, ${lacks[what]}`
}
