import { parse } from 'acorn'

// oxlint-disable-next-line import/default -- The build answers with the text of the bundled script.
import engine from '../../../../workers/workshop.worker.ts?script'
import { limits } from '../limits'
import type { Job } from '../protocol'
import { readReport, type Outcome, type Progress } from '../reports'
import { withoutShebang, wrapSource } from './wrap-source'

/** Runs a script where it can be ended at any time. Returns a function that ends it. */
export type StartThread = (script: string, onEvent: (event: ThreadEvent) => void) => () => void

export type ThreadEvent =
  | { readonly type: 'posted'; readonly text: string }
  /** The thread has died. */
  | { readonly type: 'threw'; readonly message: string }
  | Blocked

/** The host of the site doesn't let the code run. The message says what to change. */
interface Blocked {
  readonly type: 'blocked'
  readonly message: string
}

/** How a job ended. A syntax error is an `error`. */
export type Ending =
  | Outcome
  | { readonly type: 'endless'; readonly message: string; readonly seed: number }
  | Blocked
  | { readonly type: 'stopped' }

export interface Watcher {
  readonly onProgress?: (progress: Progress) => void
  readonly signal?: AbortSignal | undefined
}

/** The longest report as JSON. It has room for a trace with its quotation marks escaped, and for its moves. */
export const maxReportLength = 3 * limits.traceCharacters
/** A job may send this many reports, and one more for each seed. */
const maxReports = 1_000_000

/** Time is counted in ticks, so that a computer that sleeps or stalls doesn't blame the code. */
const tickMs = 250
/** How long a thread may be silent. Code that is only slow is run again with `growth` times the patience, up to `most`. */
const silentTicks = { toStart: 120, first: 8, growth: 4, most: 128 } as const

/** Runs a learner's file in a thread, which is ended if it falls silent. Nothing that it sends is trusted. */
export async function watchJob(
  start: StartThread,
  code: string,
  job: Job,
  watcher: Watcher = {},
): Promise<Ending> {
  if (code.length > limits.codeCharacters)
    return failure(
      `The code is longer than ${limits.codeCharacters.toLocaleString('en')} characters.`,
    )
  const syntaxError = syntaxErrorIn(code)
  if (syntaxError !== null) return syntaxError
  for (
    let ticks: number = silentTicks.first;
    ticks <= silentTicks.most;
    ticks *= silentTicks.growth
  ) {
    const ending = await attempt({ start, code, job, ticks, ...watcher })
    if (ending.type !== 'silent') return ending
    // The same run again, with a report before each handler, tells an endless loop from slow code.
    const { seed, isReplay, passed } = ending.last
    const replay = isReplay ? job.replay : undefined
    const oneSeed = { ...job, seeds: { from: seed, to: seed }, replay, reportsMoves: true }
    const rerun = await attempt({ start, code, job: oneSeed, ticks, signal: watcher.signal })
    if (rerun.type === 'silent') return { type: 'endless', seed, message: loopText(rerun.last) }
    if (rerun.type === 'failed') return { ...rerun, passed }
    if (rerun.type !== 'passed') return rerun
  }
  return failure(
    `The code is too slow: one run takes over ${(silentTicks.most * tickMs) / 1000} s.`,
  )
}

function loopText({ move }: Progress): string {
  const where =
    move === undefined
      ? 'The code does not return'
      : `${move.handler} does not return when ${move.text}`
  return `${where.replace(/^the /u, 'The ')}. Is there an endless loop?`
}

interface Attempt extends Watcher {
  readonly start: StartThread
  readonly code: string
  readonly job: Job
  /** The longest silence between two reports. */
  readonly ticks: number
}

type AttemptEnding = Ending | { readonly type: 'silent'; readonly last: Progress }

function attempt({ start, code, job, ticks, onProgress, signal }: Attempt): Promise<AttemptEnding> {
  if (signal?.aborted === true) return Promise.resolve({ type: 'stopped' })
  return new Promise((resolve) => {
    let last: Progress | null = null
    let ticksLeft: number = silentTicks.toStart
    let reportsLeft = maxReports + job.seeds.to - job.seeds.from
    const onAbort = () => end({ type: 'stopped' })
    const timer = setInterval(() => {
      ticksLeft--
      if (ticksLeft >= 0) return
      end(last === null ? failure('The code did not start.') : { type: 'silent', last })
    }, tickMs)
    const stopThread = start(scriptOf(code, job), (event) => {
      if (event.type === 'blocked') return end(event)
      if (event.type === 'threw') return end(failure(event.message))
      const report = reportsLeft-- > 0 ? readReport(event.text) : null
      if (report === null) return end(failure('The code sent a report of its own, or too many.'))
      if ('outcome' in report) return end(report.outcome)
      last = report.progress
      ticksLeft = ticks
      onProgress?.(last)
    })
    signal?.addEventListener('abort', onAbort)
    function end(ending: AttemptEnding): void {
      clearInterval(timer)
      signal?.removeEventListener('abort', onAbort)
      stopThread()
      resolve(ending)
    }
  })
}

/** The learner's lines come first, so that they keep their numbers. */
function scriptOf(code: string, job: Job): string {
  return `const workshopProgram = ${wrapSource(code)}, workshopJob = ${JSON.stringify(job)};(() => {'use strict';${engine}})()`
}

function failure(message: string): Outcome {
  return { type: 'error', message, line: null }
}

/** The first syntax error of a learner's file, or null. Firefox doesn't say why a worker's script fails to parse. */
function syntaxErrorIn(code: string): Outcome | null {
  const strict = "'use strict';"
  const script = strict + withoutShebang(code)
  try {
    parse(script, { ecmaVersion: 2024 })
    return null
  } catch (error) {
    const { message, pos, loc } = error as SyntaxError & { pos: number; loc?: { line: number } }
    const token = /^(?:[\w$]+|\S)/u.exec(script.slice(pos))?.[0]
    const reason = message
      .replace(/ \(\d+:\d+\)$/u, '')
      .replace(/^Unexpected token$/u, () =>
        token === undefined
          ? 'The file ends before every bracket is closed'
          : `Unexpected ${token}`,
      )
      .replace(
        /^.import. and .export.+/u,
        'The file is one plain script, without imports or exports',
      )
    return { type: 'error', message: `SyntaxError: ${reason}`, line: loc?.line ?? null }
  }
}
