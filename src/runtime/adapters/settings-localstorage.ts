/** Small settings of this browser: texts by name. If storage is blocked, nothing is kept. */
export interface Settings {
  load(name: string): unknown
  save(name: string, value: unknown): void
  names(): readonly string[]
}

/** `site` is the prefix of this site's names, see `nameSite`. */
export function createLocalSettings(prefix: string, site: string): Settings {
  const keyOf = (name: string) => `${prefix}/${site}${name}`
  return {
    names() {
      try {
        const names = Object.keys(localStorage).map((key) => key.slice(key.lastIndexOf('/') + 1))
        return [...new Set(names)].filter((name) => keyOf(name) in localStorage)
      } catch {
        return []
      }
    },
    load(name) {
      try {
        const text = localStorage.getItem(keyOf(name))
        return text === null ? null : JSON.parse(text)
      } catch {
        // Blocked storage and damaged text count as no setting.
        return null
      }
    },
    save(name, value) {
      try {
        localStorage.setItem(keyOf(name), JSON.stringify(value))
      } catch {
        // The setting is lost with the page.
      }
    },
  }
}
