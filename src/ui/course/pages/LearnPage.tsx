import { useEffect, useRef, useState } from 'react'

import { formatRoute, lessonLink } from '../../../route'
import { chapters, readLesson, type Chapter } from '../../../course/lesson/course'
import { kindOf, progressName } from '../../../course/lesson/outline'
import { practiceName, practiceTitle, type Practice } from '../../../course/practice/practice'
import { Icon } from '../../parts/Icon'
import { useOpenLesson, useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './CourseList.module.css'
import { GlossaryDialog } from '../lesson/Glossary'
import pageStyles from './Learn.module.css'
import { MomentPicture, type CardMoment } from './MomentPicture'

/** The numbers of the chapters that end a sitting. */
const breaks = chapters.flatMap(({ endsSitting }, i) => (endsSitting ? [i + 1] : []))

/** The first page of Learn. */
export function LearnPage() {
  return (
    <main className={pageStyles.page}>
      <div className={pageStyles.middle}>
        <CourseList />
      </div>
    </main>
  )
}

/** The course in chapters. */
function CourseList() {
  const [hasGlossary, setHasGlossary] = useState(false)
  const { viewStore } = useStores()
  const openLesson = useOpenLesson()
  const done = useFrameStore(viewStore, (state) => state.lessonsDone)
  const core = chapters
    .flatMap(({ isCore, files }) => (isCore ? files : []))
    .filter((file) => readLesson(file).goal === null)
  const finished = core.filter(({ name }) => done.includes(name)).length
  const next = [...core.map(({ name }) => name), 'test'].find((name) => !done.includes(name))
  const sections = (isCore: boolean) =>
    chapters.map(
      (chapter, i) =>
        chapter.isCore === isCore && (
          <ChapterSection key={i} chapter={chapter} number={i + 1} done={done} next={next} />
        ),
    )
  return (
    <div className={styles.course}>
      <h1>Learn how Raft works</h1>
      <p className={styles.intro}>
        Raft lets several computers act as one that doesn’t fail when one of them does. The numbered
        chapters start from nothing, and take about three and a half hours with their puzzles,
        practice and the test. Plan three sittings, with breaks after chapters{' '}
        {breaks.join(' and ')}. You predict what happens, then watch real servers do it.
      </p>
      <div className={styles.actions}>
        {next !== undefined && (
          <button type="button" className="btn ink" onClick={() => openLesson(next)}>
            {finished === 0 ? 'Start the course' : 'Continue the course'}
          </button>
        )}
        <button type="button" className="btn" onClick={() => setHasGlossary(true)}>
          Glossary
        </button>
        <GlossaryDialog isOpen={hasGlossary} onClose={() => setHasGlossary(false)} />
        {finished > 0 && (
          <span>
            {finished} of {core.length} lessons finished
          </span>
        )}
      </div>
      <p className={styles.links}>
        To look things up:{' '}
        <a href={formatRoute({ page: 'figure2', line: null })}>Figure 2: all the rules</a>
        <a href={formatRoute({ page: 'wholeCourse' })}>The whole course as one page</a>
      </p>
      {sections(true)}
      <PageSection {...finalPages} done={done} />
      {sections(false)}
      <PageSection {...workshopPages} done={done} />
    </div>
  )
}

interface ChapterSectionProps {
  readonly chapter: Chapter
  readonly number: number
  readonly done: readonly string[]
  readonly next: string | undefined
}

function ChapterSection({ chapter, number, done, next }: ChapterSectionProps) {
  const { title, about, isCore, files, extras, practice, summary } = chapter
  const lessons = files.map((file) => ({ ...readLesson(file), name: file.name }))
  return (
    <section className={styles.chapter} aria-label={title}>
      <h2>
        <span>{isCore ? `${number}.` : 'Optional:'}</span> {title}
      </h2>
      <p>
        {about} About {lessons.reduce((sum, { minutes }) => sum + minutes, 0)} minutes.
      </p>
      <ol className={styles.cards}>
        {lessons.map((lesson) => (
          <Card
            key={lesson.name}
            name={lesson.name}
            title={lesson.title}
            about={lesson.about}
            note={`${kindOf(lesson.name)} · ${lesson.minutes} min`}
            isDone={done.includes(lesson.name)}
            isNext={lesson.name === next}
          />
        ))}
        {practice.map((kind) => (
          <PracticeCard key={kind} kind={kind} done={done} />
        ))}
      </ol>
      {extras.length > 0 && (
        <p className={styles.links}>
          If you want more:
          {extras.map((file) => (
            <span key={file.name}>
              <a href={lessonLink(file.name)}>
                {kindOf(file.name)}: {readLesson(file).title}
              </a>{' '}
              {done.includes(file.name) && <DoneMark />}
            </span>
          ))}
        </p>
      )}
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
      {chapter.endsSitting && (
        <p className={styles.break}>
          <b>A good place to stop.</b> This ends sitting {breaks.indexOf(number) + 1} of{' '}
          {breaks.length + 1}. This browser remembers what you have finished.
        </p>
      )}
    </section>
  )
}

/** Parts of the course that are pages of their own. `name` is in the address, and in stored progress. */
interface Pages {
  readonly prefix: string
  readonly title: string
  readonly about: string
  readonly pages: readonly Record<'name' | 'note' | 'title' | 'about', string>[]
}

const finalPages: Pages = {
  prefix: 'The end of the core:',
  title: 'Test yourself',
  about: 'Can you say what each rule is for?',
  pages: [
    {
      name: 'test',
      note: 'Test · 20 min',
      title: 'The test',
      about: 'Questions from all chapters, with a score and what to repeat.',
    },
    {
      name: 'figure-2',
      note: 'To look up',
      title: 'Figure 2',
      about: 'All of Raft on one page, and what goes wrong without each line.',
    },
  ],
}

const workshopPages: Pages = {
  prefix: 'For programmers:',
  title: 'The workshop',
  about: 'Write Raft in JavaScript, and have it tested in this page.',
  pages: [
    {
      name: 'workshop/fix',
      note: 'Code',
      title: 'Fix this Raft',
      about: 'A short Raft with one wrong line, beside the run that breaks it.',
    },
    {
      name: 'workshop/write',
      note: 'Code',
      title: 'Write your own',
      about: 'Four stages, from an empty file.',
    },
    {
      name: 'workshop/what-if',
      note: 'Code',
      title: 'What if?',
      about: 'Change any line of a correct Raft, and see what breaks.',
    },
  ],
}

function PageSection({
  prefix,
  title,
  about,
  pages,
  done,
}: Pages & { readonly done: readonly string[] }) {
  return (
    <section className={styles.chapter} aria-label={title}>
      <h2>
        <span>{prefix}</span> {title}
      </h2>
      <p>{about}</p>
      <ol className={styles.cards}>
        {pages.map((page) => (
          <Card key={page.name} {...page} hasPicture={false} isDone={done.includes(page.name)} />
        ))}
      </ol>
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
  const [seed] = useState(() => Math.ceil(Math.random() * 9999))
  const example = practiceName({ kind, seed: 2 })
  return (
    <Card
      name={example}
      title={practiceTitle(kind)}
      about="A new question each time, as many as you like."
      note="Practice"
      isDone={done.includes(progressName(example))}
      opens={practiceName({ kind, seed })}
    />
  )
}

interface CardProps {
  readonly name: string
  readonly title: string
  readonly about: string
  /** A few words above the title: `Lesson · 3 min`. */
  readonly note: string
  readonly isDone: boolean
  readonly isNext?: boolean
  /** False for a part of the course that is no lesson. */
  readonly hasPicture?: boolean
  /** The lesson that it opens, if that is not the pictured one. */
  readonly opens?: string
}

/** A lesson in the list. It is played for its picture only when the card comes into view. */
function Card(props: CardProps) {
  const { name, title, about, note, isDone, isNext = false, hasPicture = true } = props
  const item = useRef<HTMLLIElement>(null)
  const [moment, setMoment] = useState<CardMoment>({ world: null })
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      observer.disconnect()
      // The list needs no simulator, and a card that can't load it does without its picture.
      import('./card-moment').then(({ cardMoment }) => cardMoment(name)).then(setMoment, () => {})
    })
    if (item.current !== null && hasPicture) observer.observe(item.current)
    return () => observer.disconnect()
  }, [name, hasPicture])
  return (
    <li ref={item}>
      <a href={lessonLink(props.opens ?? name)} className={styles.card} data-next={isNext}>
        {hasPicture && <MomentPicture {...moment} />}
        <span className={styles.note}>
          {note}
          {isDone && <DoneMark />}
        </span>
        <strong>{title}</strong>
        <span>{about}</span>
      </a>
    </li>
  )
}

function DoneMark() {
  return (
    <span className={styles.done}>
      <Icon name="ok" /> done
    </span>
  )
}
