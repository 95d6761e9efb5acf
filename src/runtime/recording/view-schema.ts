import * as v from 'valibot'

import type { SetBreakpoint } from './breakpoint'
import { breakpointSchema } from './breakpoint-code'
import { maxPauses } from './codec-header'
import * as part from './schema-parts'
import {
  maxTestSteps,
  readName,
  type BesideBranch,
  type SharedRun,
  type StageView,
  type Selection,
} from './shared-run'
import { readHash } from './opening-moment'

const { client, count, messageId, peer, server, typed } = part

const selection = v.variant('type', [
  typed('server', { server }),
  typed('link', { a: peer, b: peer }),
  typed('message', { id: messageId }),
  typed('entry', { server, index: count }),
  typed('client', { client, serial: v.optional(count) }),
  typed('event', { event: count }),
])

const breakpoints = v.pipe(
  v.array(v.object({ id: count, breakpoint: breakpointSchema, isOn: v.boolean() })),
  v.maxLength(100),
)
const stage = v.picklist(['ring', 'space', 'history', 'compare'])

/** Reads a selection; null if it is invalid. */
export function readSelection(value: unknown): Selection | null {
  const parsed = v.safeParse(selection, value)
  // Brands exist only for the compiler.
  return parsed.success ? (parsed.output as unknown as Selection) : null
}

/** Null if these are not valid breakpoints. */
export function readBreakpoints(value: unknown): readonly SetBreakpoint[] | null {
  const parsed = v.safeParse(breakpoints, value)
  return parsed.success ? (parsed.output as unknown as readonly SetBreakpoint[]) : null
}

export function readStage(value: unknown): StageView {
  return v.is(stage, value) ? value : 'ring'
}

const testSteps = v.pipe(
  v.array(v.object({ event: count, text: v.string() })),
  v.maxLength(maxTestSteps),
)

/** The field of a run with the steps of its test; no field if the value is invalid. */
export function readTestSteps(value: unknown): Pick<SharedRun, 'testSteps'> {
  if (!v.is(testSteps, value)) return {}
  return { testSteps: value.map(({ event, text }) => ({ event, text: readName(text, 200) ?? '' })) }
}

const stood = v.pipe(v.array(count), v.maxLength(maxPauses))
const beside = v.object({
  parting: count,
  isShown: v.boolean(),
  isFirst: v.boolean(),
  showsEnds: v.exactOptional(v.boolean()),
  hash: v.string(),
  stood,
  name: v.optional(v.unknown()),
})

/** The events at which time was paused; none if the value is invalid. */
export function readPauses(value: unknown): readonly number[] {
  return v.is(stood, value) ? value : []
}

/** A branch beside a run, without its records; null if it is invalid. */
export function readBeside(value: unknown): BesideBranch | null {
  const parsed = v.safeParse(beside, value)
  if (!parsed.success) return null
  const { name, hash, ...found } = parsed.output
  return { ...found, name: readName(name), hash: readHash(hash), records: [] }
}
