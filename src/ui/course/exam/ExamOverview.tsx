import { useEffect, useRef } from 'react'

import { count } from '../../../core/explain/words'
import { courseLesson } from '../../../course/lesson/course-text'
import type { ExamQuestion, ExamSeed } from '../../../course/lesson/exam'
import type { Answer } from '../../../deck/lesson'
import { practiceOf } from '../../../course/practice/practice'
import { navigate } from '../../../playground/store/navigate'
import { formatRoute, lessonLink } from '../../../route'
import { printSheet } from '../lesson/paper/PracticeSheet'
import { CopyLink } from '../../parts/CopyLink'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { SlideBar } from '../../playground/present/SlidePage'
import styles from './Exam.module.css'
import { newSeed } from './stored-responses'

interface ExamOverviewProps {
  readonly seed: ExamSeed
  readonly questions: readonly ExamQuestion[]
  /** The answer to each question, or null. */
  readonly given: readonly (Answer | null)[]
  readonly goTo: (number: number) => void
  readonly onClear: () => void
  /** Null if no answers were deleted since the test was opened. */
  readonly onUndoClear: (() => void) | null
}

/** What the test is, and once it is begun, the score and what to repeat. */
export function ExamOverview(props: ExamOverviewProps) {
  const { seed, questions, given, goTo } = props
  const { viewStore } = useStores()
  const open = given.filter((answer) => answer === null).length
  const score = given.filter((answer) => answer?.isRight === true).length
  const isBegun = open < questions.length
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus(), [])
  const another = () => navigate(viewStore, { page: 'exam', seed: newSeed(), step: null })
  return (
    <main className={styles.page}>
      <SlideBar title={`Test ${seed}`} />
      <div className={styles.middle}>
        <h2 ref={heading} tabIndex={-1}>
          {isBegun ? `${score} of ${questions.length} right` : 'The final test'}
        </h2>
        <p>
          {isBegun
            ? resultWords(open, questions.length - open - score)
            : `${questions.length} questions from all seven chapters, ${lengthWords(seed)} Only your first answer counts, and it is explained at once. Your answers stay in this browser.`}
        </p>
        <div className={styles.buttons}>
          {open > 0 && (
            <button type="button" className="btn ink" onClick={() => goTo(given.indexOf(null) + 1)}>
              {isBegun ? 'Continue' : 'Start'}
            </button>
          )}
          <button type="button" className={open > 0 ? 'btn' : 'btn ink'} onClick={another}>
            Another test
          </button>
          {open === 0 && <a href={lessonLink('workshop')}>Next: write your own Raft</a>}
        </div>
        {isBegun && <Results {...props} />}
        <ForTeachers {...props} />
      </div>
    </main>
  )
}

function lengthWords(seed: ExamSeed): string {
  return typeof seed === 'number'
    ? 'in about ten minutes.'
    : 'in about twenty minutes. The last four ask about changes to Raft that no lesson has shown.'
}

function resultWords(open: number, wrong: number): string {
  if (open > 0) return `${count(open, 'question is', 'questions are')} still open.`
  return wrong === 0
    ? 'There is nothing to repeat.'
    : 'Each mistake below leads to what you should repeat.'
}

function Results({ seed, questions, given }: ExamOverviewProps) {
  return (
    <ol className={styles.results} aria-label="Your answers">
      {questions.map(({ name, lesson, teaching }, i) => {
        const isRight = given[i]?.isRight
        const isPractice = practiceOf(name) !== null
        const state = isRight === undefined ? 'Open' : isRight ? 'Right' : 'Wrong'
        return (
          <li key={name} data-state={state}>
            <span role="img" aria-label={state}>
              {isRight !== undefined && <Icon name={isRight ? 'ok' : 'bad'} />}
            </span>
            <a href={formatRoute({ page: 'exam', seed, step: i + 1 })}>
              {i + 1}. {isPractice ? lesson.title : `A change: ${lesson.title}`}
            </a>
            {isRight === false && (
              <p>
                <a href={lessonLink(teaching)}>
                  {teaching === name ? 'Break it' : 'Repeat'}: {courseLesson(teaching).title}
                </a>
                {teaching !== name && (
                  <a href={lessonLink(name)}>
                    {isPractice ? 'Run it, and practise' : 'See the run'}
                  </a>
                )}
              </p>
            )}
          </li>
        )
      })}
    </ol>
  )
}

function ForTeachers({ seed, questions, given, onClear, onUndoClear }: ExamOverviewProps) {
  const { run } = useRequest('notice')
  const isBegun = given.some((answer) => answer !== null)
  const canUndo = !isBegun && onUndoClear !== null
  const link = location.origin + location.pathname + formatRoute({ page: 'exam', seed, step: null })
  return (
    <section className={styles.teachers}>
      <h3>For a class</h3>
      <p className="muted">
        The link gives everybody these questions. On paper, the answer key has pages of its own.
      </p>
      <div className={styles.buttons}>
        <CopyLink link={link} className="btn" attempt={run} />
        <button
          type="button"
          className="btn"
          onClick={() => run(() => printSheet(`Raft, test ${seed}`, questions))}
        >
          Print
        </button>
        {/* One button for both, so that it keeps the focus. */}
        {(isBegun || canUndo) && (
          <button type="button" className="btn" onClick={canUndo ? onUndoClear : onClear}>
            {canUndo ? 'Undo' : 'Delete these answers'}
          </button>
        )}
        <span role="status">
          {canUndo &&
            'Your answers are deleted. You can undo this until you leave or reload this test.'}
        </span>
      </div>
    </section>
  )
}
