import type { ReactNode } from 'react'

import { PictureContext, usualSpec, type PictureSpec } from '../../parts/picture-context'
import { BrokenRules } from '../../controls/verdicts/Verdicts'
import { lazy } from '../../parts/Region'
import type { Scene } from '../../picture/scene/scene'
import { RunScene } from '../scene/RunScene'
import styles from './Slide.module.css'
import { SlidePicture, type PictureView, type StoryParts } from '../../picture/slide/SlidePicture'

// A written lesson doesn't need the story of a run.
const story: StoryParts = {
  Marks: lazy(async () => (await import('../scene/StepMarks')).StepMarks),
  Logs: lazy(async () => (await import('../scene/LogGrid')).LogGrid),
}

/** What a slide says and shows. */
export interface SlideContent {
  readonly text: ReactNode
  /** What the reader is to do: a question, or the moves of a puzzle. */
  readonly task?: ReactNode
  readonly view?: PictureView
  readonly isRingAlone?: boolean
  /** What a lesson's step wants of the picture. */
  readonly spec?: PictureSpec
  readonly isMoving?: boolean
  /** A picture to show instead of the cluster's. */
  readonly still?: Scene | null
  /** Words that cover the picture. */
  readonly banner?: string | null
  /** The slider of the steps, which lies on the line above the words. */
  readonly timeline?: ReactNode
  /** From 0 to 1, for a slide that has no timeline. */
  readonly progress?: number
}

interface SlideProps extends SlideContent {
  /** page: fills its box; hall: the same in larger letters; frame: grows with its text. */
  readonly size: 'page' | 'hall' | 'frame'
  /** Above the picture. */
  readonly bar?: ReactNode
  /** Above the words: the page's title and tools. */
  readonly heading?: ReactNode
  /** What a frame shows if it has only room for one thing. */
  readonly page?: string | undefined
  /** The buttons that lead on. */
  readonly children?: ReactNode
}

/** The layout of lessons, puzzles, Present and frames: a large picture, one text, and a way on. */
export function Slide(props: SlideProps) {
  const { size, bar, page, text, task, view, still, banner, progress = 0, children } = props
  const { spec = usualSpec, isMoving, isRingAlone, heading, timeline } = props

  return (
    <div className={styles.box} data-size={size} data-page={page}>
      <div className={styles.slide} data-task={task != null}>
        <PictureContext value={spec}>{bar}</PictureContext>
        <div className={styles.picture} data-covered={banner != null}>
          {/* A new key keeps the messages of one run from flying to their places in another. */}
          <RunScene key={still?.branch} still={still}>
            <SlidePicture
              {...{ spec, view, isMoving, isRingAlone }}
              story={still == null ? story : undefined}
            />
          </RunScene>
          {banner != null && <p className={styles.banner}>{banner}</p>}
        </div>
        {timeline != null && <div className={styles.timeline}>{timeline}</div>}
        <section className={styles.panel} aria-label="What happens" data-panel="narration">
          {timeline == null && (
            <span className={styles.progress} style={{ scale: `${progress} 1` }} />
          )}
          <PictureContext value={spec}>{heading}</PictureContext>
          <div className={styles.words}>
            <div className={styles.text}>
              {text}
              {still == null && banner == null && view !== 'none' && spec.parts.has('verdict') && (
                <BrokenRules />
              )}
            </div>
            {task != null && <div className={styles.task}>{task}</div>}
          </div>
          {children != null && (
            <nav className={styles.steps} aria-label="Steps">
              {children}
            </nav>
          )}
        </section>
      </div>
    </div>
  )
}
