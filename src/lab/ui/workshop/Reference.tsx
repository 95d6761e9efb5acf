import { formatRoute } from '../../../route'
import { grouped } from '../../../core/explain/words'
import { figure2 } from '../../../course/lesson/figure-2'
import { limits } from '../../workshop/limits'
import type { Stage } from '../../workshop/protocol'
import { stages } from '../../workshop/stages'
import { Fields } from '../../../ui/parts/Section'
import styles from './Workshop.module.css'
import type { Task } from './tasks'

type Rows = readonly (readonly [code: string, meaning: string])[]

export const given: Rows = [
  ['me', 'This server’s id, such as "S1".'],
  ['peers', 'The ids of the other servers: two, three or four.'],
  ['send(to, message)', 'Sends a copy. It may be lost, repeated, late or overtaken.'],
  [
    'setTimer(name, ms)',
    'Replaces the timer of this name, which fires once. Infinity clears it. Any name will do. Only "election" and "heartbeat" may fire early. Any timer may be late, so leases are not safe.',
  ],
  [
    'apply(index, command)',
    'Executes a committed entry, and returns the result. Call it once for each index, in order.',
  ],
  [
    'persist({ currentTerm, votedFor, log })',
    'Writes to the disk. A crash may come between any two calls.',
  ],
  ['saved', 'What was last persisted, or null.'],
  ['Math.random()', 'The same for the same seed. There is no Date and no setTimeout.'],
  ['console.log(…)', 'Shown with its move when a run fails. All of console works.'],
]

const defined: Rows = [
  ['role', '"follower", "candidate" or "leader". "precandidate" counts as a follower.'],
  ['currentTerm, votedFor, commitIndex', 'As in Figure 2. votedFor is an id or null.'],
  [
    'log',
    'log[0] is { term: 0 }. The other entries are { term, command }. A no-op’s command may be null or a string.',
  ],
  ['matchIndex', 'An object, by server id.'],
  ['onTimeout(name)', 'Called when a timer fires.'],
  ['onMessage(from, message, request)', 'Reply to a request here, at once.'],
  [
    'onCommand(command)',
    'Return false unless you lead. Once it is applied, answer with send(command.client, { id: command.id, result }).',
  ],
]

