import type { PicturePart } from '../runtime/scenario/language/picture-parts'
import { statementsOf, type Scenario, type Statement } from '../runtime/scenario/language/syntax'

/**
 * The parts that a lesson draws if it doesn't choose its own. They follow from its text. Links hold whole lessons and
 * can't be mended, so these rules must not change.
 */
export function defaultParts(scenario: Scenario): readonly PicturePart[] {
  if (choosesOwnParts(scenario)) return []
  const parts: PicturePart[] = []
  const servers = statementsOf(scenario, 'cluster', 'spare').flatMap((each) => each.servers)
  const sentences = statementsOf(scenario, 'say', 'ask')
  if (servers.length > 1) parts.push('tally')
  if (sentences.some(({ text }) => /nextIndex|matchIndex/u.test(text))) parts.push('indexes')
  if (needsHistory(scenario)) parts.push('history')
  else if (needsFutures(statementsOf(scenario, 'say', 'look'))) parts.push('futures')
  return parts
}

/** Any of these lines counts, because no lesson that has one was ever drawn with the default parts. */
export function choosesOwnParts(scenario: Scenario): boolean {
  return statementsOf(scenario, 'show', 'hide', 'step', 'skip', 'pick').length > 0
}

/** Clients read or retry, and the few servers leave room for their history. A puzzle needs that room for its moves. */
function needsHistory(scenario: Scenario): boolean {
  const isPuzzle = statementsOf(scenario, 'goal').length > 0
  const isSmall = statementsOf(scenario, 'cluster').some(({ servers }) => servers.length <= 3)
  const reads = statementsOf(scenario, 'read').length > 0
  const retries = statementsOf(scenario, 'write').some(({ seq }) => seq !== null)
  return !isPuzzle && isSmall && (reads || retries)
}

/** A sentence speaks of random futures, and the first step looks at the entry that they are about. */
function needsFutures(statements: readonly Statement[]): boolean {
  const sentences = statements.filter((each) => each.type === 'say')
  const [start, end] = sentences.slice(0, 2).map((sentence) => statements.indexOf(sentence))
  const firstStep = statements.slice(start, end)
  const look = firstStep.findLast((each) => each.type === 'look')
  return look?.at.type === 'entry' && sentences.some(({ text }) => text.includes('random futures'))
}
