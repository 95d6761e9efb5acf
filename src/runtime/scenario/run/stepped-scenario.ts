import type { Cluster } from '../../cluster/cluster'
import { isAction } from '../language/keywords'
import type { ScenarioLine, Scenario } from '../language/syntax'
import type { ScenarioError } from '../language/reading'
import { runScenario, type ScenarioGate } from './run'
import type { ShowEvent } from './start-scenario'

/** The progress of a scenario. */
export interface SteppedState {
  /**
   * waiting: for `step` or `goOn`; done: the last line was reached; failed: a line could not be
   * carried out; stopped: by the user.
   */
  readonly status: 'running' | 'waiting' | 'done' | 'failed' | 'stopped'
  /** The number of the line that runs now or comes next; null if there is none. */
  readonly next: number | null
  readonly lines: readonly DoneLine[]
  readonly failures: readonly ScenarioError[]
  readonly hasExpectations: boolean
}

/**
 * A line that was carried out, and its effects. Lines that declare the initial state are not
 * listed.
 */
interface DoneLine {
  readonly number: number
  readonly text: string
  readonly says: readonly string[]
}

export interface SteppedScenario {
  /** Carries out the next line. */
  step(): void
  /** Carries out all remaining lines. */
  goOn(): void
  /** Stops after the current line. */
  stop(): void
}

export interface SteppedOptions {
  readonly scenario: Scenario
  readonly cluster: Cluster
  /** Runs all lines without waiting between them. */
  readonly isFree: boolean
  /** Awaited before each line, to make the cluster show its present. */
  readonly prepare: () => Promise<void>
  readonly showEvent?: ShowEvent
  readonly told: (state: SteppedState) => void
  /** Called for errors that no scenario can cause, such as a closed cluster. */
  readonly onError: (error: unknown) => void
}

/** Runs a scenario line by line at the user's pace. It does not pause at declarations. */
export function startSteppedScenario(options: SteppedOptions): SteppedScenario {
  const { scenario, cluster, prepare, told, onError } = options
  let isFree = options.isFree
  let isStopped = false
  /** The number of further lines that may run. */
  let wanted = isFree ? 0 : 1
  let release = () => {}
  let state: SteppedState = {
    status: 'running',
    next: null,
    lines: [],
    failures: [],
    hasExpectations: scenario.lines.some(({ statement }) => statement?.type === 'expect'),
  }

  function change(changed: Partial<SteppedState>): void {
    state = { ...state, ...changed }
    told(state)
  }

  async function before(line: ScenarioLine): Promise<boolean> {
    if (!isAction(line.statement)) return !isStopped
    if (!isFree && wanted === 0) {
      change({ status: 'waiting', next: line.number })
      await new Promise<void>((resolve) => (release = resolve))
    }
    if (isStopped) return false
    wanted = Math.max(0, wanted - 1)
    change({ status: 'running', next: line.number })
    await prepare()
    return true
  }

  const gate: ScenarioGate = {
    before,
    after(line, { transcript, failures }) {
      if (!isAction(line.statement)) return
      const says = transcript.followed.flatMap((each) => (each.says === '' ? [] : [each.says]))
      const done = { number: line.number, text: transcript.line, says }
      change({ lines: [...state.lines, done], failures: [...state.failures, ...failures] })
    },
  }
  runScenario(scenario, cluster, gate, options.showEvent).then(({ isWhole }) => {
    change({ status: isWhole ? 'done' : isStopped ? 'stopped' : 'failed', next: null })
  }, onError)

  return {
    step() {
      wanted++
      release()
    },
    goOn() {
      isFree = true
      release()
    },
    stop() {
      isStopped = true
      release()
    },
  }
}
