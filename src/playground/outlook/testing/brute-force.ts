import type { Logs } from './boards'

type Log = Logs[number]

interface State {
  /** The leader's log comes first, if there is a leader. */
  readonly logs: Logs
  readonly hasLeader: boolean
  readonly mayAppend: boolean
  readonly appended: number
}

/**
 * The entries, as `index:term`, that some leader lacks in some future with at most this many new entries. It tries
 * every election and every AppendEntries, and shares no code with the outlook.
 */
export function losableByBruteForce(first: Logs, maxAppended: number): ReadonlySet<string> {
  const entries = new Set(first.flatMap(entriesOf))
  const lost = new Set<string>()
  const seen = new Set<string>()
  const open: State[] = [{ logs: first, hasLeader: false, mayAppend: false, appended: 0 }]
  const highest = Math.max(0, ...first.flat())
  for (let state = open.pop(); state !== undefined; state = open.pop()) {
    const [leader = [], ...followers] = state.logs
    const key = [
      state.mayAppend,
      state.hasLeader,
      state.appended,
      leader,
      ...followers.map(String).sort(),
    ].join(';')
    if (seen.has(key)) continue
    seen.add(key)
    open.push(...elections(state))
    if (!state.hasLeader) continue
    const own = entriesOf(leader)
    for (const entry of entries) if (!own.includes(entry)) lost.add(entry)
    open.push(...replications(state))
    if (state.mayAppend && state.appended < maxAppended) {
      const appended = state.appended + 1
      const logs = [[...leader, highest + appended], ...followers]
      open.push({ logs, hasLeader: true, mayAppend: false, appended })
    }
  }
  return lost
}

function elections({ logs, appended }: State): readonly State[] {
  const rank = (log: Log) => (log.at(-1) ?? 0) * 1000 + log.length
  return logs.flatMap((log, row) => {
    const votes = logs.filter((voter) => rank(voter) <= rank(log)).length
    const elected = [log, ...logs.toSpliced(row, 1)]
    return votes * 2 > logs.length
      ? [{ logs: elected, hasLeader: true, mayAppend: true, appended }]
      : []
  })
}

function replications(state: State): readonly State[] {
  const [leader = []] = state.logs
  return state.logs.flatMap((log, row) =>
    leader.flatMap((term, at) =>
      log[at] === term ? [] : [{ ...state, logs: state.logs.with(row, leader.slice(0, at + 1)) }],
    ),
  )
}

function entriesOf(log: Log): readonly string[] {
  return log.map((term, at) => `${at + 1}:${term}`)
}
