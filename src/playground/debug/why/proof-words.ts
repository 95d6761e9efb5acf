import { commandName } from '../../../core/explain/operation-words'
import { grouped, listed } from '../../../core/explain/words'
import type { Fact } from '../../story/facts/fact'
import { linkWordsAt } from './link-words'
import { isWait, isWin, type Cause } from './proof'
import { maxFaults, type Trial } from './suspects'

/** What the end of a chain says if no replay has proved a cause. */
export const notes = {
  tooLong: 'There are too many events to replay, so no cause is proved.',
  failed: 'A replay has failed, so this is not proved.',
  unexplained: `Replays have found no cause. They try the ${maxFaults} latest faults, except those that ended long before.`,
  unprovedCrash: 'No replay has proved this, so the election may have another cause too.',
  noMistake: 'Replays have found no single rule or disk that explains this.',
  neededTimeout: 'This timer was fired by hand. Without that, a replay has no such election.',
  needlessTimeout: 'This timer was fired by hand. Without that, a timer runs out all the same.',
}

/** The note for a search that has found nothing. `start` is the first event that it has tried. */
export function notFound(note: 'unexplained' | 'noMistake', start: number): string {
  return start > 1 ? `${notes[note]} Events before ${grouped(start)} were not tried.` : notes[note]
}

/** What the replay without the cause of an effect has shown. */
export async function causeProof(trial: Trial, cause: Cause, effect: Fact): Promise<string> {
  return `${await without(trial, cause)}, ${findingAbout(effect)}.`
}

/** What the replay has shown without the fault or repair that has decided an outcome. */
export async function decisionProof(trial: Trial, cause: Cause, outcome: Fact): Promise<string> {
  if (outcome.type !== 'vote') return causeProof(trial, cause, outcome)
  const finding = isWin(outcome)
    ? 'a replay has no new leader'
    : 'the candidate gets that vote in a replay'
  return `${await without(trial, cause)}, ${finding}.`
}

async function without(trial: Trial, { others }: Cause): Promise<string> {
  if (others.length === 0) return 'Without it'
  const names: string[] = []
  for (const event of others.map(({ fact }) => fact.event).toSorted((a, b) => a - b)) {
    const words = await linkWordsAt(trial, event)
    names.push(`“${words?.sentence.replace(/\.$/u, '')}” (event ${grouped(event)})`)
  }
  const all = others.length === 1 ? 'both' : 'all of them'
  return `${listed(names, maxFaults)} can have such an effect too. Without ${all}`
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
