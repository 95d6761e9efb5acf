import type { Message } from '../../../core/server/messages'
import { Icon } from '../../parts/Icon'
import { usePicture } from '../../parts/picture-context'
import { tintOf } from '../../parts/server-view'
import styles from './Flights.module.css'
import { tagOf } from './tag'

/** A message on a slide that stands still: its kind and its term in words, in the term's colour. */
export function FlightTag({
  message,
  heading,
}: {
  readonly message: Message
  readonly heading: number
}) {
  const { title, detail, isYes, width, height } = tagOf(message, usePicture().parts)
  const angle = (heading * Math.PI) / 180
  const edge =
    Math.min((width + 7) / Math.abs(Math.cos(angle)), (height + 7) / Math.abs(Math.sin(angle))) / 2
  return (
    <>
      <svg viewBox="-20 -20 40 40" aria-hidden="true">
        <path
          className={styles.point}
          transform={`rotate(${heading.toFixed(1)})`}
          d={`M${(edge + 8).toFixed(1)} 0l-8-3.6v7.2z`}
        />
      </svg>
      <span
        className={styles.tag}
        style={{ width, height }}
        data-tint={tintOf('term' in message ? message.term : 0)}
      >
        <b>
          {isYes !== null && <Icon name={isYes ? 'ok' : 'bad'} />}
          {title}
        </b>
        {detail}
      </span>
    </>
  )
}
