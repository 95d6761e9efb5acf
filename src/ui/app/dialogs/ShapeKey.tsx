import type { ComponentProps } from 'react'

import styles from '../../parts/Dialog.module.css'
import { MarkGlyph, type MarkKind } from '../../parts/server/MarkGlyph'
import { RoleGlyph } from '../../parts/server/RoleGlyph'
import type { DrawnRole } from '../../parts/server/server-view'
import { TaggedShape } from '../../picture/links/MessageShape'
import { briefTitles, emptyTag } from '../../picture/links/tag'

const roles: readonly (readonly [DrawnRole, string])[] = [
  ['leader', 'leader: solid, with a crown; the colour is the term'],
  ['candidate', 'candidate: dashed, with its votes in its row'],
  ['preCandidate', 'pre-candidate: dotted, asks whether it could win an election'],
  ['follower', 'follower; the arc is its election timer'],
  ['learner', 'learner: a dashed square, has no vote'],
  ['outside', 'not a member: hollow'],
  ['down', 'crashed: a red cross'],
]

const messages: readonly (readonly [ComponentProps<typeof TaggedShape>, string])[] = [
  [
    { term: 3, isReply: false, tag: { ...emptyTag, title: briefTitles.RequestVote } },
    'a request is solid; this one asks for a vote',
  ],
  [
    { term: 3, isReply: false, tag: { ...emptyTag, cells: [{ term: 3, text: 'x=1' }] } },
    'AppendEntries, with the entry that it carries',
  ],
  [{ term: 3, isReply: false, tag: null }, 'heartbeat: a dot'],
  [{ term: 3, isReply: true, tag: { ...emptyTag, isYes: true } }, 'a reply is pale, with ✓ or ✘'],
  [
    { term: null, isReply: false, tag: { ...emptyTag, title: 'get x' } },
    'a client’s message is grey, because it has no term',
  ],
]

const marks: readonly (readonly [MarkKind, string])[] = [
  ['cut', 'cut link; an arrow if only one direction is cut'],
  [
    'committed',
    'a solid entry: this server knows that it is committed; a line follows the last one',
  ],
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
          <small aria-hidden="true">
            <TaggedShape {...message} />
          </small>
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
