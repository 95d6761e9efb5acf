import { useMemo, type ReactNode } from 'react'

import { chapters, progressName, readLesson, type Chapter } from '../../scenario/lesson/course'
import type { Lesson } from '../../scenario/lesson/lesson'
import { practiceName, practiceTitle, type Practice } from '../../scenario/practice/practice'
import { useOpenLesson, useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import styles from './CourseList.module.css'
import { GlossaryButton } from './Glossary'
import { LessonCard } from './LessonCard'

interface ParsedChapter extends Chapter {
  readonly lessons: readonly (Lesson & { readonly name: string })[]
}

/** The course in chapters. `children` stand beside the button that starts it. */
export function CourseList({ children }: { readonly children?: ReactNode }) {
  const { viewStore } = useStores()
  const openLesson = useOpenLesson()
  const done = useFrameStore(viewStore, (state) => state.lessonsDone)
  const parsed = useMemo(() => chapters.map(parseChapter), [])
  const core = parsed
    .flatMap(({ isCore, lessons }) => (isCore ? lessons : []))
    .filter(({ goal }) => goal === null)
  const remaining = core.filter(({ name }) => !done.includes(name))
  const finished = core.length - remaining.length
  const [next] = remaining
  return (
    <div className={styles.course}>
      <h1>Learn how Raft works</h1>
      <p className={styles.intro}>
        Raft lets several computers act as one that doesn’t fail when one of them does. The numbered
        chapters start from nothing, and their lessons take about 90 minutes. You predict what
        happens, then watch real servers do it.
      </p>
      <div className={styles.actions}>
        {next !== undefined && (
          <button type="button" className="btn ink" onClick={() => openLesson(next.name)}>
            {finished === 0 ? 'Start the course' : 'Continue the course'}
          </button>
        )}
        <GlossaryButton />
        {children}
        {finished > 0 && (
          <span>
            {finished} of {core.length} lessons finished
          </span>
        )}
      </div>
      {parsed.map((chapter, i) => (
        <ChapterSection
          key={chapter.title}
          chapter={chapter}
          number={i + 1}
          done={done}
          next={next?.name}
        />
      ))}
    </div>
  )
}

function parseChapter(chapter: Chapter): ParsedChapter {
  return {
    ...chapter,
    lessons: chapter.files.map((file) => ({ ...readLesson(file), name: file.name })),
  }
}

interface ChapterSectionProps {
  readonly chapter: ParsedChapter
  readonly number: number
  readonly done: readonly string[]
  readonly next: string | undefined
}

function ChapterSection({ chapter, number, done, next }: ChapterSectionProps) {
  const openLesson = useOpenLesson()
  const { title, about, isCore, lessons, practice, summary } = chapter
  return (
    <section className={styles.chapter} aria-label={title}>
      <h2>
        <span>{isCore ? `${number}.` : 'Optional:'}</span> {title}
      </h2>
      <p>{about}</p>
      <ol className={styles.cards}>
        {lessons.map((lesson) => (
          <LessonCard
            key={lesson.name}
            name={lesson.name}
            title={lesson.title}
            about={lesson.about}
            note={`${lesson.goal === null ? 'Lesson' : 'Puzzle'} · ${lesson.minutes} min`}
            isDone={done.includes(lesson.name)}
            isNext={lesson.name === next}
            onOpen={() => openLesson(lesson.name)}
          />
        ))}
        {practice !== null && <PracticeCard kind={practice} done={done} />}
      </ol>
      {summary.length > 0 && (
        <details className={styles.summary}>
          <summary>What to remember from chapter {number}</summary>
          <ul>
            {summary.map((point) => (
              <li key={point}>{point}</li>
            ))}
          </ul>
        </details>
      )}
    </section>
  )
}

function PracticeCard({
  kind,
  done,
}: {
  readonly kind: Practice['kind']
  readonly done: readonly string[]
}) {
  const openLesson = useOpenLesson()
  const example = practiceName({ kind, seed: 2 })
  return (
    <LessonCard
      name={example}
      title={practiceTitle(kind)}
      about="A new question each time, as many as you like."
      note="Practice"
      isDone={done.includes(progressName(example))}
      onOpen={() => openLesson(practiceName({ kind, seed: Math.ceil(Math.random() * 9999) }))}
    />
  )
}
