import { observedEntry, unobserved, type ObservedServer } from '../../judge/trace-run/trace-run'
import { clip, commandText, shortNames } from '../../judge/trace-run/trace-words'
import type { TraceEntry } from '../../judge/traces/trace'
import { roleWords } from '../../../ui/parts/server/server-view'
import { minColumns } from '../../../ui/picture/logs/log-columns'
import { fitCell } from '../../../ui/picture/logs/log-layout'
import { fitText, maxCommandLength } from '../../../ui/picture/logs/log-texts'
import type { Column, LogsModel, Piece, RowModel } from '../../../ui/picture/logs/logs-model'
import { isStated, type Cursor, type Scale } from './use-cursor'

/** The entries that the servers have sent or acknowledged, around `prevLogIndex` or the entry of a finding. */
export function traceLogs(
  { run, step, scale }: Cursor,
  prevLogIndex: number | null,
  width: number,
): LogsModel {
  const names = shortNames(run.servers, 6)
  const servers = run.servers.map((id) => step.servers.get(id) ?? unobserved)
  const last = Math.max(prevLogIndex ?? -1, ...servers.map(({ log }) => log?.through ?? -1))
  // A finding may be about one entry in the middle of a long request.
  const finding = step.mark === 'forbidden' ? run.verdict.finding : null
  const firstSent = prevLogIndex === null ? null : prevLogIndex + 1
  const lookedAt = finding?.index ?? firstSent
  return {
    rows: run.servers.map((id, i) => rowOf(id, names[i] ?? id, servers[i] ?? unobserved, scale)),
    content: {
      rows: servers.length,
      head: 'name',
      nameLength: Math.max(...names.map(({ length }) => length)),
      termLength: String(Math.max(...servers.map(({ term }) => term ?? 0))).length,
      valuesLength: 0,
      notesLength: 0,
      hasFoot: true,
      commandLength: maxCommandLength,
      wordsWidth: Math.round(Math.max(96, 0.22 * width)),
    },
    start: run.firstIndex,
    // Without `state` lines, one more column shows that any log may be longer.
    end: Math.max(run.firstIndex + minColumns - 1, isStated(step) ? last : last + 1),
    // Where few columns fit, the focus is the last entry in view.
    focus: lookedAt === prevLogIndex ? firstSent : lookedAt,
    lookedAt,
  }
}

/** The last entries of a log that may be in view. */
const lastEntries = 32

/** The terms of a step's servers, and then those at the ends of their logs. */
export function termsInTrace({ step }: Cursor): readonly number[] {
  const servers = [...step.servers.values()]
  const ofLogs = servers.flatMap((server) =>
    Array.from({ length: lastEntries }, (_, i) => (server.log?.through ?? 0) - i).flatMap(
      (index) => observedEntry(server, index)?.term ?? [],
    ),
  )
  return [...servers.flatMap(({ term }) => term ?? []), ...ofLogs]
}

function rowOf(id: string, name: string, server: ObservedServer, scale: Scale): RowModel {
  const { role, term, log, commit } = server
  // Only `state` lines tell where a log ends.
  const lastIndex = log !== null && 'stated' in log ? log.through : null

  const cellOf: RowModel['cellOf'] = (piece, width, layout) => {
    const index = piece.first
    const entry = observedEntry(server, index)
    if (index > (lastIndex ?? Infinity)) return {}
    if (entry === null) return { label: `${id}, index ${index}, unknown` }
    const isCommitted = commit !== null && index <= commit
    const words = [
      `${id}, index ${index}, term ${entry.term}`,
      commandOf(entry) || 'command unknown',
      `from ${scale.unit} ${scale.numberOf(entry.line)}`,
      ...(isCommitted ? ['announced as committed'] : []),
    ]
    const state = isCommitted ? 'committed' : 'stored'
    const label = words.join(', ')
    return { ...fitCell(piece, width, layout), term: entry.term, state, isCommitted, label }
  }

  const piecesIn = (columns: readonly Column[]) => piecesOf(server, columns)
  const texts = [
    role === 'follower' ? '' : wordOf(server),
    voteOf(server),
    name === id ? '' : clip(id, 18),
  ]
  const words = { counts: [], phrases: texts.filter(Boolean).map((text) => ({ text })) }
  return { id, name, role, term, lastIndex, label: id, title: id, words, piecesIn, cellOf }
}

function piecesOf(server: ObservedServer, columns: readonly Column[]): readonly Piece[] {
  const last = columns.findLast((column) => column.type === 'entries')?.index ?? 0
  return columns.map((column, place): Piece => {
    const index = column.type === 'entries' ? column.index : last
    const plain = { first: index, last: index, place, span: 1, text: '', isQuiet: false }
    if (column.type !== 'entries') return { ...plain, type: column.type }
    const entry = observedEntry(server, index)
    if (entry === null) return { ...plain, type: 'empty' }
    return { ...plain, type: 'entry', text: fitText(commandOf(entry) || '?', maxCommandLength) }
  })
}

/** Empty if the trace doesn't show the command. */
function commandOf({ command }: TraceEntry): string {
  return clip(commandText(command ?? ''), 60)
}

export function wordOf({ role }: ObservedServer): string {
  return role === null ? 'role unknown' : roleWords[role]
}

export function voteOf({ role, state }: ObservedServer): string {
  return state?.votedFor == null || role === 'down' ? '' : `voted for ${clip(state.votedFor, 8)}`
}
