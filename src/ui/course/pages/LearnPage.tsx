import { useEffect, useRef, useState } from 'react'

import { ending, formatRoute, lessonLink } from '../../../route'
import { chapters, readLesson, type Chapter } from '../../../course/lesson/course'
import { kindOf, progressName, shortLesson } from '../../../course/lesson/outline'
import { practiceName, practiceTitle, type Practice } from '../../../course/practice/practice'
import { navigate } from '../../../playground/store/navigate'
import { useResumedLesson, useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './CourseList.module.css'
import { GlossaryDialog } from '../lesson/Glossary'
import { Card, DoneMark, ListPage, ListSection, useDone } from './CourseList'
import { MomentPicture, type CardMoment } from './MomentPicture'
import { FinishedTests, LessonDrafts } from './OwnWork'

/** The numbers of the chapters that end a sitting. */
const breaks = chapters.flatMap(({ endsSitting }, i) => (endsSitting ? [i + 1] : []))

/** The first page of Learn: the course in chapters. */
export function LearnPage() {
  const [hasGlossary, setHasGlossary] = useState(false)
  const done = useDone()
  const core = chapters
    .flatMap(({ isCore, files }) => (isCore ? files : []))
    .filter((file) => readLesson(file).goal === null)
  const finished = core.filter(({ name }) => done.includes(name)).length
  const next = [...core.map(({ name }) => name), 'test'].find((name) => !done.includes(name))
  const sections = (isCore: boolean) =>
    chapters.map(
      (chapter, i) =>
        chapter.isCore === isCore && (
          <ChapterSection key={i} chapter={chapter} number={i + 1} next={next} />
        ),
    )
  return (
    <ListPage>
      <h1>Learn how Raft works</h1>
      <p className={styles.intro}>
        Raft lets several computers act as one that doesn’t fail when one of them does. One short
        story gives you the idea. The numbered chapters start from nothing, and take just under
        three hours with their puzzles, practice and the test. Plan three sittings, with breaks
        after chapters {breaks.join(' and ')}. You predict what happens, then watch Raft do it.
      </p>
      <div className={styles.actions}>
        <StartButtons hasFinishedAny={finished > 0} next={next} />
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
      <LessonDrafts />
      {sections(true)}
      <ListSection
        prefix="The end of the core:"
        title="Test yourself"
        about="Can you say what each rule is for?"
        footer={done.includes('test') && <FinishedTests />}
      >
        {finalPages.map(pageCard)}
      </ListSection>
      {sections(false)}
      <ListSection
        prefix="For programmers:"
        title="The workshop"
        about="Write Raft in JavaScript, and have it tested in this page."
      >
        {workshopPages.map(pageCard)}
      </ListSection>
    </ListPage>
  )
}

interface StartButtonsProps {
  /** Whether a lesson of the core is finished. */
  readonly hasFinishedAny: boolean
  readonly next: string | undefined
}

/** The dark button is the short lesson for a newcomer, and the course for a learner who has finished that or begun the course. */
function StartButtons({ hasFinishedAny, next }: StartButtonsProps) {
  const { viewStore } = useStores()
  const resumed = useResumedLesson()
  const steps = useFrameStore(viewStore, ({ lessonSteps }) => lessonSteps)
  const hasBegun = hasFinishedAny || (next !== undefined && steps[next] != null)
  const isNew = !useDone().includes(shortLesson) && !hasBegun
  function openLesson(name: string): void {
    // The lesson that was open last still has its answers.
    const { lesson } = viewStore.getState().lastPages
    const isBegun = lesson?.page === 'lesson' && lesson.name === name && lesson.step !== ending
    navigate(viewStore, isBegun ? lesson : resumed(name))
  }
  return (
    <>
      <button
        type="button"
        className={isNew ? 'btn ink' : 'btn'}
        onClick={() => openLesson(shortLesson)}
      >
        Raft in 15 minutes <DoneMark mark={shortLesson} />
      </button>
      {next !== undefined && (
        <button
          type="button"
          className={isNew ? 'btn' : 'btn ink'}
          onClick={() => openLesson(next)}
        >
          {hasBegun ? 'Continue the course' : 'Start the course'}
        </button>
      )}
    </>
  )
}

interface ChapterSectionProps {
  readonly chapter: Chapter
  readonly number: number
  readonly next: string | undefined
}

function ChapterSection({ chapter, number, next }: ChapterSectionProps) {
  const { title, about, isCore, files, practice } = chapter
  const resumed = useResumedLesson()
  const lessons = files.map((file) => ({ ...readLesson(file), name: file.name }))
  return (
    <ListSection
      prefix={isCore ? `${number}.` : 'Optional:'}
      title={title}
      about={`${about} About ${lessons.reduce((sum, { minutes }) => sum + minutes, 0)} minutes.`}
      footer={<ChapterFooter chapter={chapter} number={number} />}
    >
      {lessons.map(({ name, ...lesson }) => (
        <Card
          key={name}
          href={formatRoute(resumed(name))}
          mark={name}
          note={`${kindOf(name)} · ${lesson.minutes} min`}
          title={lesson.title}
          about={lesson.about}
          isNext={name === next}
          picture={<CardPicture name={name} />}
        />
      ))}
      {practice.map((kind) => (
        <PracticeCard key={kind} kind={kind} />
      ))}
    </ListSection>
  )
}

function ChapterFooter({ chapter, number }: Omit<ChapterSectionProps, 'next'>) {
  const { extras, summary, endsSitting } = chapter
  const resumed = useResumedLesson()
  return (
    <>
      {extras.length > 0 && (
        <p className={styles.links}>
          If you want more:
          {extras.map((file) => (
            <span key={file.name}>
              <a href={formatRoute(resumed(file.name))}>
                {kindOf(file.name)}: {readLesson(file).title}
              </a>{' '}
              <DoneMark mark={file.name} />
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
      {endsSitting && (
        <p className={styles.break}>
          <b>A good place to stop.</b> This ends sitting {breaks.indexOf(number) + 1} of{' '}
          {breaks.length + 1}. This browser remembers what you have finished.
        </p>
      )}
    </>
  )
}

/** A part of the course that is a page of its own. `name` is in the address, and in stored progress. */
type Page = Record<'name' | 'note' | 'title' | 'about', string>

const finalPages: readonly Page[] = [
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
]

const workshopPages: readonly Page[] = [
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
]

function pageCard({ name, ...words }: Page) {
  return <Card key={name} href={lessonLink(name)} mark={name} {...words} />
}

function PracticeCard({ kind }: Pick<Practice, 'kind'>) {
  const [seed] = useState(() => Math.ceil(Math.random() * 9999))
  const example = practiceName({ kind, seed: 2 })
  return (
    <Card
      href={lessonLink(practiceName({ kind, seed }))}
      mark={progressName(example)}
      note="Practice"
      title={practiceTitle(kind)}
      about="A new question each time, as many as you like."
      picture={<CardPicture name={example} />}
    />
  )
}

/** A lesson is played for its picture only when the card comes into view. */
function CardPicture({ name }: { readonly name: string }) {
  const box = useRef<HTMLSpanElement>(null)
  const [moment, setMoment] = useState<CardMoment>({ world: null })
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      observer.disconnect()
      // The list needs no simulator, and a card that can't load it does without its picture.
      import('./card-moment').then(({ cardMoment }) => cardMoment(name)).then(setMoment, () => {})
    })
    const card = box.current?.closest('li')
    if (card != null) observer.observe(card)
    return () => observer.disconnect()
  }, [name])
  return <MomentPicture ref={box} {...moment} />
}
