import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react'
import { flushSync } from 'react-dom'

import { chapters, readLesson, type Chapter, type LessonFile } from '../../../course/lesson/course'
import { glossary } from '../../../course/lesson/glossary'
import { isCtrlKey } from '../../parts/pressed-key'
import { IsPrintingContext } from '../../parts/printing-context'
import { useRequest } from '../../parts/use-request'
import { preloadPictures } from '../../picture/slide/SlidePicture'
import { drawAside, untilDrawn, type Aside } from '../../picture/slide/aside'
import { loadHistoryReader } from '../../playground/scene/scene-source'
import { stepsOnPaper } from '../lesson/paper/Handout'
import styles from '../lesson/paper/Handout.module.css'

interface CoursePrint {
  /** From 0 to 1 while the pictures are being drawn, and null otherwise. */
  readonly progress: number | null
  /** Prints one chapter, or the whole course. */
  readonly start: (only?: Chapter) => void
  readonly cancel: () => void
}

/** Prints the course with all its pictures, also by Ctrl+P and from the browser's menu. They are drawn only then. */
export function useCoursePrint(): CoursePrint {
  const { run } = useRequest('notice')
  const [progress, setProgress] = useState<number | null>(null)
  /** The sections that the current printing has drawn so far. */
  const job = useRef<Aside[] | null>(null)
  function cancel(): void {
    for (const { remove } of job.current ?? []) queueMicrotask(remove)
    job.current = null
    setProgress(null)
  }
  /** A browser that has begun to print waits for promises, but for no frame and no thread. */
  async function draw(sections: readonly Section[], isPrinting: boolean): Promise<void> {
    cancel()
    const drawn: Aside[] = (job.current = [])
    for (const section of sections) {
      const content = await section()
      if (job.current !== drawn) return
      const aside = drawAside(
        styles.handout,
        <IsPrintingContext value={isPrinting}>{content}</IsPrintingContext>,
      )
      drawn.push(aside)
      if (isPrinting) continue
      setProgress(drawn.length / sections.length)
      await untilDrawn(aside.element)
    }
    if (isPrinting || job.current !== drawn) return
    flushSync(() => setProgress(null))
    print()
  }
  const start = (only?: Chapter) => run(() => draw(only ? sectionsOf(only) : allSections(), false))
  const onEvent = useEffectEvent((event: Event) => {
    if (event.type === 'afterprint') cancel()
    else if (event.type === 'beforeprint' && (job.current === null || progress !== null))
      run(() => draw(allSections(), true))
    else if (event instanceof KeyboardEvent && isCtrlKey(event, 'p')) {
      event.preventDefault()
      if (progress === null) start()
    }
  })
  const onLeave = useEffectEvent(cancel)
  useEffect(() => {
    preloadPictures()
    // A history that is drawn later loads its reader again, and reports a failure.
    loadHistoryReader().catch(() => {})
    const open = new AbortController()
    for (const type of ['keydown', 'beforeprint', 'afterprint'])
      addEventListener(type, (event) => onEvent(event), { signal: open.signal })
    return () => {
      open.abort()
      onLeave()
    }
  }, [])
  return { progress, start, cancel }
}

/** A part of the paper. They are drawn one by one, so that the page stays responsive. */
type Section = () => ReactNode | Promise<ReactNode>

function allSections(): readonly Section[] {
  return [
    ...chapters.flatMap(sectionsOf),
    () => (
      <>
        <h1>Glossary</h1>
        <GlossaryText />
      </>
    ),
  ]
}

export function GlossaryText() {
  return glossary.map(({ word, meaning }) => (
    <p key={word}>
      <b>{word}</b>: {meaning}
    </p>
  ))
}

function sectionsOf({ title, about, files, extras, summary }: Chapter): readonly Section[] {
  return [
    () => (
      <>
        <h1>{title}</h1>
        <p>{about}</p>
      </>
    ),
    ...[...files, ...extras].map((file) => () => lessonOnPaper(file)),
    () => (
      <>
        {summary.length > 0 && <h2>To remember from this chapter</h2>}
        {summary.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </>
    ),
  ]
}

/** A puzzle's solution is left to its own handout. */
async function lessonOnPaper(file: LessonFile): Promise<ReactNode> {
  const lesson = readLesson(file)
  return (
    <>
      <h2>{lesson.title}</h2>
      {await stepsOnPaper(lesson, lesson.goal === null ? lesson.steps.length : 1, true)}
    </>
  )
}
