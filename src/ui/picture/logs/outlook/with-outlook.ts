import type { EntryFate, Fate } from '../../../../core/outlook/what-is-safe'
import type { Candidacy } from '../../../../core/outlook/who-can-win'
import { placedOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { countOf, type Count } from '../../../parts/server/Seats'
import type { LogsModel, RowModel } from '../logs-model'

/** In pixels. A narrower table says only yes or no. */
const leastWidthForVotes = 560

export const fateWords: Readonly<Record<Fate, string>> = {
  safe: 'safe',
  canBeLost: 'can be lost',
  unknown: 'not known',
}

/** The votes that a candidate would get, among the voters that it knows. */
export function votesFor(world: World, { server, ballots }: Candidacy): Count | null {
  const slot = world.servers[server]
  if (slot === undefined) return null
  const isGranted = (id: string) => ballots.some((each) => each.voter === id && each.isGranted)
  return countOf(placedOf(slot).configuration, isGranted, 'votes')
}

/** The logs with a column that says who can win. It takes the room of the other notes, the words and the values. */
export function withWinners(
  model: LogsModel,
  world: World | null,
  candidacies: readonly Candidacy[],
  width: number,
): LogsModel {
  const isNarrow = width < leastWidthForVotes
  function answerIn(row: RowModel): Pick<RowModel, 'notes' | 'noteSeats'> {
    const candidacy = candidacies.find(({ server }) => server === row.id)
    if (world === null || candidacy === undefined) return { notes: ['–'] }
    const answer = candidacy.canWin ? 'yes' : 'no'
    const votes = votesFor(world, candidacy)
    // The two counts of joint consensus have no room here.
    if (isNarrow || votes?.rows.length !== 1) return { notes: [answer] }
    return { notes: [`${answer}, ${votes.counted}`], noteSeats: votes.rows }
  }
  // A seat is about as wide as two letters.
  const forVotes = isNarrow ? 0 : Math.max(11, 2 * model.rows.length)
  const usualTitle = isNarrow ? 'win?' : 'can win?'
  const notesTitle = world?.links.cuts.length ? 'win if healed?' : usualTitle
  const notesLength = Math.max(forVotes, notesTitle.length)
  return {
    ...model,
    rows: model.rows.map((row) => ({ ...row, ...answerIn(row) })),
    content: { ...model.content, notesLength, valuesLength: 0, wordsWidth: 0, hasTwoNotes: false },
    notesTitle,
  }
}

/** The logs with a mark on each entry. A fate belongs to an index and a term, and not to a column. */
export function withFates(model: LogsModel, fates: readonly EntryFate[]): LogsModel {
  function marked(row: RowModel): RowModel['cellOf'] {
    return (piece, width, layout) => {
      const cell = row.cellOf(piece, width, layout)
      const found = fates.findLast(
        ({ index, term }) => index === piece.first && term === piece.term,
      )
      if (piece.type !== 'entry' || found === undefined) return cell
      return { ...cell, fate: found.fate, label: `${cell.label}, ${fateWords[found.fate]}` }
    }
  }
  return { ...model, rows: model.rows.map((row) => ({ ...row, cellOf: marked(row) })) }
}
