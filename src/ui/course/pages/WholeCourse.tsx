import { useEffect, useLayoutEffect, useMemo, useRef, useState, type RefObject } from 'react'

import { chapters, readLesson, type Chapter, type LessonFile } from '../../../course/lesson/course'
import { stepLabel, type Lesson } from '../../../deck/lesson'
import { lessonLink } from '../../../route'
import { createTaskQueue } from '../../../runtime/cluster/task-queue'
import { ReadingPage } from './ReadingPage'
import { Source } from '../lesson/Glossary'
import { useAsync } from '../../parts/use-async'
import { StepPicture, StepWords } from '../lesson/paper/Handout'
import styles from './WholeCourse.module.css'
import { slideScenes, type SlideScenes } from '../lesson/paper/slide-scenes'
import { GlossaryText, useCoursePrint } from './use-course-print'

/** The handouts of all lessons as one page. All words are there for the browser's search; pictures only near the view. */
export function WholeCourse() {
  const page = useLastScroll()
  const { progress, start, cancel } = useCoursePrint()
  const goTo = (title: string) => {
    const heading = page.current?.querySelector<HTMLElement>(`[data-title="${CSS.escape(title)}"]`)
    heading?.focus({ preventScroll: true })
    heading?.scrollIntoView()
  }
  return (
    <ReadingPage title="The whole course as one page">
      <div className={styles.bar}>
        <PlaceMenu page={page} />
        <button type="button" className="btn" onClick={progress === null ? () => start() : cancel}>
          {progress === null ? 'Print' : 'Cancel'}
        </button>
        {progress !== null && (
          <label>
            Drawing the pictures <progress value={progress} />
          </label>
        )}
      </div>
      <p className={styles.paperNote}>To print the pictures too, use this page’s button Print.</p>
      <p>
        Every lesson, with the answers to its questions. Search it with your browser. The number of
        a step opens it in its lesson, where it moves. On paper it takes over a hundred pages, so
        each chapter can be printed alone.
      </p>
      <nav className={styles.contents} aria-label="Chapters">
        {[...chapters.map(({ title }) => title), 'Glossary'].map((title) => (
          <button key={title} type="button" className="btn" onClick={() => goTo(title)}>
            {title}
          </button>
        ))}
      </nav>
      <div ref={page} className={styles.course}>
        {chapters.map((chapter) => (
          <ChapterText key={chapter.title} chapter={chapter} onPrint={() => start(chapter)} />
        ))}
        <h2 tabIndex={-1} data-title="Glossary" data-section="glossary">
          Glossary
        </h2>
        <GlossaryText />
      </div>
    </ReadingPage>
  )
}

/** Names the lesson that is being read, and leads to any other. */
function PlaceMenu({ page }: { readonly page: RefObject<HTMLElement | null> }) {
  const [current, setCurrent] = useState('')
  useEffect(() => {
    const scroller = page.current?.closest('main')
    if (scroller == null) return
    const sections = [...scroller.querySelectorAll<HTMLElement>('[data-section]')]
    const follow = () => {
      const read = sections.findLast((each) => each.getBoundingClientRect().top < innerHeight / 2)
      setCurrent(read?.dataset['section'] ?? '')
    }
    scroller.addEventListener('scroll', follow)
    return () => scroller.removeEventListener('scroll', follow)
  }, [page])
  function goTo(name: string): void {
    setCurrent(name)
    if (name === '') page.current?.closest('main')?.scrollTo(0, 0)
    else page.current?.querySelector(`[data-section="${name}"]`)?.scrollIntoView()
  }
  return (
    <select
      aria-label="Go to a lesson"
      value={current}
      onChange={({ target }) => goTo(target.value)}
    >
      <option value="">Contents</option>
      {chapters.map(({ title, files, extras }) => (
        <optgroup key={title} label={title}>
          {[...files, ...extras].map((file) => (
            <option key={file.name} value={file.name}>
              {readLesson(file).title}
            </option>
          ))}
        </optgroup>
      ))}
      <option value="glossary">Glossary</option>
    </select>
  )
}

let lastScrollTop = 0

/** A reader who comes back from a lesson finds their place again. */
function useLastScroll(): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const scroller = element.current?.closest('main')
    if (scroller == null) return
    scroller.scrollTop = lastScrollTop
    return () => {
      lastScrollTop = scroller.scrollTop
    }
  }, [])
  return element
}

