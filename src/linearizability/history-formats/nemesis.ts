import { brief } from '../../core/lib/near-word'
import type { HistoryFault } from '../history'

/** A row of Jepsen's nemesis: its `:f`, and its position among the clients' rows. */
export interface NemesisRow {
  readonly f: string
  readonly at: number
}

/**
 * The faults that the rows of a nemesis show. A fault lasts until the action that ends it by Jepsen's conventions.
 * Any other action lasts from its call to its return, because its meaning is not known.
 */
export function faultsOf(rows: readonly NemesisRow[], lastPosition: number): HistoryFault[] {
  const faults: { label: string; start: number; end: number }[] = []
  /** By the action that will end them. */
  const open = new Map<string, (typeof faults)[number]>()
  for (const { f, start, end } of actionsOf(rows)) {
    const begun = open.get(f)
    if (begun !== undefined) {
      begun.label += ` until ${brief(f)}`
      begun.end = end
      open.delete(f)
      continue
    }
    const fault = { label: brief(f), start, end }
    faults.push(fault)
    const ending = endings.get(f) ?? f.replace(/\bstart\b/, 'stop')
    if (ending !== f && !open.has(ending)) open.set(ending, fault)
  }
  // Beside `kill`, a plain `start` starts servers, and no fault.
  if (rows.some(({ f }) => f === 'kill')) open.delete('stop')
  for (const [ending, fault] of open)
    if (ending.includes('stop')) {
      fault.label += ', never stopped'
      fault.end = Math.max(fault.end, lastPosition)
    }
  return faults
}

const endings = new Map([
  ['kill', 'start'],
  ['pause', 'resume'],
])

/** The call and the return of an action are two rows that look alike. */
function* actionsOf(rows: readonly NemesisRow[]) {
  let returned: NemesisRow | undefined
  for (const [i, row] of rows.entries()) {
    if (row === returned) continue
    returned = rows[i + 1]?.f === row.f ? rows[i + 1] : undefined
    yield { f: row.f, start: row.at, end: (returned ?? row).at }
  }
}
