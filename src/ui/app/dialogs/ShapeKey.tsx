import { emptyConfiguration, logIndex, serverId, term } from '../../../core/raft/index'
import { clientId, type Message } from '../../../core/server/messages'
import styles from '../../parts/Dialog.module.css'
import { MarkGlyph, type MarkKind } from '../../parts/MarkGlyph'
import { MessageGlyph } from '../../parts/MessageGlyph'
import { RoleGlyph, type GlyphRole } from '../../parts/RoleGlyph'

const roles: readonly (readonly [GlyphRole, string])[] = [
  ['leader', 'leader: solid, with a crown; the colour is the term'],
  ['candidate', 'candidate: dashed, with its votes beside it'],
  ['preCandidate', 'pre-candidate: dotted, asks whether it could win an election'],
  ['follower', 'follower; the arc is its election timer'],
  ['learner', 'learner: a dashed square, has no vote'],
  ['outside', 'not a member: hollow'],
  ['down', 'crashed: a red cross'],
]

const envelope = { from: serverId('S1'), to: serverId('S2'), term: term(3) }
const zero = logIndex(0)
const previous = { prevLogIndex: zero, prevLogTerm: term(0), leaderCommit: zero, round: 1 }
const lastLog = { lastLogIndex: zero, lastLogTerm: term(0) }
const noop = { type: 'noop', term: term(3) } as const

const messages: readonly (readonly [Message, string])[] = [
  [
    { type: 'RequestVote', ...envelope, ...lastLog, isTransfer: false },
    'a request is solid; this one asks for a vote',
  ],
  [
    { type: 'AppendEntries', ...envelope, ...previous, entries: [noop, noop, noop] },
    'AppendEntries: a cell for each entry',
  ],
  [{ type: 'AppendEntries', ...envelope, ...previous, entries: [] }, 'heartbeat: a dot'],
  [
    { type: 'AppendEntriesResponse', ...envelope, success: true, matchIndex: zero, round: 1 },
    'a reply is pale, with ✓ or ✘',
  ],
  [
    {
      type: 'InstallSnapshot',
      ...envelope,
      lastIncludedIndex: zero,
      lastIncludedTerm: term(0),
      configuration: emptyConfiguration,
      checksum: 0,
      offset: 0,
      data: '',
      done: true,
      round: 1,
    },
    'InstallSnapshot',
  ],
  [{ type: 'TimeoutNow', ...envelope }, 'TimeoutNow'],
  [
    { type: 'ClientRead', from: clientId('C1'), to: envelope.to, serial: 1, key: 'x', mode: null },
    'a client’s message is grey, because it has no term',
  ],
]

const marks: readonly (readonly [MarkKind, string])[] = [
  ['cut', 'cut link; an arrow if only one direction is cut'],
  ['committed', 'a solid entry: this server knows that it is committed'],
  ['stored', 'a dashed entry: not committed, or this server does not know that yet'],
  ['changed', 'an outline: the entry is new or newly committed in this step'],
  ['gone', 'struck out: the entry was replaced or lost in this step'],
  ['matchIndex', 'matchIndex: the last entry that the leader knows is stored there'],
  ['nextIndex', 'nextIndex: the next entry that the leader sends'],
]

/** Explains the shapes on the stage and in the logs. */
export function ShapeKey() {
  return (
    <ul className={styles.legend}>
      {roles.map(([role, words]) => (
        <li key={role}>
          <RoleGlyph role={role} size={20} />
          {words}
        </li>
      ))}
      {messages.map(([message, words]) => (
        <li key={words}>
          <svg width="32" height="20" viewBox="-16 -10 32 20" aria-hidden="true">
            <MessageGlyph message={message} />
          </svg>
          {words}
        </li>
      ))}
      {marks.map(([kind, words]) => (
        <li key={kind}>
          <MarkGlyph kind={kind} />
          {words}
        </li>
      ))}
    </ul>
  )
}
