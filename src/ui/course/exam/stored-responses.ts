import * as v from 'valibot'

import {
  answerIds,
  answerTo,
  examQuestions,
  type ExamQuestion,
  type ExamSeed,
  type Responses,
} from '../../../course/lesson/exam'
import { answerWords, type Answer } from '../../../deck/lesson'
import { idsOfWords } from '../../../course/lesson/published-answers'
import { storageKeys } from '../../../runtime/storage/keys'
import { examSeed } from '../../../runtime/storage/schemas'
import { openStored } from '../../../runtime/storage/stored'
import { openStoredWork } from '../../../runtime/storage/stored-work'

/** The answers to one test. They survive a reload, and all tabs share them. */
export function openResponses(seed: ExamSeed) {
  const ids = openStoredWork(storageKeys.examAnswers, {
    what: () => `your answers to test ${seed}`,
    file: () => answerSheet(seed, read()),
  })
  const words = openStored(storageKeys.examWords)
  const name = String(seed)
  const read = (): Responses => ({ ...fromWords(seed, words.read(name)), ...ids.read(name) })
  return {
    read,
    /** Only the first answer counts, also if another tab has given it. */
    respond(asked: ExamQuestion, answer: Answer): void {
      if (answerTo(asked, read()) !== null) return
      ids.write(name, { [asked.name]: answerIds(asked, answer) })
      openStored(storageKeys.examSeed).write('last', seed)
    },
    clear(): void {
      ids.remove(name)
      words.remove(name)
      openStored(storageKeys.examSeed).write('last', seed)
    },
    /** Calls the listener when another tab has answered or cleared a test. Returns a function that unsubscribes. */
    subscribe(listener: () => void): () => void {
      const subscriptions = [ids.subscribe(listener), words.subscribe(listener)]
      return () => subscriptions.forEach((unsubscribe) => unsubscribe())
    },
  }
}

/** Converts what the first release of the test has stored. A question with unknown words stays open. */
function fromWords(
  seed: ExamSeed,
  stored: Readonly<Record<string, readonly string[]>> | null,
): Responses {
  if (stored === null) return {}
  const entries = examQuestions(seed).flatMap(({ name, answersById }) => {
    const words = stored[name]
    const ids = words === undefined ? null : idsOfWords(name, answersById, words)
    return ids === null ? [] : [[name, ids] as const]
  })
  return Object.fromEntries(entries)
}

/** The questions and the given answers in words, for a person to read. */
function answerSheet(seed: ExamSeed, responses: Responses): File {
  const paragraphs = examQuestions(seed).map((asked, i) => {
    const answer = answerTo(asked, responses)
    const verdict = answer?.isRight === true ? 'right' : 'wrong'
    const given = answer === null ? 'No answer' : `${answerWords(answer)} (${verdict})`
    return `\n${i + 1}. ${asked.question.text}\n${given}\n`
  })
  return new File([`Raft, test ${seed}\n`, ...paragraphs], `test-${seed}.txt`)
}

interface FinishedTest {
  readonly seed: ExamSeed
  readonly right: number
  readonly questions: number
}

/** The tests that have a stored answer to every question. */
export function finishedTests(): readonly FinishedTest[] {
  const names = new Set([
    ...openStored(storageKeys.examAnswers).names(),
    ...openStored(storageKeys.examWords).names(),
  ])
  return [...names].toSorted().flatMap((name) => {
    const seed = name.startsWith('b') ? name : Number(name)
    if (!v.is(examSeed, seed)) return []
    const responses = openResponses(seed).read()
    const given = examQuestions(seed).map((asked) => answerTo(asked, responses))
    const right = given.filter((answer) => answer?.isRight === true).length
    return given.includes(null) ? [] : { seed, right, questions: given.length }
  })
}

/** The seed of the test that was answered last, or else a new one. */
export function ownSeed(): ExamSeed {
  return openStored(storageKeys.examSeed).read('last') ?? newSeed()
}

/** A test of the latest edition. */
export function newSeed(): ExamSeed {
  return `b${Math.ceil(Math.random() * 99_999)}`
}
