import { termOf } from '../../../core/explain/messages'
import type { Message } from '../../../core/server/messages'
import { Icon } from '../../parts/Icon'
import { usePicture } from '../../parts/picture-context'
import { tintOf } from '../../parts/server-view'
import { EntryCell } from '../logs/EntryCell'
import styles from './Flights.module.css'
import { briefTagOf, tagOf } from './tag'

interface MessageShapeProps {
  readonly message: Message
  /** The direction in which it flies, in degrees. */
  readonly heading: number
  /** named: with its name and term. brief: with what it carries. quiet: a dot, for a heartbeat, its reply, or a late reply to a client. */
  readonly form: 'named' | 'brief' | 'quiet'
}

/**
 * The one drawing of a message: a drop in the colour of its term, whose tip points where it goes. A request is solid
 * and a reply is pale. An entry in it is a cell of its own term.
 */
export function MessageShape({ message, heading, form }: MessageShapeProps) {
  const { parts } = usePicture()
  const hasTerms = parts.has('terms')
  const own = termOf(message)
  const tint = own === null ? 0 : tintOf(hasTerms ? own : 1)
  const look = { 'data-tint': tint, 'data-reply': message.type.endsWith('Response') }
  if (form === 'quiet') return <span className={styles.dot} {...look} />
  const tag = form === 'named' ? tagOf(message, parts) : briefTagOf(message)
  return (
    <span className={styles.shape} {...look}>
      <svg
        className={styles.tip}
        style={tipPlace(heading)}
        viewBox="-8 -8 16 16"
        aria-hidden="true"
      >
        <path transform={`rotate(${heading.toFixed()})`} d="M8 0-3-6v12z" />
      </svg>
      <span className={styles.content}>
        {tag.isYes !== null && <Icon name={tag.isYes ? 'ok' : 'bad'} />}
        {tag.title !== '' && (
          <span>
            <b>{tag.title}</b>
            {tag.detail}
          </span>
        )}
        {tag.cells.map(({ term, text }, i) => (
          <EntryCell
            key={i}
            term={hasTerms ? term : null}
            text={text}
            isCommitted={false}
            form="inline"
          />
        ))}
        {tag.more > 0 && `${tag.more} more`}
      </span>
    </span>
  )
}

/** The point on the edge of a rounded box in a direction. */
function tipPlace(heading: number) {
  const [x, y] = [Math.cos((heading * Math.PI) / 180), Math.sin((heading * Math.PI) / 180)]
  const reach = 50 / (x ** 4 + y ** 4) ** 0.25
  return { left: `${50 + reach * x}%`, top: `${50 + reach * y}%` }
}
