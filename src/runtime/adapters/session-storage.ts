/** One value that survives a reload of this tab. It is written at once, so it can be saved while the page ends. */
export interface SessionValue {
  load(): unknown
  /** Null removes it. */
  save(value: unknown): void
}

/** If storage is blocked, full or damaged, the value is lost. */
export function createSessionValue(key: string): SessionValue {
  return {
    load() {
      try {
        return JSON.parse(sessionStorage.getItem(key) ?? 'null')
      } catch {
        return null
      }
    },
    save(value) {
      try {
        sessionStorage.removeItem(key)
        if (value !== null) sessionStorage.setItem(key, JSON.stringify(value))
      } catch {
        // The page ends, so there is nobody to tell.
      }
    },
  }
}
