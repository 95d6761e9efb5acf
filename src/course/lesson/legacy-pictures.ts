import type { PicturePart } from '../../runtime/scenario/language/picture-parts'
import type { Scenario, Statement } from '../../runtime/scenario/language/syntax'

/**
 * The parts that 0.2.0 drew by itself, for a lesson that may have been written for it. That version had no `show`
 * line, and chose these parts from the text. Links hold whole lessons and can't be mended, so the rules must not
 * change. A text with any newer line chooses its own parts, and gets none.
 */
export function legacyParts(scenario: Scenario): readonly PicturePart[] {
  if (!isLegacyText(scenario)) return []
  const statements = scenario.lines.flatMap(({ statement }) => statement ?? [])
  const parts: PicturePart[] = []
  if (hasSeveralServers(statements)) parts.push('tally')
  if (mentionsIndexes(statements)) parts.push('indexes')
  // The picture has room for only one of these two.
  if (needsHistory(statements)) parts.push('history')
  else if (needsFutures(statements)) parts.push('futures')
  return parts
}

const newerLines: ReadonlySet<Statement['type']> = new Set(['show', 'hide', 'step', 'skip', 'pick'])

/** Whether a text has none of the lines that were added after 0.2.0. */
export function isLegacyText({ lines }: Scenario): boolean {
  return lines.every(({ statement }) => statement === null || !newerLines.has(statement.type))
}

function hasSeveralServers(statements: readonly Statement[]): boolean {
  const servers = statements.flatMap((each) =>
    each.type === 'cluster' || each.type === 'spare' ? each.servers : [],
  )
  return servers.length > 1
}

function mentionsIndexes(statements: readonly Statement[]): boolean {
  return statements.some(
    (each) =>
      (each.type === 'say' || each.type === 'ask') && /nextIndex|matchIndex/u.test(each.text),
  )
}

/** Clients read or retry, and the few servers leave room for their history. A puzzle needs that room for its moves. */
function needsHistory(statements: readonly Statement[]): boolean {
  const isPuzzle = statements.some((each) => each.type === 'goal')
  const isSmall = statements.some((each) => each.type === 'cluster' && each.servers.length <= 3)
  const readsOrRetries = statements.some(
    (each) => each.type === 'read' || (each.type === 'write' && each.seq !== null),
  )
  return !isPuzzle && isSmall && readsOrRetries
}

/** A sentence speaks of random futures, and the first step looks at the entry that they are about. */
function needsFutures(statements: readonly Statement[]): boolean {
  const sentences = statements.filter((each) => each.type === 'say')
  const [start, end] = sentences.slice(0, 2).map((sentence) => statements.indexOf(sentence))
  const firstStep = statements.slice(start, end)
  const look = firstStep.findLast((each) => each.type === 'look')
  return look?.at.type === 'entry' && sentences.some(({ text }) => text.includes('random futures'))
}
