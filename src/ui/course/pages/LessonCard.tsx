import { useEffect, useRef, useState } from 'react'

import { lessonLink } from '../../../route'
import { Icon } from '../../parts/Icon'
import styles from './CourseList.module.css'
import { MomentPicture, type CardMoment } from './MomentPicture'

interface LessonCardProps {
  readonly name: string
  readonly title: string
  readonly about: string
  /** A few words above the title: `Lesson · 3 min`. */
  readonly note: string
  readonly isDone: boolean
  readonly isNext?: boolean
  /** The lesson that it opens, if that is not the pictured one. */
  readonly opens?: string
}

/** A lesson in the list. It is played for its picture only when the card comes into view. */
export function LessonCard({
  name,
  title,
  about,
  note,
  isDone,
  isNext = false,
  opens = name,
}: LessonCardProps) {
  const item = useRef<HTMLLIElement>(null)
  const [moment, setMoment] = useState<CardMoment>({ world: null })
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      observer.disconnect()
      // The list needs no simulator, and a card that can't load it does without its picture.
      import('./card-moment').then(({ cardMoment }) => cardMoment(name)).then(setMoment, () => {})
    })
    if (item.current !== null) observer.observe(item.current)
    return () => observer.disconnect()
  }, [name])
  return (
    <li ref={item}>
      <a href={lessonLink(opens)} className={styles.card} data-next={isNext}>
        <MomentPicture {...moment} />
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

export function DoneMark() {
  return (
    <span className={styles.done}>
      <Icon name="ok" /> done
    </span>
  )
}
