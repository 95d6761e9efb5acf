import type { Audit, RecordedStep } from '../../../runtime/cluster/cluster'
import type { World } from '../../../core/world/world'
import type { Breakpoint, SetBreakpoint } from '../../../runtime/recording/breakpoint'
import type { Stop } from '../debugger'
import { hitBy } from './hits'

export const firstBreakpoints: readonly SetBreakpoint[] = [
  { id: 1, breakpoint: { type: 'violation' }, isOn: true },
]

/** The breakpoints that are on, and what they have seen of the run. */
export class BreakpointState {
  #on: readonly Looked[] = firstBreakpoints.map(({ breakpoint }) => ({ breakpoint, after: 0 }))
  #armed: Looked | null = null
  #reported = { run: '', count: 0 }

  /** Replaces the breakpoints. Those that are new or were switched on look at events after `at`. */
  set(breakpoints: readonly SetBreakpoint[], at: number): void {
    this.#on = breakpoints
      .filter(({ isOn }) => isOn)
      .map(({ breakpoint }) => {
        const known = this.#on.find((each) => each.breakpoint === breakpoint)
        return known ?? { breakpoint, after: at }
      })
  }

  /** Adds a temporary breakpoint, which looks at events after `at`. Returns a function that removes it. */
  arm(breakpoint: Breakpoint, at: number): () => void {
    this.#armed = { breakpoint, after: at }
    return () => {
      this.#armed = null
    }
  }

  /** Starts again for another run, whose events are numbered anew. */
  begin(): void {
    this.#on = this.#on.map(({ breakpoint }) => ({ breakpoint, after: 0 }))
    if (this.#armed !== null) this.#armed = { ...this.#armed, after: 0 }
  }

  /** Whether there are breakpoints that must check every event. */
  isLooking(): boolean {
    return this.#all().some(({ breakpoint }) => breakpoint.type !== 'violation')
  }

  /** The first breakpoint hit by a past event; `before` is the world it happened to. */
  hit(before: World, step: RecordedStep): Hit | null {
    return firstHit(this.#all(), before, step)
  }

  /** The same for a new event. Breakpoints that were set after it ignore it. */
  hitNow(before: World, step: RecordedStep): Hit | null {
    const earlier = this.#all().filter(({ after }) => step.event > after)
    return firstHit(earlier, before, step)
  }

  /** The hit for an invariant that was already found broken at this event, if a breakpoint waits for one. */
  broken(violations: Audit['violations'], event: number): Hit | null {
    const violation = violations.find((each) => each.event === event)
    const isOn = this.#all().some(({ breakpoint }) => breakpoint.type === 'violation')
    if (violation === undefined || !isOn) return null
    return { sentence: `${violation.invariant} is violated`, breakpoint: { type: 'violation' } }
  }

  /** The violations of a run that were not reported before. */
  newViolations(run: string, violations: Audit['violations']): Audit['violations'] {
    const known = this.#reported.run === run ? this.#reported.count : 0
    this.#reported = { run, count: violations.length }
    return violations.slice(known)
  }

  #all(): readonly Looked[] {
    return this.#armed === null ? this.#on : [...this.#on, this.#armed]
  }
}

export type Hit = Pick<Stop, 'sentence' | 'breakpoint'>

/** A breakpoint that is on, and the event after which it looks. */
interface Looked {
  readonly breakpoint: Breakpoint
  readonly after: number
}

function firstHit(looked: readonly Looked[], before: World, step: RecordedStep): Hit | null {
  for (const { breakpoint } of looked) {
    const sentence = hitBy(breakpoint, before, step)
    if (sentence !== null) return { sentence, breakpoint }
  }
  return null
}
