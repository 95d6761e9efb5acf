/**
 * The points within a step where a server can crash. A step is computed and reported, then its messages are
 * sent and its write is issued. Later the write completes, and the server is told.
 */
export const crashPoints = [
  /** Between two steps. A write in progress is lost. */
  'idle',
  /** The step was computed but not reported. */
  'beforeReport',
  /** The step was reported, but none of its effects happened. */
  'afterReport',
  /** Only some of its messages were sent. */
  'halfSends',
  /** All its messages were sent, but its write was not issued. */
  'beforeWrite',
  /** The write was issued but never completed. */
  'writeLost',
  /** Only half of the write's first record was written, and none of the others. */
  'writeTorn',
  /** The write is durable, but the server was not told. */
  'writeLanded',
] as const

export type CrashPoint = (typeof crashPoints)[number]
