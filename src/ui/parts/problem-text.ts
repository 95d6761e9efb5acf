import { RequestError } from '../../core/lib/request-error'
import { reasonOf } from '../../core/lib/reason-of'

/** The cluster's own message for a refused request. Any other error is a bug of the playground. */
export function problemText(error: unknown): string {
  if (error instanceof RequestError) return error.message
  return `Unexpected error: ${reasonOf(error)}`
}
