/** The stores of a server's database: one hard state, and snapshots and segments by serial number. */
export const storeNames = ['hardState', 'snapshots', 'segments'] as const

/** The key of the only record in the store `hardState`. */
export const hardStateKey = 'current'
