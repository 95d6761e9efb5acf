import { useEffect, useRef, useState } from 'react'

import { readLesson } from '../../../course/lesson/course'
import { courseText } from '../../../course/lesson/course-text'
import { lessonMoments } from '../../../runtime/scenario/run/lesson-moments'
import type { World } from '../../../core/world/world'
import { Icon } from '../../parts/Icon'
import styles from './CourseList.module.css'
import { MomentPicture } from './MomentPicture'

interface LessonCardProps {
  readonly name: string
  readonly title: string
  readonly about: string
  /** A few words above the title: `Lesson · 3 min`. */
  readonly note: string
  readonly isDone: boolean
  readonly isNext?: boolean
  readonly onOpen: () => void
}

/** A lesson in the list. It is played for its picture only when the card comes into view. */
export function LessonCard({
  name,
  title,
  about,
  note,
  isDone,
  isNext = false,
  onOpen,
}: LessonCardProps) {
  const item = useRef<HTMLLIElement>(null)
  const [world, setWorld] = useState<World | null>(null)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      observer.disconnect()
      void cardMoment(name).then(setWorld)
    })
    if (item.current !== null) observer.observe(item.current)
    return () => observer.disconnect()
  }, [name])
  return (
    <li ref={item}>
      <button type="button" className={styles.card} data-next={isNext} onClick={onOpen}>
        <MomentPicture world={world} />
        <span className={styles.note}>
          {note}
          {isDone && <DoneMark />}
        </span>
        <strong>{title}</strong>
        <span>{about}</span>
      </button>
    </li>
  )
}

export function DoneMark() {
  return (
    <span className={styles.done}>
      <Icon name="ok" /> done
    </span>
  )
}

/** The moment of the first question, which gives no answer away. For a puzzle, its goal. */
async function cardMoment(name: string): Promise<World | null> {
  const { scenario, steps } = readLesson({ name, text: courseText(name) ?? '' })
  const asked = steps.findIndex(({ question }) => question !== null)
  const worlds = await lessonMoments(scenario, asked < 0 ? steps.length : asked + 1)
  return worlds.at(-1) ?? null
}
