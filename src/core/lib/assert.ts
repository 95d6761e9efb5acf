/** Reports a bug: something that the code relies on is not true. Never used for bad input. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError'
}

/** Throws if a condition that the code relies on is false. Never for bad input. */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message)
}

/** Ends every `switch` over a closed union, so that a missing case is a type error. */
export function unreachable(value: never): never {
  throw new AssertionError(`unreachable: ${JSON.stringify(value)}`)
}
