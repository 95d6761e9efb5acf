import { readLesson } from './outline'
import type { Lesson } from '../../deck/lesson'

/**
 * A puzzle with the goal under which it was first published, so that links and saved moves still fit. Null if
 * every solution of that goal reaches today's goal too.
 */
export function publishedPuzzle(
  name: string,
  textOf: (name: string) => string | undefined,
): Lesson | null {
  const lines = Object.hasOwn(publishedLines, name) ? publishedLines[name] : undefined
  if (lines === undefined) return null
  const replace = (whole: string, line: string) =>
    whole.replace(new RegExp(`^${line.split(' ', 1).join('')} .*$`, 'mu'), line)
  // Today's hints, dead ends and closing words are about today's goal.
  const text = lines
    .reduce(replace, textOf(name) ?? '')
    .replaceAll(/^(hint|lost) .*$/gmu, '')
    .replace(/^say .*$(?![^]*^say )/mu, closingLine)
  return readLesson({ name, text })
}

const closingLine = 'say "That was the goal of an earlier release. Start again for today’s puzzle."'

/** Each line takes the place of the puzzle's first line with the same keyword. A goal here may only get wider. */
const publishedLines: Readonly<Record<string, readonly string[]>> = {
  'trust-commit': [
    'goal "S3 applies another entry 2 than S1." S1.commit == 2 and S3.commit == 2 and S1.kv.x != S3.kv.x',
  ],
  'better-log': [
    'goal "All logs are equal, and both voters refuse the candidate of term 2." all(S.last == S1.last) and term == 2 and any(S.role == candidate) and count(S.term == 2 and S.vote == null) == 2 and inFlight == 0',
  ],
  'count-old-copies': [
    'goal "x=2 is committed, and then S3 leads without it." committed == 2 and count(S.lastTerm == 2) == 2 and S3.role == leader and S3.lastTerm == 3',
  ],
  'no-noop': [
    'goal "A new leader has heard that a majority holds x=2, and still can’t commit it." any(A: A.role == leader and any(B: A.match.B == 2)) and all(S.last == 2) and committed == 1 and inFlight == 0',
  ],
  'no-refusal': [
    'goal "S1 still leads beside a newer leader, holds a write alone, and no message is left." leaders == 2 and S1.term == 1 and S1.last > 1 and count(S.last > 1 and S.lastTerm == 1) == 1 and inFlight == 0',
    'opt sticky=false',
    'say "The change: a server ignores AppendEntries from an earlier term. All other rules are those of Figure 2."',
  ],
  'forget-term': [
    'goal "S1 hasn’t heard that S2 leads. Commit an entry that the newest leader lacks." any(S.role == leader and S.term == term and S.last < committed)',
  ],
  'one-by-one': [
    'goal "A leader has heard that a follower holds x=2, but not yet its no-op." (S1.match.S2 == 2 and S2.last == 2 and S2.lastTerm == 2) or (any(A: A.termAt.2 == 2 and any(B: B != A and A.match.B >= 2)) and committed == 1)',
  ],
  depose: [
    'goal "S1 follows in a later term, and all servers run." S1.role == follower and S1.term > 1 and all(S.up)',
  ],
  'two-crashed': [
    'goal "A new write is committed, while S1 and S2 are still crashed." committed > 1 and not S1.up and not S2.up',
  ],
  'no-winner': [
    'goal "All four servers have voted in term 1, no message is on its way, and no server leads." all(S.term == 1 and S.vote != null) and inFlight == 0 and leaders == 0',
  ],
  'stored-everywhere': [
    'goal "A write is in the logs of all three servers, and no server knows that it is committed." all(S.last == 2) and committed == 1',
  ],
}
