import type { Message } from '../../../core/server/messages'
import { Icon } from '../../parts/Icon'
import { usePicture, useTintOf } from '../../parts/picture-context'
import type { Tag } from '../layout/ring-model'
import { EntryCell } from '../logs/EntryCell'
import styles from './Flights.module.css'
import { envelopeOf } from './tag'

/** A message of our own cluster as a dot, outside the stage. */
export function MessageDot({ message }: { readonly message: Message }) {
  return <TaggedShape {...envelopeOf(message)} tag={null} />
}

interface TaggedShapeProps {
  /** The direction in which it flies, in degrees. In a list or on an arrow it has none, and no tip. */
  readonly heading?: number | undefined
  /** Null for a client's message, or if a trace doesn't show the term. */
  readonly term: number | null
  readonly isReply: boolean
  /** Null for a dot. */
  readonly tag: Tag | null
}

/**
 * The one drawing of a message: a drop in the colour of its term, whose tip points where it goes. A request is solid
 * and a reply is pale. An entry of an earlier term is a cell in that term's colour. It takes plain values, so it serves traces too.
 */
export function TaggedShape({ term, isReply, tag, heading }: TaggedShapeProps) {
  const hasTerms = usePicture().parts.has('terms')
  const look = { 'data-tint': useMessageTint(term), 'data-reply': isReply }
  if (tag === null) return <span className={styles.dot} {...look} />
  const isCommand = term === null && !isReply
  const isOfOneTerm = !hasTerms || tag.cells.every((cell) => cell.term === term)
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
      <span className={styles.content} data-refusal={tag.isYes === false}>
        {tag.isYes !== null && <Icon name={tag.isYes ? 'ok' : 'bad'} />}
        {tag.title !== '' && (
          <span>
            <b translate={isCommand ? 'no' : undefined}>{tag.title}</b>
            {tag.detail}
          </span>
        )}
        {tag.cells.map((cell, i) =>
          isOfOneTerm ? (
            <code key={i} translate="no">
              {i < tag.cells.length - 1 ? `${cell.text},` : cell.text}
            </code>
          ) : (
            <EntryCell
              key={i}
              term={cell.term}
              text={cell.text}
              isCommitted={false}
              form={tag.hasCellTerms === true ? 'stacked' : 'inline'}
            />
          ),
        )}
        {tag.more > 0 && `${tag.more} more`}
      </span>
    </span>
  )
}

export function useMessageTint(term: number | null): number {
  const tintOf = useTintOf()
  const hasTerms = usePicture().parts.has('terms')
  return term === null ? 0 : tintOf(hasTerms ? term : 1)
}

/** The point on the edge of a rounded box in a direction. */
function tipPlace(heading: number) {
  const [x, y] = [Math.cos((heading * Math.PI) / 180), Math.sin((heading * Math.PI) / 180)]
  const reach = 50 / (x ** 4 + y ** 4) ** 0.25
  return { left: `${50 + reach * x}%`, top: `${50 + reach * y}%` }
}
