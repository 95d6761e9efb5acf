import {
  fieldsOf,
  type Breakpoint,
  type BreakpointType,
  type FieldName,
  type SetBreakpoint,
} from '../../../runtime/recording/breakpoint'
import { breakpointCode } from '../../../runtime/recording/breakpoint-code'
import { parsePredicate } from '../../../core/world/predicate/predicate-parse'

/**
 * The contents of the breakpoint form, by field. A field that is missing is empty, or means any. All
 * kinds share the number, as typed.
 */
export type StopDraft = { readonly kind: BreakpointType; readonly number: string } & {
  readonly [Name in FieldName]?: string | null
}

export const firstDraft: StopDraft = {
  kind: 'role',
  role: 'leader',
  number: '',
  message: 'RequestVote',
}

export type MadeStop =
  | { readonly type: 'made'; readonly breakpoint: Breakpoint }
  /** `column` is the position of the mistake in a condition, counted from 1. */
  | { readonly type: 'wrong'; readonly sentence: string; readonly column: number | null }

/** The breakpoint that the form describes, or one sentence that says what is missing or wrong. */
export function breakpointOf(draft: StopDraft): MadeStop {
  const values: Record<string, unknown> = {}
  for (const [name, field] of fieldsOf(draft.kind)) {
    const given = draft[name] ?? null
    if (field.kind === 'number') {
      const number = wholeNumber(draft.number, field.least)
      if (number === null) return wrong(whyNoNumber(field.label, field.least))
      values[name] = number
    } else if (field.kind === 'text') {
      const text = (given ?? '').trim().replace(/\s+/g, ' ')
      if (text === '') return wrong('Write a condition, such as any(S.commit > 3).')
      const parsed = parsePredicate(given ?? '')
      if (parsed.type === 'wrong') {
        const { sentence, column } = parsed
        return { type: 'wrong', sentence, column }
      }
      values[name] = text
    } else values[name] = given
  }
  // The fields and the type have one definition.
  return { type: 'made', breakpoint: { type: draft.kind, ...values } as Breakpoint }
}

function whyNoNumber(label: string, least: number): string {
  const article = /^[AEIOU]/.test(label) ? 'An' : 'A'
  return `${article} ${label.toLowerCase()} is a whole number from ${least} on.`
}

/** The list with the breakpoint in it and switched on. Adds no duplicates. */
export function withBreakpoint(
  breakpoints: readonly SetBreakpoint[],
  breakpoint: Breakpoint,
): readonly SetBreakpoint[] {
  const code = breakpointCode(breakpoint)
  const same = breakpoints.find((other) => breakpointCode(other.breakpoint) === code)
  if (same !== undefined) return switched(breakpoints, same.id, true)
  const id = Math.max(0, ...breakpoints.map((other) => other.id)) + 1
  return [...breakpoints, { id, breakpoint, isOn: true }]
}

export function switched(
  breakpoints: readonly SetBreakpoint[],
  id: number,
  isOn: boolean,
): readonly SetBreakpoint[] {
  return breakpoints.map((other) => (other.id === id ? { ...other, isOn } : other))
}

function wrong(sentence: string): MadeStop {
  return { type: 'wrong', sentence, column: null }
}

function wholeNumber(text: string, least: number): number | null {
  if (!/^[0-9]{1,9}$/.test(text.trim())) return null
  const number = Number(text)
  return number >= least ? number : null
}
