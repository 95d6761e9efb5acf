/**
 * Changes that only the test asks about. Each is a lesson whose first step asks, and whose other steps show a run.
 * No chapter lists them, so that the test is the first place where a learner meets them.
 */
export const whatIfTexts: ReadonlyMap<string, string> = new Map(
  Object.entries(
    import.meta.glob<string>('./*.raft', { query: '?raw', import: 'default', eager: true }),
  ).map(([path, text]) => [`what-if-${path.slice('./'.length, -'.raft'.length)}`, text]),
)
