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

/**
 * The shape of a message, centred on 0,0: a square for RequestVote (dotted for PreVote), a bar with a tick for
 * each entry for AppendEntries, a circle for a heartbeat, stacked blocks for InstallSnapshot, a triangle for
 * TimeoutNow, a hexagon for ReadIndex, a diamond for a client's message. Requests are filled with the colour of
 * their term, responses are outlines with ✓ or ✘. Shapes are never rotated, because a rotated square looks like
 * a diamond.
 */
export function MessageGlyph({ message }: { readonly message: DrawnMessage }) {
  return (
    <g className={styles.glyph} data-tint={tintOf(('term' in message && message.term) || 0)}>
      {shapeOf(message)}
    </g>
  )
}

/** Half the width of the shape. The arrow and the tail begin there. */
export function reachOf(message: DrawnMessage): number {
  const isWide = message.type === 'InstallSnapshot' || message.type === 'InstallSnapshotResponse'
  if (isWide) return 11
  const isBar =
    message.type === 'AppendEntriesResponse' ||
    (message.type === 'AppendEntries' && message.entries.length > 0)
  return isBar ? 15 : 8
}

const ballot = { x: -8, y: -8, width: 16, height: 16, rx: 1.5 }
const bar = { x: -15, y: -7.5, width: 30, height: 15, rx: 2 }
const stack = 'M-9.5-7.5h19v15h-19z'
const hexagon = 'M-5-8.5h10l5 8.5-5 8.5h-10l-5-8.5z'
const check = 'm-4 .5 2.8 2.8L4-3.2'
const cross = 'M-3.5-3.5l7 7m0-7l-7 7'
const question = 'M-2.2-2a2.2 2.2 0 1 1 3.2 2c-.7.4-1 .8-1 1.6M0 4v.6'

function shapeOf(message: DrawnMessage) {
  switch (message.type) {
    case 'PreVote':
    case 'RequestVote':
      return (
        <>
          <rect className={styles.filled} {...ballot} {...dotsOf(message)} />
          <path className={styles.tick} d="M-3.5-2.5h7" />
        </>
      )
    case 'PreVoteResponse':
    case 'RequestVoteResponse':
      return (
        <>
          <rect className={styles.outline} {...ballot} {...dotsOf(message)} />
          <path className={styles.mark} d={message.voteGranted ? check : cross} />
        </>
      )
    case 'AppendEntries':
      return <Entries count={message.entries.length} />
    case 'AppendEntriesResponse':
      return (
        <>
          <rect className={styles.outline} {...bar} />
          <path className={styles.mark} d={message.success ? check : cross} />
        </>
      )
    case 'InstallSnapshot':
      return <Request body={stack} tick="M-9.5-2.5h19m-19 5h19" />
    case 'InstallSnapshotResponse':
      return <Response body={stack} mark={message.matchIndex === null ? 'M-4 0h8' : check} />
    case 'TimeoutNow':
      return <path className={styles.filled} d="M0-9 9.5 7.5h-19z" strokeLinejoin="round" />
    case 'ReadIndex':
      return <Request body={hexagon} tick={question} />
    case 'ReadIndexResponse':
      return <Response body={hexagon} mark={message.readIndex === null ? cross : check} />
    case 'ClientRead':
      return (
        <>
          <path className={styles.client} d="M0-10 10 0 0 10-10 0z" />
          <path className={styles.onClient} d={question} />
        </>
      )
    case 'ClientRequest':
      return <path className={styles.client} d="M0-8 8 0 0 8-8 0z" />
    case 'ClientResponse': {
      const isDone = message.outcome.type === 'done'
      const mark = isDone ? 'm-3 .5 2 2L3-2' : 'M-2.5-2.5l5 5m0-5l-5 5'
      return <Response body="M0-9 9 0 0 9-9 0z" mark={mark} />
    }
  }
}

/** Dotted for a pre-vote. */
function dotsOf({ type }: DrawnMessage): { readonly strokeDasharray?: string } {
  return type === 'PreVote' || type === 'PreVoteResponse' ? { strokeDasharray: '2.2 2' } : {}
}

function Request({ body, tick }: { readonly body: string; readonly tick: string }) {
  return (
    <>
      <path className={styles.filled} d={body} />
      <path className={styles.tick} d={tick} />
    </>
  )
}

function Response({ body, mark }: { readonly body: string; readonly mark: string }) {
  return (
    <>
      <path className={styles.outline} d={body} />
      <path className={styles.mark} d={mark} />
    </>
  )
}

/** A bar with the entries, or a circle for a heartbeat. */
function Entries({ count }: { readonly count: number }) {
  if (count === 0) return <circle className={styles.filled} r="6.5" />
  return (
    <>
      <rect className={styles.filled} {...bar} />
      <Ticks count={count} />
    </>
  )
}

/** One tick for each entry, or a number for six and more. */
function Ticks({ count }: { readonly count: number }) {
  if (count > 5) {
    return (
      <text className={styles.number} y="4">
        {count > 999 ? '999+' : count}
      </text>
    )
  }
  const path = Array.from({ length: count }, (_, i) => `M${(i - (count - 1) / 2) * 5.4}-3.5v7`)
  return <path className={styles.tick} d={path.join('')} />
}
