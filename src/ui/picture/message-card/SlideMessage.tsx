import { useMemo, useState } from 'react'

import { messageTitle } from '../../../core/explain/messages'
import { usePicture } from '../../parts/picture-context'
import { useScene } from '../scene/SceneProvider'
import { MessageBody } from './MessageBody'
import styles from './SlideMessage.module.css'
import { lookedAt } from './looked-at'

/** The card of the message that a lesson's step looks at. It stays after the message has arrived. */
export function SlideMessage({ isMoving }: { readonly isMoving: boolean }) {
  const { look, isAsking } = usePicture()
  const shown = useScene(({ world, recent, lately }) => ({ world, recent, lately }))
  const found = useMemo(() => lookedAt(shown, look), [shown, look])
  const [seen, setSeen] = useState<string | null>(null)
  // Until a motion has sent its message, the last one on that link is another.
  const isEarlier = isMoving && found?.state !== 'in flight' && found?.flight.id !== seen
  if (found === null || isEarlier) return <div data-ready />
  const { flight, receiver } = found
  if (flight.id !== seen) setSeen(flight.id)
  return (
    <section className={styles.card} aria-label="The message" data-ready tabIndex={0}>
      <p className={styles.head}>
        <b>{messageTitle(flight.message)}</b> {flight.from} → {flight.to}
        <span>{found.state}</span>
      </p>
      <MessageBody
        message={flight.message}
        receiver={receiver}
        inLesson={{ isAsking, isPast: found.state !== 'in flight' }}
      />
    </section>
  )
}
