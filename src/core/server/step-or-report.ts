import type { Micros } from '../raft/index'
import type { Server, Input } from './server'
import { step, type Step } from './step'

/**
 * Runs a step. An exception is a bug, so the inputs that caused it are reported before it is thrown again.
 */
export function stepOrReport(
  server: Server,
  now: Micros,
  inputs: readonly Input[],
  tell: () => void,
): Step {
  try {
    return step(server, now, inputs)
  } catch (error) {
    tell()
    throw error
  }
}
