/** A stretch of world time. */
interface Span {
  readonly fromMs: number
  readonly toMs: number
}

export interface ChaosSample extends Span {
  readonly commitsPerSecond: number
  /** The longest that a command waited, answered or not; null if the page was too busy to measure. */
  readonly latencyMs: number | null
}

interface ChaosFault extends Span {
  readonly kind: string
  readonly text: string
  /** The longest latency from this fault to the next one. */
  readonly latencyMs: number
}

export interface ChaosVerdict {
  readonly verdict: 'pass' | 'fail' | 'unknown'
  readonly reason: string
  /** The event at which it failed, if there is one. */
  readonly event: number | null
}

interface Measured {
  readonly seed: number
  readonly branch: string
  /** Runs the same faults again. It holds the settings, not the recording. */
  readonly link: string
  readonly sent: number
  readonly acknowledged: number
  readonly faults: readonly ChaosFault[]
  readonly samples: readonly ChaosSample[]
}

export type ChaosResult = Measured & ChaosVerdict

export interface ChaosProgress extends Measured {
  readonly plannedFaults: number
  readonly phase: 'starting' | 'fault' | 'calm' | 'healing'
  /** Ends the faults early. Healing and the verdict follow. */
  readonly stop: () => void
}

export interface ChaosState {
  readonly report: ChaosProgress | ChaosResult | null
}

export interface ChaosStore {
  getState(): ChaosState
  setState(state: ChaosState): void
}
