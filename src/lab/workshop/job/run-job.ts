import { type Departure, departures } from '../checks/departures'
import { limits } from '../limits'
import type { Job, Program } from '../protocol'
import type { Note, Outcome, Progress } from '../reports'
import type { Setting } from '../search/run'
import { replay, type Result, runSeed } from '../search/schedule'
import { seekHarm } from '../search/seek-harm'
import { shrink } from '../search/shrink'
import { addCoverage, emptyCoverage } from './coverage'
import { explainDeparture, explainFailure } from './explain'

/**
 * The engine's one entry. It replays the last failure, and then searches the seeds until one fails. The outcome depends
 * only on the code and the job. It needs neither the DOM nor Node.
 */
export function runJob(program: Program, job: Job, report: (progress: Progress) => void): Outcome {
  const { stage, seeds, replay: last, reportsMoves } = job
  let progress: Progress = { phase: 'searching', seed: seeds.from, isReplay: false, passed: 0 }
  const setting: Setting = {
    program,
    stage,
    onMove: reportsMoves ? (move) => report({ ...progress, move }) : undefined,
  }
  const coverage = emptyCoverage(stage)
  const notes = new Map<Departure, Note>()

  function failed(result: Result): Outcome {
    progress = { ...progress, phase: 'shrinking' }
    return (
      refusalOf(setting, result) ?? failureOf(setting, result, progress, () => report(progress))
    )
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
    addNotes(notes, setting, result)
  }
  return { type: 'passed', coverage, notes: [...notes.values()] }
}

function addNotes(notes: Map<Departure, Note>, setting: Setting, { run, schedule }: Result): void {
  for (const departure of departures) {
    if (notes.has(departure)) continue
    const step = run.steps.find((each) => !each.isCut && departure.clueIn(each) !== null)
    if (step !== undefined)
      notes.set(departure, explainDeparture(setting, schedule, step.index, departure))
  }
}

/** The outcome of a failed run that says nothing about the Raft, or null. */
function refusalOf(setting: Setting, { run, schedule, missedGoal }: Result): Outcome | null {
  const { thrown, moves } = run
  if (thrown === null) {
    const line = run.deferredAt
    const message =
      'A handler must finish its work before it returns. What waits for a promise never runs here'
    return line === undefined || missedGoal === null ? null : { type: 'limit', message, line }
  }
  if (!thrown.isLimit && moves.length > 0) return null
  const line = explainFailure(setting, schedule)?.explanation.codeLines[0] ?? null
  return { type: thrown.isLimit ? 'limit' : 'error', message: thrown.message, line }
}

function failureOf(
  setting: Setting,
  result: Result,
  { isReplay, passed }: Progress,
  onRun: () => void,
): Outcome {
  const failsAlike = ({ failure, run }: Result) =>
    failure === result.failure && run.thrown?.isLimit !== true
  const schedule = shrink(setting, result.schedule, failsAlike, onRun)
  const withHarm = seekHarm(setting, replay(setting, schedule), onRun)
  onRun()
  const explained = explainFailure({ ...setting, goesOn: withHarm !== null }, withHarm ?? schedule)
  if (explained === null) {
    const message =
      'A run failed, but not when it was repeated. Does the code keep anything outside its own variables?'
    return { type: 'error', message, line: null }
  }
  if (explained.trace.length > limits.traceCharacters) {
    const { text, codeLines } = explained.explanation
    const message = `Seed ${schedule.seed} fails, but its run can't be shown: it has more than ${limits.traceCharacters} characters, which is the limit. ${text}`
    return { type: 'limit', message, line: codeLines[0] ?? null }
  }
  return { type: 'failed', schedule, stage: setting.stage, ...explained, isReplay, passed }
}