function ChapterText({
  chapter: { title, about, files, extras, summary },
  onPrint,
}: {
  readonly onPrint: () => void
  readonly chapter: Chapter
}) {
  return (
    <>
      <h2 tabIndex={-1} data-title={title}>
        {title}
      </h2>
      <p>{about}</p>
      <button type="button" className="btn" onClick={onPrint}>
        Print this chapter
      </button>
      {[...files, ...extras].map((file) => (
        <LessonText key={file.name} file={file} />
      ))}
      {summary.length > 0 && <h3>To remember from this chapter</h3>}
      {summary.map((line) => (
        <p key={line}>{line}</p>
      ))}
    </>
  )
}

function LessonText({ file }: { readonly file: LessonFile }) {
  const lesson = readLesson(file)
  const stepAt = useMemo(() => slideScenes(lesson), [lesson])
  const sentences = useSentences(lesson, stepAt)
  const steps = lesson.steps.map(({ say }, i) => (
    <div key={i} className={styles.step}>
      <a
        href={lessonLink(file.name, stepLabel(lesson, i + 1))}
        aria-label={`Step ${i + 1} of ${lesson.title}`}
      >
        {i + 1}
      </a>
      <StepWords
        lesson={lesson}
        index={i}
        text={sentences?.[i] ?? say.text.replaceAll(/\{.*?\}/gu, '…')}
        isAnswered
      />
      <LazyPicture lesson={lesson} index={i} stepAt={stepAt} />
    </div>
  ))
  return (
    <article data-section={file.name} aria-busy={sentences === null}>
      <h3>
        <a href={lessonLink(file.name)}>{lesson.title}</a>
      </h3>
      <p>
        {lesson.about} <Source text={lesson.source} />
      </p>
      {lesson.goal === null ? steps : steps[0]}
      {lesson.goal !== null && (
        <details>
          <summary>Hints and a solution</summary>
          {lesson.goal.hints.map((hint) => (
            <p key={hint}>Hint: {hint}</p>
          ))}
          {steps.slice(1)}
        </details>
      )}
    </article>
  )
}

const sentenceQueue = createTaskQueue()

/** Null until values such as `{S1.term}` are known. Lessons run for them one by one, so the page stays responsive. */
function useSentences(lesson: Lesson, stepAt: SlideScenes): readonly string[] | null {
  const hasValues = lesson.steps.some(({ say }) => say.values.length > 0)
  const filled = useAsync(hasValues ? [lesson, stepAt] : null, (signal) =>
    sentenceQueue.run(async () => {
      if (signal.aborted) return null
      await new Promise((resolve) => setTimeout(resolve))
      const texts = lesson.steps.map(async ({ say }, i) =>
        say.values.length > 0 ? (await stepAt(i)).text : say.text,
      )
      return Promise.all(texts)
    }),
  )
  return hasValues ? (filled ?? null) : lesson.steps.map(({ say }) => say.text)
}

interface LazyPictureProps {
  readonly lesson: Lesson
  readonly index: number
  readonly stepAt: SlideScenes
}

/** A box of fixed size, which holds its picture only while it is near the view. */
function LazyPicture({ lesson, index, stepAt }: LazyPictureProps) {
  const box = useRef<HTMLDivElement>(null)
  const [isNear, setNear] = useState(false)
  useEffect(() => {
    if (box.current === null) return
    const observer = new IntersectionObserver(
      (entries) => setNear(entries.at(-1)?.isIntersecting === true),
      {
        root: box.current.closest('main'),
        rootMargin: '50% 0px',
      },
    )
    observer.observe(box.current)
    return () => observer.disconnect()
  }, [])
  const scene = useAsync(isNear ? [stepAt, index] : null, () => stepAt(index))?.scene
  const parts = lesson.steps[index]?.parts
  const hasSliders = parts?.has('timing') === true
  const isTall = hasSliders || parts?.has('fields') === true || parts?.has('history') === true
  return (
    <div ref={box} className={styles.picture} data-tall-picture={isTall} inert={!hasSliders}>
      {scene !== undefined && <StepPicture lesson={lesson} index={index} scene={scene} />}
    </div>
  )
}
