import { termOf } from '../../../core/explain/messages'
import type { Message } from '../../../core/server/messages'
import { Icon } from '../../parts/Icon'
import { usePicture } from '../../parts/picture-context'
import { tintOf } from '../../parts/server/server-view'
import { EntryCell } from '../logs/EntryCell'
import styles from './Flights.module.css'
import { briefTagOf, tagOf, type Tag } from './tag'

interface MessageShapeProps {
  readonly message: Message
  /** The direction in which it flies, in degrees. In a list it has none, and no tip. */
  readonly heading?: number | undefined
  /**
   * named: with its name and term. brief: with what it carries. listed: the same, for a narrow column. quiet: a dot,
   * for a heartbeat, its reply, or a late reply to a client.
   */
  readonly form: 'named' | 'brief' | 'listed' | 'quiet'
}

/** A message of our own cluster. */
export function MessageShape({ message, heading, form }: MessageShapeProps) {
  const { parts, before } = usePicture()
  const envelope = { term: termOf(message), isReply: message.type.endsWith('Response'), heading }
  if (form === 'quiet') return <TaggedShape {...envelope} tag={null} />
  const tag = form === 'named' ? tagOf(message, parts) : briefTagOf(message)
  if (form === 'listed') return <TaggedShape {...envelope} tag={withOneCell(tag)} />
  const isInLesson = before !== undefined
  const hasTerms = parts.has('terms') && (form === 'named' || isInLesson)
  return <TaggedShape {...envelope} tag={hasTerms ? withBothTerms(tag, envelope.term) : tag} />
}

/** An entry keeps its term in a message of a later one (§5.4.2). Colours alone would not tell which is whose. */
function withBothTerms(tag: Tag, term: number | null): Tag {
  if (tag.cells.every((cell) => cell.term === term)) return tag
  return { ...tag, title: tag.title || `term ${term}`, hasCellTerms: true }
}

/** Several entries are only counted. */
function withOneCell(tag: Tag): Tag {
  const count = tag.cells.length + tag.more
  return count > 1 ? { ...tag, title: `${count} entries`, cells: [], more: 0 } : tag
}

interface TaggedShapeProps extends Pick<MessageShapeProps, 'heading'> {
  /** Null for a client's message, or if a trace doesn't show the term. */
  readonly term: number | null
  readonly isReply: boolean
  /** Null for a dot. */
  readonly tag: Tag | null
}

/**
 * The one drawing of a message: a drop in the colour of its term, whose tip points where it goes. A request is solid
 * and a reply is pale. An entry in it is a cell of its own term. It takes plain values, so it serves traces too.
 */
export function TaggedShape({ term, isReply, tag, heading }: TaggedShapeProps) {
  const hasTerms = usePicture().parts.has('terms')
  const tint = term === null ? 0 : tintOf(hasTerms ? term : 1)
  const look = { 'data-tint': tint, 'data-reply': isReply }
  if (tag === null) return <span className={styles.dot} {...look} />
  return (
    <span className={styles.shape} {...look}>
      {heading !== undefined && (
        <svg
          className={styles.tip}
          style={tipPlace(heading)}
          viewBox="-8 -8 16 16"
          aria-hidden="true"
        >
          <path transform={`rotate(${heading.toFixed()})`} d="M8 0-3-6v12z" />
        </svg>
      )}
      <span className={styles.content}>
        {tag.isYes !== null && <Icon name={tag.isYes ? 'ok' : 'bad'} />}
        {tag.title !== '' && (
          <span>
            <b>{tag.title}</b>
            {tag.detail}
          </span>
        )}
        {tag.cells.map((cell, i) => (
          <EntryCell
            key={i}
            term={hasTerms ? cell.term : null}
            text={cell.text}
            isCommitted={false}
            form={tag.hasCellTerms === true ? 'stacked' : 'inline'}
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
