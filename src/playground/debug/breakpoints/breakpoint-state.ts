import { shownName } from '../../../core/invariants/shown-name'
import type { Audit, RecordedStep } from '../../../runtime/cluster/cluster'
import type { World } from '../../../core/world/world'
import type { Breakpoint, SetBreakpoint } from '../../../runtime/recording/breakpoint'
import { hitBy } from './hits'

/** The breakpoints, and what they have seen of the run. */
export interface BreakpointState {
  breakpoints(): readonly SetBreakpoint[]
  /** Replaces the breakpoints. Those that are new or were switched on look at events after `at`. */
  set(breakpoints: readonly SetBreakpoint[], at: number): void
  /**
   * Adds a temporary breakpoint, which looks at events after `at`. Returns a function that removes
   * it.
   */
  arm(breakpoint: Breakpoint, at: number): () => void
  /** Starts again for another run, whose events are numbered anew. */
  begin(): void
  /** Whether there are breakpoints that must check every event. */
  isLooking(): boolean
  /** The first breakpoint hit by a past event; `before` is the world it happened to. */
  hit(before: World, step: RecordedStep): Hit | null
  /** The same for a new event. Breakpoints that were set after it ignore it. */
  hitNow(before: World, step: RecordedStep): Hit | null
  /**
   * The hit for an invariant that was already found broken at this event, if a breakpoint waits for
   * one.
   */
  broken(violations: Audit['violations'], event: number): Hit | null
  /** The violations of a run that were not reported before. */
  newViolations(run: string, violations: Audit['violations']): Audit['violations']
}

export interface Hit {
  readonly sentence: string
  readonly breakpoint: Breakpoint
}

/** A breakpoint that is on, and the event after which it looks. */
interface Looked {
  readonly breakpoint: Breakpoint
  readonly after: number
}

export function createBreakpointState(): BreakpointState {
  let set: readonly SetBreakpoint[] = [{ id: 1, breakpoint: { type: 'violation' }, isOn: true }]
  let on: readonly Looked[] = set.map(({ breakpoint }) => ({ breakpoint, after: 0 }))
  let armed: Looked | null = null
  let reported = { run: '', count: 0 }

  function all(): readonly Looked[] {
    return armed === null ? on : [...on, armed]
  }

  function looked(): readonly Looked[] {
    return all().filter(({ breakpoint }) => breakpoint.type !== 'violation')
  }

  function first(those: readonly Looked[], before: World, step: RecordedStep): Hit | null {
    for (const { breakpoint } of those) {
      const sentence = hitBy(breakpoint, before, step)
      if (sentence !== null) return { sentence, breakpoint }
    }
    return null
  }

  return {
    breakpoints: () => set,
    set(breakpoints, at) {
      set = breakpoints
      on = breakpoints
        .filter(({ isOn }) => isOn)
        .map(({ breakpoint }) => {
          const known = on.find((each) => each.breakpoint === breakpoint)
          return known ?? { breakpoint, after: at }
        })
    },
    arm(breakpoint, at) {
      armed = { breakpoint, after: at }
      return () => {
        armed = null
      }
    },
    begin() {
      on = on.map(({ breakpoint }) => ({ breakpoint, after: 0 }))
      if (armed !== null) armed = { ...armed, after: 0 }
    },
    isLooking: () => looked().length > 0,
    broken(violations, event) {
      const violation = violations.find((each) => each.event === event)
      const isOn = all().some(({ breakpoint }) => breakpoint.type === 'violation')
      if (violation === undefined || !isOn) return null
      return { sentence: `${shownName(violation)} is violated`, breakpoint: { type: 'violation' } }
    },
    hit: (before, step) => first(looked(), before, step),
    hitNow(before, step) {
      return first(
        looked().filter(({ after }) => step.event > after),
        before,
        step,
      )
    },
    newViolations(run, violations) {
      const known = reported.run === run ? reported.count : 0
      reported = { run, count: violations.length }
      return violations.slice(known)
    },
  }
}
