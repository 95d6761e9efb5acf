import { appendOutcomes } from '../practice/replication-exercises'
import { readOutcomes } from '../practice/service-exercises'
import { answerWords, type Answer } from '../../deck/lesson'

/*
 * The first release of the test stored the words of an answer instead of its id. The sentences in this file are those
 * words. They stay as they are when an answer is reworded.
 */

/**
 * The ids of the answers that had these words. Null if any of the words are unknown. `answersById` are those of the
 * question with this name.
 */
export function idsOfWords(
  name: string,
  answersById: readonly Answer[],
  words: readonly string[],
): number[] | null {
  const answers = words.map((each) => findPublishedAnswer(name, answersById, each))
  if (!answers.every((answer) => answer !== undefined)) return null
  return answers.map((answer) => answersById.indexOf(answer))
}

function findPublishedAnswer(
  name: string,
  answersById: readonly Answer[],
  words: string,
): Answer | undefined {
  const published = breakIts.get(name)?.words
  if (published !== undefined) return answersById[published.indexOf(words)]
  const outcome = outcomes.get(words)
  if (outcome !== undefined) return answersById.find(({ answer }) => answer === outcome)
  // All other answers of a question differ in their numbers: `S1 and S3`, `Entry 2 of S1`, `n is 5, and A gets 3`.
  const numbers = numbersIn(words)
  if (numbers === undefined) return undefined
  return answersById.find((answer) => numbersIn(answerWords(answer)) === numbers)
}

/**
 * A question's answers by their ids, given in the order of its text. An answer that is no longer offered keeps its id,
 * and the one that has taken its place in the text gets a new id.
 */
export function withRetiredAnswer(name: string, written: readonly Answer[]): readonly Answer[] {
  const id = breakIts.get(name)?.words.indexOf(leaderDeletes) ?? -1
  const successor = written[id]
  if (successor === undefined) return written
  const why =
    'You answered that a leader deletes entries, which is no longer offered. A server deletes entries only as a follower.'
  return [...written.with(id, { answer: leaderDeletes, why, isRight: false }), successor]
}

/**
 * The answers of a *Break it* under the letters that they have on a printed key, given in the order of its text.
 * Undefined for any other question.
 */
export function inPrintedOrder(
  name: string,
  written: readonly Answer[],
): readonly Answer[] | undefined {
  return breakIts.get(name)?.key.flatMap((id) => written[id] ?? [])
}

function numbersIn(words: string): string | undefined {
  return words.match(/\d+/gu)?.join(' ')
}

/** Today's words for each published sentence of a generated question. */
const outcomes: ReadonlyMap<string, string> = new Map([
  ['Refuses: its log is too short', appendOutcomes[0]],
  ['Refuses: the terms don’t match', appendOutcomes[1]],
  ['Accepts: it keeps all its entries', appendOutcomes[2]],
  ['Accepts: it deletes some entries', appendOutcomes[3]],
  ['Answers, after a round of heartbeats', readOutcomes[0]],
  ['Waits: it can’t reach a majority', readOutcomes[1]],
  ['Waits for a commit in its own term', readOutcomes[2]],
  ['Sends the client on to the leader', readOutcomes[3]],
])

const twoLeaders = 'Two leaders in one term (Election Safety)'
const leaderDeletes = 'A leader deletes entries (Leader Append-Only)'
const logsDiffer = 'Logs end alike, but differ (Log Matching)'
const entryLost = 'A committed entry is lost (Leader Completeness)'
const appliedDiffer = 'Applied entries differ (State Machine Safety)'
const onlyProgress = 'Only progress: some work may never finish'
const nothing = 'Nothing: the cluster stays safe and working'

interface Published {
  /** The sentences, in the order of their ids. */
  readonly words: readonly string[]
  /** The ids, in the order of their letters on a printed key. */
  readonly key: readonly number[]
}

const breakIts: ReadonlyMap<string, Published> = new Map([
  ['many-votes', { words: [twoLeaders, leaderDeletes, onlyProgress, nothing], key: [0, 2, 1, 3] }],
  ['old-votes', { words: [twoLeaders, leaderDeletes, onlyProgress, nothing], key: [1, 0, 3, 2] }],
  ['forget-vote', { words: [twoLeaders, leaderDeletes, onlyProgress, nothing], key: [2, 0, 3, 1] }],
  ['fewer-copies', { words: [entryLost, twoLeaders, onlyProgress, nothing], key: [1, 0, 2, 3] }],
  ['no-check', { words: [logsDiffer, twoLeaders, onlyProgress, nothing], key: [0, 1, 3, 2] }],
  ['always-delete', { words: [entryLost, twoLeaders, onlyProgress, nothing], key: [2, 1, 0, 3] }],
  [
    'trust-commit',
    { words: [appliedDiffer, twoLeaders, onlyProgress, nothing], key: [0, 1, 2, 3] },
  ],
  ['any-log', { words: [entryLost, logsDiffer, onlyProgress, nothing], key: [0, 3, 2, 1] }],
  [
    'count-old-copies',
    { words: [entryLost, logsDiffer, onlyProgress, nothing], key: [1, 2, 0, 3] },
  ],
  ['better-log', { words: [onlyProgress, entryLost, twoLeaders, nothing], key: [3, 1, 0, 2] }],
  ['vote-back', { words: [nothing, twoLeaders, entryLost, onlyProgress], key: [3, 0, 2, 1] }],
  ['jump-back', { words: [nothing, logsDiffer, entryLost, onlyProgress], key: [2, 0, 1, 3] }],
  ['one-by-one', { words: [nothing, entryLost, appliedDiffer, onlyProgress], key: [0, 2, 1, 3] }],
])
