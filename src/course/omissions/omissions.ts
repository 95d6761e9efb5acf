/**
 * By name, the lessons that show the damage for lines of Figure 2 that have no switch. The servers obey every rule. A
 * fault, or a timer that never fires, stands in for the missing line, and the first sentences say so.
 */
export const omissions: ReadonlyMap<string, string> = new Map(
  Object.entries(
    import.meta.glob<string>('./*.raft', { query: '?raw', import: 'default', eager: true }),
  ).map(([path, text]) => [path.slice('./'.length, -'.raft'.length), text]),
)
