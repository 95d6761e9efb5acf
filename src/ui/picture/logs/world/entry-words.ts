import { describeEntry } from '../../../../core/explain/operation-words'
import { count } from '../../../../core/explain/words'
import { entryAt, lastIndex, logIndex, termAt, type ServerId } from '../../../../core/raft/index'
import { countText, neededText } from '../../../../core/world/quorum-texts'
import type { World } from '../../../../core/world/world'
import type { Selection } from '../../../../runtime/recording/shared-run'
import {
  cellOf,
  disksOf,
  logsView,
  markedLeader,
  progressText,
  rowView,
  storedOn,
  type LogsView,
  type RowView,
  type Stored,
} from '../log-view'

/** One entry in words, for the line below the logs and for the inspector. */
export interface EntryWords {
  readonly term: number | null
  readonly command: string
  /** Whether the entry is committed, and why. */
  readonly fate: string
  /** How many voters have the entry on disk, such as `3 of 5`. Empty if there is no entry. */
  readonly stored: string
}

export function entryWords(world: World, id: ServerId, index: number): EntryWords {
  const view = logsView(world)
  const row = rowView(world, id)
  const entry = entryAt(row.log, logIndex(index))
  if (entry === undefined) {
    const isCut = index > 0 && index <= row.log.baseIndex
    return {
      term: null,
      command: isCut ? snapshotText(row) : 'no entry',
      fate: isCut
        ? `committed; in the snapshot of ${id}`
        : `${id}’s log ends at ${lastIndex(row.log)}`,
      stored: '',
    }
  }
  const stored = storedOn(disksOf(world), view, index, entry.term)
  const cell = cellOf(row, view, index, stored.isQuorum)
  const onDisk = disksOf(world)[id] ?? row.log
  const isDurable = termAt(onDisk, logIndex(index)) === entry.term
  const words = {
    term: entry.term,
    command: describeEntry(entry),
    stored: storedText(view, stored),
  }
  if (cell?.state === 'applied') return { ...words, fate: 'committed and applied' }
  if (cell?.state === 'committed')
    return { ...words, fate: committed(id, cell.seal === 'known', row.status === 'down') }
  const fate = cell?.differs
    ? whyReplaced(view, index)
    : index <= view.commitIndex
      ? 'not committed: another entry is committed at this index'
      : notCommitted(world, view, stored, entry.term)
  return { ...words, fate: isDurable ? fate : `not on disk yet; ${fate}` }
}

/** The line below the logs about a selected entry or server. Null if neither is selected. */
export function selectionWords(
  world: World,
  selection: Selection | null,
): { readonly name: string; readonly text: string } | null {
  if (selection?.type !== 'entry' && selection?.type !== 'server') return null
  const { server } = selection
  if (selection.type === 'entry') {
    const { term, command, fate, stored } = entryWords(world, server, selection.index)
    const copies =
      stored !== '' && selection.index <= world.committed.index ? `; stored on ${stored}` : ''
    const text = `${term === null ? '' : `term ${term}, `}${command}, ${fate}${copies}`
    return { name: `${server}, index ${selection.index}`, text }
  }
  const row = rowView(world, server, markedLeader(world, 'followed', server))
  const words = [`${count(lastIndex(row.log), 'entry', 'entries')}, ${progressText(row)}`]
  // This line takes the place of the legend, so it names the row's marks.
  if (row.matchIndex !== null)
    words.push(`● matchIndex ${row.matchIndex}, ▲ nextIndex ${row.nextIndex}`)
  return { name: server, text: words.join(', ') }
}

/** `snapshot through 120, term 3`. */
function snapshotText({ snapshotIndex, snapshotTerm }: RowView): string {
  return `snapshot through ${snapshotIndex}, term ${snapshotTerm}`
}

function committed(id: string, isKnown: boolean, isDown: boolean): string {
  if (isKnown) return 'committed, not applied yet'
  return isDown
    ? `committed, but ${id} is down, and its disk has no commit index`
    : `committed, ${id} does not know yet`
}

function whyReplaced(view: LogsView, index: number): string {
  return index <= lastIndex(view.reference)
    ? `not committed: ${view.leader} has another entry here`
    : `not committed: ${view.leader} does not have it`
}

function storedText({ configuration }: LogsView, { on }: Stored): string {
  return countText(configuration, (_half, place) => on[place] ?? 0)
}

function notCommitted(world: World, view: LogsView, stored: Stored, term: number): string {
  const { leader, configuration } = view
  const on = `stored on ${storedText(view, stored)}, not committed`
  if (leader === null) return `${on}: there is no leader`
  if (!stored.isQuorum) return `${on}: needs ${neededText(configuration)}`
  const leaderTerm = world.servers[leader]?.server?.raft.currentTerm ?? term
  return term < leaderTerm
    ? `${on}: it must wait for an entry of term ${leaderTerm} (§5.4.2)`
    : `${on}: ${leader} does not know of the majority yet`
}
