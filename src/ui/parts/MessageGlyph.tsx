import type { Message } from '../../core/server/messages'
import styles from './MessageGlyph.module.css'
import { tintOf } from './server-view'

/** One of our messages, or as much of a foreign one as its shape needs. */
type DrawnMessage =
  | Message
  | ({ readonly term: number | null } & (
      | { readonly type: 'RequestVote' | 'InstallSnapshot' | 'ClientRequest' }
      | { readonly type: 'RequestVoteResponse'; readonly voteGranted: boolean }
      | { readonly type: 'AppendEntries'; readonly entries: { readonly length: number } }
      | { readonly type: 'AppendEntriesResponse'; readonly success: boolean }
      | { readonly type: 'InstallSnapshotResponse'; readonly matchIndex: null }
    ))

interface MessageGlyphProps {
  readonly message: DrawnMessage
  /** The direction of its tip in degrees. Without it, there is no tip. */
  readonly heading?: number
}

/**
 * A message in small, centred on 0,0, for lists and traces. As on the stage it has the colour of its term, a request is
 * solid, a reply is pale, and a heartbeat is a dot. A sign stands for the words that the stage writes in it.
 */
export function MessageGlyph({ message, heading }: MessageGlyphProps) {
  const entries = message.type === 'AppendEntries' ? message.entries.length : null
  const half = entries === null ? 9 : 14
  return (
    <g
      className={styles.glyph}
      data-tint={tintOf(('term' in message && message.term) || 0)}
      data-reply={message.type.endsWith('Response')}
    >
      {heading !== undefined && (
        <path
          className={styles.tip}
          transform={`rotate(${heading.toFixed()})`}
          d={entries === 0 ? 'M11 0 3-4v8z' : 'M18 0 4-7v14z'}
        />
      )}
      {entries === 0 ? (
        <circle r="5" />
      ) : (
        <rect x={-half} y="-9" width={2 * half} height="18" rx="7" />
      )}
      {entries === null ? (
        <path className={styles.mark} d={signs[signOf(message)]} />
      ) : (
        <Cells count={entries} />
      )}
    </g>
  )
}

const signs = {
  yes: 'm-4 .5 2.8 2.8L4-3.2',
  no: 'M-3.5-3.5l7 7m0-7l-7 7',
  question: 'M-2.2-2a2.2 2.2 0 1 1 3.2 2c-.7.4-1 .8-1 1.6M0 4v.6',
  order: 'M0-4.5V1M0 4v.6',
  snapshot: 'M-4-3.5h8m-8 3.5h8m-8 3.5h8',
  write: 'M-3.5-2h7m-7 4h7',
}

export function signOf(message: DrawnMessage): keyof typeof signs {
  const answer = (isYes: boolean) => (isYes ? 'yes' : 'no')
  switch (message.type) {
    case 'PreVote':
    case 'RequestVote':
    case 'ReadIndex':
    case 'ClientRead':
      return 'question'
    case 'PreVoteResponse':
    case 'RequestVoteResponse':
      return answer(message.voteGranted)
    case 'AppendEntriesResponse':
      return answer(message.success)
    case 'ReadIndexResponse':
      return answer(message.readIndex !== null)
    case 'ClientResponse':
      return answer(message.outcome.type === 'done')
    case 'InstallSnapshot':
    case 'InstallSnapshotResponse':
      return 'snapshot'
    case 'TimeoutNow':
      return 'order'
    case 'AppendEntries':
    case 'ClientRequest':
      return 'write'
  }
}

/** A small cell for each entry, or a number for four and more. */
function Cells({ count }: { readonly count: number }) {
  if (count > 3) {
    return (
      <text className={styles.number} y="4">
        {count > 99 ? '99+' : count}
      </text>
    )
  }
  return Array.from({ length: count }, (_, i) => (
    <rect
      key={i}
      className={styles.cell}
      x={(i - count / 2) * 8 + 1}
      y="-5"
      width="6"
      height="10"
      rx="1.5"
    />
  ))
}
