import type { Probe, Program } from '../protocol'
import { codeLinesOf } from './code-line'
import { lookUp, Misuse } from './learner-values'
import { literalOf } from './literal'
import type { Change, Inspection, Stack, Step } from './step'

const maxVariables = 40
/** Tracing reads all variables at each statement, so it ends after so many. */
const maxTracedStatements = 1000
/** After a mistake, code may loop for ever on a state that it does not expect. That must not hide the mistake. */
const maxStatementsAfterMistake = 1_000_000

/** Follows one server's code from statement to statement. It records only in a step that is shown. */
export class Inspector implements Probe {
  /** The first line that left work to a promise. */
  deferredAt: number | null = null
  /** What the code has thrown, also in an async function. */
  readonly errors: unknown[] = []
  isAfterMistake = false
  private readonly program: Program
  private variables: Readonly<Record<string, unknown>> = {}
  private inspection: Inspection | null = null
  /** While a step is traced: the last statement and its callers. */
  private traced: { readonly step: Step; readonly stack: Stack } | null = null
  /** Since the server's start: the changes, and the last value of each item. */
  private changes: Change[] = []
  private readonly known = new Map<string, string>()
  private readonly ids: readonly string[]
  private statements = 0

  constructor(program: Program, ids: readonly string[]) {
    this.program = program
    this.ids = ids
  }

  begin(step: Step, isTraced: boolean): void {
    this.inspection = step.inspection
    this.statements = 0
    this.traced = isTraced ? { step, stack: [] } : null
    // No line is known for what has changed in steps that were not traced.
    this.trace([], [])
  }

  end(): void {
    this.trace(this.traced?.stack ?? [], [])
    if (this.inspection !== null) this.inspection.changes = [...this.changes]
    this.inspection = null
    this.traced = null
  }

  /** The variables that have a value which is no function. */
  values(): Map<string, string> {
    const values = new Map<string, string>()
    for (const name of Object.keys(this.variables)) {
      try {
        const value = this.variables[name]
        if (typeof value !== 'function' && values.size < maxVariables)
          values.set(name, literalOf(value))
      } catch {
        // Its declaration has not run yet.
      }
    }
    return values
  }

  /** The lines that are running now, if the step is shown. */
  stack(): Stack {
    return this.inspection === null ? [] : codeLinesOf(new Error(), this.program)
  }

  watch(variables: Readonly<Record<string, unknown>>): void {
    this.variables = variables
    this.changes = []
    this.known.clear()
  }

  enter(firstLine: number, lastLine: number): void {
    if (++this.statements > maxStatementsAfterMistake && this.isAfterMistake)
      throw new Error('The handler does not return')
    if (this.inspection === null) return
    for (let line = firstLine; line <= lastLine; line++) this.inspection.ranLines.add(line)
    if (this.traced !== null) this.trace(this.traced.stack, this.stack())
  }

  leave(firstLine: number): void {
    if (this.traced === null) return
    const stack = [firstLine, ...this.stack().slice(1)]
    this.trace(stack, stack)
    // An assignment that repeats the declared value takes the blame from the declaration.
    const [, assigned] = /^\s*(\w+)\s*=[^=>]/.exec(this.program.lines[firstLine - 1] ?? '') ?? []
    const [declaration, later] = this.changes.filter(({ name }) => name === assigned)
    if (declaration !== undefined && later === undefined)
      this.changes[this.changes.indexOf(declaration)] = { ...declaration, stack }
  }

  returnsEarly(line: number): void {
    if (this.inspection !== null) this.inspection.earlyReturn = line
  }

  defers(line: number): void {
    this.deferredAt ??= line
  }

  rejects(error: unknown, mayBeHandled = false): void {
    const isSlip = [ReferenceError, TypeError, Misuse].some((type) => error instanceof type)
    if (mayBeHandled && !isSlip) throw error
    this.errors.push(error)
  }

  /** Ascribes the changes since the last statement to `author`. */
  private trace(author: Stack, stack: Stack): void {
    if (this.traced === null) return
    const { step } = this.traced
    for (const [name, whole] of this.values()) {
      if (whole === this.known.get(name)) continue
      const table = this.variables[name]
      const items = this.ids
        .filter((id) => lookUp(table, id) !== undefined)
        .map((id) => [`${name} for ${id}`, literalOf(lookUp(table, id))] as const)
      for (const [item, value] of [[name, whole] as const, ...items]) {
        if (value !== this.known.get(item))
          this.changes.push({ name, item, value, step, stack: author })
        this.known.set(item, value)
      }
    }
    this.traced = this.statements < maxTracedStatements ? { step, stack } : null
  }
}
