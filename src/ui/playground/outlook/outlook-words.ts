import { capital, count, listed } from '../../../core/explain/words'
import type { EntryFate, WhyUnknown } from '../../../core/outlook/what-is-safe'
import type { Ballot, Candidacy } from '../../../core/outlook/who-can-win'
import { lastIndex, logIndex, termAt } from '../../../core/raft/index'
import { logOf } from '../../../core/world/queries'
import type { ServerSlot, World } from '../../../core/world/world'

/** `S2, S4 and S5 can win.` */
export function winnersSentence({ links }: World, candidacies: readonly Candidacy[]): string {
  const winners = candidacies.filter(({ canWin }) => canWin).map(({ server }) => server)
  if (winners.length === 0) return 'Nobody can win now.'
  const condition = links.cuts.length > 0 ? 'If no link is cut, ' : ''
  return `${condition}${listed(winners, 9)} can win.`
}

/** `Entries up to index 9 are safe.` The safe entries are always the beginning of one log. */
export function safeSentence(world: World, fates: readonly EntryFate[]): string {
  const last = fates.findLast(({ fate }) => fate === 'safe')
  const [first] = fates
  if (first === undefined) return 'The logs have no entries.'
  if (last === undefined) {
    // The entries of a snapshot are not listed.
    const none = first.index > 1 ? `No entry after index ${first.index - 1}` : 'No entry'
    const isUnknown = fates.some(({ fate }) => fate === 'unknown')
    return `${none} is ${isUnknown ? 'known to be safe' : 'safe'}.`
  }
  if (fates.every(({ fate }) => fate === 'safe')) return 'All entries are safe.'
  const hasOthers = fates.some(({ index, fate }) => index <= last.index && fate !== 'safe')
  const holder = Object.values(world.servers).find(
    (slot) => termAt(logOf(slot), logIndex(last.index)) === last.term,
  )
  const whose = hasOthers && holder !== undefined ? `${holder.id}’s entries` : 'Entries'
  return `${whose} up to index ${last.index} are safe.`
}

/** Counts the entries that are not safe. */
export function othersSentence(fates: readonly EntryFate[]): string {
  const counted = (wanted: EntryFate['fate']) => fates.filter(({ fate }) => fate === wanted).length
  const [losable, unknown] = [counted('canBeLost'), counted('unknown')]
  const sentences = [
    losable > 0 && `${count(losable, 'entry', 'entries')} can be lost.`,
    unknown > 0 && `For ${count(unknown, 'entry', 'entries')}, it is not known.`,
  ]
  return sentences.filter(Boolean).join(' ')
}

const whyUnknown: Readonly<Record<WhyUnknown, string>> = {
  ruleOff: 'A rule is switched off, so the paper’s argument does not hold.',
  membersChanging: 'The members are changing.',
  damaged: 'A disk is damaged, or an earlier fault has left logs that Raft can’t produce.',
  compacted:
    'The other servers have compacted this index, and a snapshot doesn’t say which entry was there.',
  gaveUp: 'The search found no run that loses it, and gave up.',
}

/** What is known about one entry, and why. */
export function fateSentence(entry: EntryFate): string {
  const name = `entry ${entry.index} of term ${entry.term}`
  if (entry.fate === 'safe') return `${capital(name)} is safe: every future leader has it (§5.4.3).`
  if (entry.fate === 'canBeLost')
    return `${capital(name)} can be lost: in some future, a leader without it replaces it.`
  return `It is not known whether ${name} is safe. ${whyUnknown[entry.whyUnknown ?? 'gaveUp']}`
}

/** The end of a log, which is all that a voter compares (§5.4.1). */
export function logEndSentence(slot: ServerSlot): string {
  const log = logOf(slot)
  const index = lastIndex(log)
  if (index === 0) return `${slot.id}’s log is empty.`
  return `${slot.id}’s log ends at index ${index}, in term ${termAt(log, index)}.`
}

const reasonWords: Readonly<Record<Ballot['reason'], string>> = {
  itself: 'its own vote',
  olderTerm: 'an older last term',
  notLonger: 'the same last term, and a log that is not longer',
  shorterLog: 'a shorter log, and last terms don’t count now',
  notCompared: 'logs are not compared now',
  newerTerm: 'a newer last term',
  longerLog: 'a longer log',
  equalLog: 'an equal log, which is not enough now',
  down: 'not running',
}

interface BallotLine {
  readonly isGranted: boolean
  readonly voters: string
  readonly why: string
}

/** One line for each reason, the votes before the refusals. */
export function ballotLines({ ballots }: Candidacy): readonly BallotLine[] {
  return Object.entries(reasonWords).flatMap(([reason, why]) => {
    const group = ballots.filter((ballot) => ballot.reason === reason)
    const voters = group.map(({ voter }) => voter)
    return group[0] ? { isGranted: group[0].isGranted, voters: listed(voters, 9), why } : []
  })
}
