import { commandName } from '../../../core/explain/operation-words'
import { grouped } from '../../../core/explain/words'
import type { Fact } from '../../story/facts/fact'
import { isWait, isWin } from './proof'
import type { Suspect } from './suspects'

/** What the end of a chain says if it names no fault. */
export const notes = {
  tooLong: 'There are too many events to replay, so no cause is proved.',
  failed: 'A replay has failed, so this is not proved.',
  unexplained: 'No recent fault explains this alone.',
  neededTimeout: 'This timer was fired by hand. Without that, a replay has no such election.',
  needlessTimeout: 'This timer was fired by hand. Without that, a timer runs out all the same.',
}

/** What the replay without the cause of an effect has shown. */
export function causeProof(cause: Suspect, effect: Fact): string {
  return `${without(cause)}, ${findingAbout(effect)}.`
}

/** What the replay has shown without the fault or repair that has decided an outcome. */
export function decisionProof(cause: Suspect, outcome: Fact): string {
  if (outcome.type !== 'vote') return causeProof(cause, outcome)
  const finding = isWin(outcome)
    ? 'a replay has no new leader'
    : 'the candidate gets that vote in a replay'
  return `${without(cause)}, ${finding}.`
}

function without({ row }: Suspect): string {
  return row === null
    ? 'Without it'
    : `No single one explains this. Without it and the ${row} beside it`
}

/**
 * A chain has several effects, and a replay proves only one of them. This says which. The link of a wait, a hopeless
 * candidacy or a change of members tells what a server does, which the replay may have too.
 */
function findingAbout(effect: Fact): string {
  if (isWait(effect)) {
    const name = effect.type === 'command' ? commandName(effect.command.operation) : 'the change'
    return `${name} does not wait like this in a replay`
  }
  if (effect.type === 'vote' && effect.isAct && 'server' in effect.news)
    return `${effect.news.server}’s timer, which was fired by hand, would not run out by itself`
  if (effect.type === 'stuck') return 'a replay has no such lack of voters'
  if (effect.type === 'members') return 'the change of members does not get this far in a replay'
  return `a replay has nothing like event ${grouped(effect.event)} at that time`
}
