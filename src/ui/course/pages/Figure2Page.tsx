import { useEffect, useRef } from 'react'

import { courseLesson } from '../../../course/lesson/course-text'
import { figure2, figure2Lines, verdictOf, type Figure2Line } from '../../../course/lesson/figure-2'
import { saveInEntry } from '../../../playground/store/address'
import { formatRoute, lessonLink } from '../../../route'
import styles from './Figure2Page.module.css'
import { ReadingPage } from './ReadingPage'
import { Source } from '../lesson/Glossary'

/** The whole algorithm on one page. `line` is the id of the line to go to. */
export function Figure2Page({ line }: { readonly line: string | null }) {
  const isUnknown = line !== null && !figure2Lines.some(({ id }) => id === line)
  return (
    <ReadingPage title="Figure 2: all of Raft on one page" isPrintable>
      <p>
        These are the lines of the paper’s <Source text="Figure 2" />, in our own words. An RPC is a
        request with its reply.
      </p>
      <p className={styles.screenOnly}>
        Each line comes with one change, and with what that change breaks. To find the answer
        yourself, ask: Which promise does this line keep? Who relies on it? What is the shortest run
        in which that matters?
      </p>
      <details className={styles.screenOnly}>
        <summary>How the answers were checked</summary>
        <p>
          Each change was made in the workshop’s Raft and run under three sets of rules: Figure 2
          alone; with the no-op and chapter 7’s rule that a server ignores RequestVote while it
          hears its leader; and with pre-vote and check quorum as well. The answer is the same for
          all three, unless the line says otherwise.
        </p>
        <p>
          Where a safety property breaks, others may break as a result. “Only progress” means that
          even on a good network the cluster may never keep a leader, or never bring a server up to
          date. “Only progress” and “nothing” rest on a search of random runs with faults, which is
          not a proof.
        </p>
      </details>
      {isUnknown && <p role="alert">Figure 2 has no line “{line}”.</p>}
      <div className={styles.boxes}>
        {figure2.map(({ title, groups }) => (
          <section key={title} className={styles.box} aria-label={title}>
            <h2>{title}</h2>
            {groups.map((group) => (
              <div key={group.title}>
                <h3>{group.title}</h3>
                <ul>
                  {group.lines.map((each) => (
                    <Line key={each.id} line={each} isTarget={each.id === line} />
                  ))}
                </ul>
              </div>
            ))}
          </section>
        ))}
      </div>
    </ReadingPage>
  )
}

function Line({ line, isTarget }: { readonly line: Figure2Line; readonly isTarget: boolean }) {
  const { field, text, lesson, claim } = line
  const item = useRef<HTMLLIElement>(null)
  useEffect(() => {
    if (!isTarget) return
    item.current?.focus({ preventScroll: true })
    item.current?.scrollIntoView({ block: 'center' })
  }, [isTarget])
  const [lessonName = '', step] = lesson.split('/')
  return (
    <li ref={item} tabIndex={-1} className={styles.line} aria-current={isTarget || undefined}>
      <div>
        <p>
          {field !== null && <code>{field}</code>} {text}
        </p>
        <p className={styles.links}>
          <a href={lessonLink(lessonName, step)}>Lesson: {titleOf(lessonName)}</a>
        </p>
      </div>
      <div className={styles.links}>
        <p>Change: {claim.change}</p>{' '}
        {claim.askedIn === undefined ? (
          <Verdict line={line} />
        ) : (
          <>
            <a href={lessonLink(claim.askedIn)}>Try it first: {titleOf(claim.askedIn)}</a>
            <details>
              <summary>Show the answer</summary>
              <Verdict line={line} />
            </details>
          </>
        )}
      </div>
    </li>
  )
}

function Verdict({ line: { id, claim } }: { readonly line: Figure2Line }) {
  return (
    <p>
      <b>{verdictOf(claim)}</b>{' '}
      {claim.reason ?? (
        <a
          href={formatRoute({ page: 'figure2Run', line: id, step: null })}
          // The browser's Back then returns to this line.
          onClick={() => saveInEntry({}, formatRoute({ page: 'figure2', line: id }))}
          aria-label={`Watch the run: ${claim.change}`}
        >
          Watch the run
        </a>
      )}
    </p>
  )
}

function titleOf(name: string): string {
  return courseLesson(name).title
}
