import { createStore } from 'zustand/vanilla'

import type { TraceMessage, TraceRun } from '../../judge/trace-run/trace-run'
import { traceTimeline } from '../judge/trace-timeline'
import type { Job } from '../../workshop/protocol'
import type { Progress, Schedule } from '../../workshop/reports'
import { runInFrame } from '../../workshop/sandbox/run-in-frame'
import type { Ending } from '../../workshop/sandbox/watch-job'
import { verdictOf, type WorkshopVerdict } from '../../workshop/verdict'
import type { Failure } from './move-cursor'

/** What the page says about one version of the code. */
export interface Result {
  readonly code: string
  readonly state: 'passed' | 'failed' | 'none'
  readonly title: string
  readonly text: string
  /** The line that failed, if one did. */
  readonly codeLine: number | null
  readonly failure: Failure | null
  readonly pass?: Pass
}

export type Pass = Extract<WorkshopVerdict, { result: 'passed' }>

export interface RunState {
  /** Not null while the code runs. */
  readonly progress: Pick<Progress, 'phase' | 'passed' | 'isReplay'> | null
  readonly result: Result | null
  /** The move of the failure that the user has gone to. */
  readonly move: number | null
  /** The last failure, which the next run tries first. */
  readonly replay?: Schedule
}

export const notRun: RunState = { progress: null, result: null, move: null }

/** The runs, by the key of their draft. They survive a visit to another page, but not a reload. */
export const runStore = createStore<Readonly<Record<string, RunState>>>(() => ({}))

export function updateRun(key: string, change: Partial<RunState>): void {
  runStore.setState((all) => ({ [key]: { ...(all[key] ?? notRun), ...change } }))
}

let running: { readonly key: string; readonly controller: AbortController } | null = null

/** Stops the current run, and runs this code. Returns whether it passed. */
export async function startRun(key: string, code: string, job: Job): Promise<boolean> {
  stopRun()
  const controller = new AbortController()
  const { signal } = controller
  const { replay } = runStore.getState()[key] ?? notRun
  running = { key, controller }
  updateRun(key, {
    progress: { phase: 'searching', passed: 0, isReplay: replay !== undefined },
    result: null,
  })
  const onProgress = (progress: Progress) => updateRun(key, { progress })
  const ending = await runInFrame(code, { ...job, replay }, { onProgress, signal })
  if (signal.aborted || ending.type === 'stopped') return false
  running = null
  const result = resultOf(code, ending)
  updateRun(key, {
    progress: null,
    result,
    move: null,
    ...(ending.type === 'failed' && { replay: ending.schedule }),
  })
  return result.state === 'passed'
}

export function stopRun(): void {
  if (running === null) return
  running.controller.abort()
  updateRun(running.key, { progress: null })
  running = null
}

/** What the page says about a run that was not stopped. */
export function resultOf(code: string, ending: Exclude<Ending, { type: 'stopped' }>): Result {
  const plain = { code, codeLine: null, failure: null }
  if (ending.type === 'blocked')
    return { ...plain, state: 'none', title: 'The code can’t be run here', text: ending.message }
  if (ending.type === 'endless')
    return { ...plain, state: 'failed', title: 'It never ends', text: ending.message }
  const verdict = verdictOf(ending)
  const { title, text } = verdict
  if (verdict.result === 'passed') return { ...plain, state: 'passed', title, text, pass: verdict }
  const { codeLine } = verdict
  if (verdict.result === 'error') return { ...plain, state: 'none', title, text, codeLine }
  const { event, harm, rule } = verdict
  const run = withPlainAnswers(verdict.run)
  const harmEvent =
    harm !== null && harm.move > verdict.moves ? run.moves[harm.move]?.last : undefined
  const violations = [event, harmEvent]
    .filter((each) => each !== undefined)
    .map((each) => ({ type: 'violation', event: each, invariant: rule }) as const)
  const failure = { ...verdict, run, timeline: { ...traceTimeline(run), violations } }
  return { code, state: 'failed', title, text, codeLine, failure }
}

/** A trace has Maelstrom's names for the messages to clients, such as read_ok, which the learner never wrote. */
function withPlainAnswers(run: TraceRun): TraceRun {
  const renamed = new Map<TraceMessage | null, TraceMessage>()
  for (const message of run.messages)
    if (!run.servers.includes(message.to))
      renamed.set(message, {
        ...message,
        name: message.name === 'error' ? 'a refusal' : 'an answer',
      })
  return {
    ...run,
    messages: run.messages.map((message) => renamed.get(message) ?? message),
    steps: run.steps.map((step) => ({
      ...step,
      message: renamed.get(step.message) ?? step.message,
    })),
  }
}
