/**
 * A request that cannot be carried out: unknown server, empty key, a rate out of range. The message
 * is one sentence.
 */
export class RequestError extends Error {
  override readonly name = 'RequestError'
}
