import { isRead, isWrite } from '../facts/command-kinds'
import type { FactOf } from '../facts/fact'
import { begin, grow, isSameAct, tellsCommit, type EpisodeOf, type Episodes } from './episodes'

type Told = EpisodeOf<'command'>

/** What a fact does to the story: it begins a step, lets the command's latest step grow, or is no news. */
type Effect = 'begins' | 'grows' | 'none'

export function tellCommand(episodes: Episodes, fact: FactOf<'command'>): Episodes {
  const { stage, command } = fact
  const own = episodes
    .filter((each) => each.type === 'command')
    .filter((each) => each.command.id === command.id && each.command.from === command.from)
  const told = own.at(-1)
  const effect = effectOf(episodes, own, fact)
  if (effect === 'none') return episodes
  return told === undefined || effect === 'begins'
    ? begin(episodes, fact, { type: 'command', stage, command })
    : grow(episodes, fact, told, { ...told, command })
}

/** `own` are the steps that the command has so far. Earlier ones may have been summed up. */
function effectOf(episodes: Episodes, own: readonly Told[], fact: FactOf<'command'>): Effect {
  const { stage, command } = fact
  const told = own.at(-1)
  const isLast = told === episodes.at(-1)
  const isAtCommit = isLast && told !== undefined && tellsCommit(told)
  // A step that tells of a wait or an end stays, whatever comes of the command.
  const isOpen =
    told?.command.obstacle === null && told.command.result === null && isLatest(episodes, told)
  switch (stage) {
    case 'sent':
      return 'begins'
    case 'confirmed':
      // The picture of a wait has all the copies that the leader can count.
      return isLast && told !== undefined && isSameWait(told, fact) ? 'grows' : 'none'
    case 'committed':
      return isOpen ? 'grows' : 'begins'
    case 'learned':
      return isAtCommit && growsUntilLearned(told) ? 'grows' : 'none'
    case 'repeated':
      return isAtCommit && told.command.isResent && !isAppendedAgain(told) ? 'grows' : 'begins'
    case 'ended':
      return effectOfEnd(fact, told, isOpen, isLast)
    default: {
      if (command.result !== null) return 'none'
      if (isOpen || (told && isSameWait(told, fact) && isLatest(episodes, told))) return 'grows'
      // The wait is over once a leader has the command.
      if (stage === 'appended' && command.obstacle === null && told?.command.obstacle != null)
        return 'begins'
      // A client that retries meets the same obstacles again and again.
      const isKnown = own.some((each) => each.command.obstacle === command.obstacle)
      return command.obstacle === null || isKnown ? 'none' : 'begins'
    }
  }
}

/**
 * Whether a step ends when the followers learn of its commit. A commit without a majority is shown when it happens,
 * together with what it breaks. So is that of an inherited entry, whose reason no substep tells.
 */
export function growsUntilLearned(told: Told): boolean {
  const { command } = told
  return (
    tellsCommit(told) && isWrite(command) && command.tooFew === null && command.inherited === null
  )
}

/** Whether a retry has reached the leader after the commit. */
function isAppendedAgain({ trail }: Told): boolean {
  return trail.some((fact) => fact.type === 'detail' && fact.detail.type === 'appendedAgain')
}

function effectOfEnd(
  { command }: FactOf<'command'>,
  told: Told | undefined,
  isOpen: boolean,
  isLast: boolean,
): Effect {
  if (isRead(command)) return isOpen ? 'grows' : 'begins'
  const { operation, result, committedAt, isReplaced, tooFew } = command
  const isDone = result?.type === 'done'
  // The replacement has told how the command ended.
  if (committedAt === null) return isReplaced && !isDone ? 'none' : isOpen ? 'grows' : 'begins'
  if (!isDone) return 'begins'
  if (operation.type === 'get') return isOpen ? 'grows' : 'begins'
  if (isLast && tooFew === null) return 'grows'
  // The reply to a write is news only if the client has had to ask again.
  return told?.stage === 'repeated' ? 'begins' : 'none'
}

/** Whether nothing has been told since a command's step but sums, outcomes, and commands that were sent with it. */
function isLatest(episodes: Episodes, told: Told): boolean {
  return episodes
    .slice(episodes.indexOf(told) + 1)
    .every(
      ({ type, act }) =>
        type === 'sum' || (type === 'command' && isSameAct(told.command.from, act ?? 0)),
    )
}

/** Whether a fact only adds to the wait that a step tells of: the leader appends the entry, or a follower copies or confirms it. */
function isSameWait({ command: before }: Told, { stage, command }: FactOf<'command'>): boolean {
  if (isRead(before) || isRead(command)) return false
  const isSameEntry = before.entry === null || before.entry === command.entry
  return (
    before.obstacle === command.obstacle &&
    isSameEntry &&
    ['appended', 'copied', 'confirmed'].includes(stage)
  )
}
