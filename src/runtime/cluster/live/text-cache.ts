/**
 * JSON for another thread, in which a long text that the message before had too is only named. A history is checked
 * again and again as it grows, and would otherwise be copied with all its values each time.
 */
export interface CachedJson {
  /** In place of a long text, it has `{ cached: name }`. */
  readonly json: string
  /** The long texts that the message before did not have, by name. */
  readonly added: ReadonlyMap<string, string>
}

/** In UTF-16 units. */
const longText = 1024

/** The sender's side. The receiver must decode every message, in order. */
export function createCachedEncoder(): (value: unknown) => CachedJson {
  let sent = new Map<string, string>()
  return (value) => {
    const [before, added] = [sent, new Map<string, string>()]
    sent = new Map()
    const json = JSON.stringify(value, (_, text: unknown) => {
      if (typeof text !== 'string' || text.length < longText) return text
      // Not the text itself: V8 hashes a long string by its length alone.
      const name = `${text.length} ${text.slice(0, 32)} ${text.slice(-32)}`
      const known = sent.get(name) ?? before.get(name)
      if (known !== undefined && known !== text) return text
      if (known === undefined) added.set(name, text)
      sent.set(name, text)
      return { cached: name }
    })
    return { json, added }
  }
}

export function createCachedDecoder<T>(): (message: CachedJson) => T {
  let received = new Map<string, string | undefined>()
  return ({ json, added }) => {
    const before = received
    received = new Map()
    return JSON.parse(json, (_, value: { readonly cached?: string } | null) => {
      const name = value?.cached
      if (name === undefined) return value
      received.set(name, added.get(name) ?? before.get(name))
      return received.get(name)
    })
  }
}
