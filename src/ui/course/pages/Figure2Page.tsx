import { useEffect, useRef } from 'react'

import { scenarioLink } from '../../../playground/debug/sharing/scenario-link'
import { ruleWords, type RuleName } from '../../../core/raft/rule-table'
import { readLesson } from '../../../course/lesson/course'
import { courseText } from '../../../course/lesson/course-text'
import { figure2, figure2Lines, type Figure2Line } from '../../../course/lesson/figure-2'
import { omissions } from '../../../course/omissions/omissions'
import { lessonLink, ruleLink } from '../../../route'
import styles from './Figure2Page.module.css'
import { ReadingPage } from './ReadingPage'
import { Source } from '../lesson/Source'

/** The whole algorithm on one page. `line` is the id of the line to go to. */
export function Figure2Page({ line }: { readonly line: string | null }) {
  const isUnknown = line !== null && !figure2Lines.some(({ id }) => id === line)
  return (
    <ReadingPage title="Figure 2: all of Raft on one page" isPrintable>
      <p>
        These are the lines of the paper’s <Source text="Figure 2" />, in our own words. An RPC is a
        request with its reply.{' '}
        <span className={styles.screenOnly}>
          Each line leads to its lesson, and most also lead to a run that goes wrong without them.
        </span>
      </p>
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
  const { field, text, lesson, damage } = line
  const { rules = [], omission, caveat, note } = damage
  const item = useRef<HTMLLIElement>(null)
  useEffect(() => {
    if (!isTarget) return
    item.current?.focus({ preventScroll: true })
    item.current?.scrollIntoView({ block: 'center' })
  }, [isTarget])
  const [lessonName = '', step] = lesson.split('/')
  const omitted = omissions.get(omission ?? '')
  return (
    <li ref={item} tabIndex={-1} className={styles.line} aria-current={isTarget || undefined}>
      <p>
        {field !== null && <code>{field}</code>} {text}
      </p>
      <p className={styles.links}>
        <a href={lessonLink(lessonName, step)}>Lesson: {titleOf(courseText(lessonName))}</a>
        {rules.map((rule) => (
          <a key={rule} href={ruleLink(rule)}>
            {runLabel(rule)}
          </a>
        ))}
        {caveat !== undefined && <span>{caveat}</span>}
        {omitted !== undefined && <a href={scenarioLink(omitted)}>{titleOf(omitted)}</a>}
        {note !== undefined && (
          <span>{note} No run shows this: the line has no switch of its own.</span>
        )}
      </p>
    </li>
  )
}

function runLabel(rule: RuleName): string {
  const { text, protects } = ruleWords[rule]
  return `Without “${text}” (${protects === 'liveness' ? 'progress' : protects})`
}

const titleCache = new Map<string, string>()

function titleOf(text = ''): string {
  const title = titleCache.get(text) ?? readLesson({ name: 'Figure 2', text }).title
  titleCache.set(text, title)
  return title
}