export const messageFields = {
  RequestVote: ['term', 'candidateId', 'lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['term', 'voteGranted'],
  AppendEntries: ['term', 'leaderId', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  AppendEntriesReply: ['term', 'success'],
}

const sections: Readonly<Record<string, Rows>> = {
  'You are given': given,
  'You define': defined,
  'Your handlers get': [
    ['request', 'With a reply: the message of yours that it answers, as you sent it.'],
    [
      'command',
      '{ id, client, type: "read" or "write", value }. All commands use one register, which the pictures call x. A read’s result is its value, or null.',
    ],
  ],
  'Messages have a type, and these fields': Object.entries(messageFields).map(([type, fields]) => [
    `type: "${type}"`,
    fields.join(', '),
  ]),
  'You may add': [
    [
      'matchIndex',
      'In a successful AppendEntriesReply. The yes then promises entries only up to this index.',
    ],
    ['preVote: true', 'In a RequestVote. Neither it nor its reply is a vote.'],
    ['your own fields', 'In any message.'],
    ['your own types', 'A message of type "XReply" that answers an "X" comes with its request.'],
  ],
  Keys: [
    ['Ctrl Enter', 'Runs the code. On a Mac, ⌘ stands for Ctrl.'],
    ['Ctrl ], Ctrl [', 'Indents more or less. Tab leaves the editor.'],
    ['←, →', 'Outside the editor, steps through a failure.'],
  ],
}

const unsupported = [
  'A reply to RequestVote or AppendEntries after its handler has returned.',
  'Several commands in one entry, another shape of an entry or of what is saved, or a compacted log.',
  'A message from a server to itself, or another name for one of Figure 2’s, such as VoteReply.',
  'Reading a clock, async handlers, and waiting for a promise.',
  `More than ${grouped(limits.codeCharacters)} characters of code, ${grouped(limits.messageCharacters)} in a message, or ${grouped(limits.timers)} timers.`,
]

/** What each stage adds. These name only the API and Figure 2, so that they fit anyone's code. */
const toDos: Readonly<Record<Stage, readonly string[]>> = {
  1: [
    'Keep `role`, `currentTerm` and `votedFor`. Set the election timer at the top level.',
    'In `onTimeout(name)`, start an election, or send heartbeats as the leader.',
    'In `onMessage(from, message)`, take on a higher term, answer RequestVote and AppendEntries, and count votes.',
    'There is no log yet. Send 0 in the fields about logs, and `entries: []`.',
  ],
  2: [
    'You need `log = [{ term: 0 }]`, `nextIndex = {}` and `matchIndex = {}`. A new leader sets both for each peer.',
    'Write `onCommand(command)`. A leader appends `{ term: currentTerm, command }`. Other servers return false.',
    'Send each peer the entries from its nextIndex on. The follower checks `prevLogIndex` and `prevLogTerm`, and stores them.',
    'Use the third argument of `onMessage(from, message, request)`. With an AppendEntriesReply, `request` is what it answers. Move nextIndex and matchIndex by it.',
    'Put the real `lastLogIndex` and `lastLogTerm` into RequestVote, and compare them before you vote.',
  ],
  3: [
    'You need `commitIndex = 0` and `lastApplied = 0`.',
    'As the leader, raise commitIndex by `matchIndex`, and send it as `leaderCommit`. As a follower, follow it.',
    'On every server, call `apply(index, log[index].command)` for each committed entry, in order.',
    'The server that took the command answers with what apply returned: `send(command.client, { id: command.id, result })`.',
  ],
  4: [
    'Call `persist({ currentTerm, votedFor, log })` when one of them changes, before you send anything that depends on it.',
    'At the top level, take all three from `saved`, unless it is null.',
  ],
}

/** Text between backticks is code. */
export function Bullets({
  items,
  label,
}: {
  readonly items: readonly string[]
  readonly label?: string
}) {
  return (
    <ul className={styles.bullets} aria-label={label}>
      {items.map((item) => (
        <li key={item}>
          {item.split('`').map((part, i) => (i % 2 === 0 ? part : <code key={part}>{part}</code>))}
        </li>
      ))}
    </ul>
  )
}

/** What the learner's file is given and defines. */
export function Api() {
  return (
    <div className={styles.reference}>
      <p>
        Every server runs your script from the top: at the start, and again after each crash. Set
        the first timer there.
      </p>
      {Object.entries(sections).map(([title, rows]) => (
        <section key={title}>
          <h2>{title}</h2>
          <Fields untranslated="names" className="" of={rows} />
        </section>
      ))}
      <section>
        <h2>Limits of the workshop</h2>
        <p>Raft allows these, but here they end a run with “A limit of the workshop”:</p>
        <Bullets items={unsupported} />
      </section>
      <p className="muted">
        Over {grouped(limits.callsPerHandler)} calls in a handler count as an endless loop. A run
        shows {limits.consoleLines} lines of output. The code runs in this browser, without network
        or storage.
      </p>
    </div>
  )
}

/** What a task's stage asks for, with its lines of Figure 2. A whole Raft needs those of the earlier stages too. */
export function TaskRules({ task: { part, stage } }: { readonly task: Task }) {
  const needed = stages.filter((each) =>
    part === 'write' ? each.stage === stage : each.stage <= stage,
  )
  const ids = new Set<string>(needed.flatMap((each) => each.figure2))
  const groups = figure2
    .flatMap((box) =>
      box.groups.map(({ title, lines }) => ({
        title: `${box.title} · ${title}`,
        lines: lines.filter(({ id }) => ids.has(id)),
      })),
    )
    .filter(({ lines }) => lines.length > 0)
  return (
    <div className={styles.reference}>
      {part === 'write' ? (
        <>
          <p>{needed[0]?.task}</p>
          <section>
            <h2>To do</h2>
            <Bullets items={toDos[stage]} />
          </section>
        </>
      ) : (
        <p>This Raft must follow these lines of Figure 2.</p>
      )}
      {groups.map(({ title, lines }) => (
        <section key={title}>
          <h2>{title}</h2>
          <ul>
            {lines.map(({ id, field, text }) => (
              <li key={id}>
                <a href={formatRoute({ page: 'figure2', line: id })} title="This line in Figure 2">
                  {field !== null && <code>{field}</code>} {text}
                </a>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </div>
  )
}
