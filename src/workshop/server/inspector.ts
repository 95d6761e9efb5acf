import type { Probe, Program } from '../protocol'
import { codeLinesOf } from './code-line'
import { Misuse } from './learner-values'
import { literalOf } from './literal'
import type { Inspection, Stack } from './step'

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
  /** While a step is traced: the variables at the last statement, and where that was. */
  private traced: { readonly values: ReadonlyMap<string, string>; readonly stack: Stack } | null =
    null
  private statements = 0

  constructor(program: Program) {
    this.program = program
  }

  begin(inspection: Inspection | null, isTraced: boolean): void {
    this.inspection = inspection
    this.statements = 0
    this.traced = isTraced ? { values: this.values(), stack: [] } : null
  }

  end(): void {
    if (this.traced !== null) this.trace(this.traced.stack, [])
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
    const values = this.values()
    for (const [name, value] of values)
      if (value !== this.traced?.values.get(name))
        this.inspection?.changes.push({ name, stack: author })
    this.traced = this.statements < maxTracedStatements ? { values, stack } : null
  }
}
