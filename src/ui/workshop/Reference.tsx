import { formatRoute } from '../../route'
import { grouped } from '../../core/explain/words'
import { figure2 } from '../../course/lesson/figure-2'
import { limits } from '../../workshop/protocol'
import { stages } from '../../workshop/stages'
import styles from './Workshop.module.css'
import type { Task } from './tasks'

type Rows = readonly (readonly [code: string, meaning: string])[]

export const given: Rows = [
  ['me', 'This server’s id, such as "S1".'],
  ['peers', 'The ids of the other servers: two, three or four.'],
  ['send(to, message)', 'Sends a copy. It may be lost, repeated, late or overtaken.'],
  [
    'setTimer(name, ms)',
    'Replaces the timer "election" or "heartbeat". It fires once, maybe early, and can’t be cleared.',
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
  ['console.log(…)', 'Shown with its move when a run fails.'],
]

const defined: Rows = [
  ['role', '"follower", "candidate" or "leader".'],
  ['currentTerm, votedFor, commitIndex', 'As in Figure 2. votedFor is an id or null.'],
  ['log', 'log[0] is { term: 0 }. The other entries are { term, command }.'],
  ['matchIndex', 'An object, by server id.'],
  ['onTimeout(name)', 'Called when a timer fires.'],
  [
    'onMessage(from, message, request)',
    'Reply to a request here, at once. For a reply, request is the message of yours that it answers.',
  ],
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
  'Messages have a type, and these fields': Object.entries(messageFields).map(([type, fields]) => [
    `type: "${type}"`,
    fields.join(', '),
  ]),
  Keys: [
    ['Ctrl Enter', 'Runs the code. On a Mac, ⌘ stands for Ctrl.'],
    ['Ctrl ], Ctrl [', 'Indents more or less. Tab leaves the editor.'],
    ['←, →', 'Outside the editor, steps through a failure.'],
  ],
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
          <dl>
            {rows.map(([code, meaning]) => (
              <div key={code}>
                <dt>{code}</dt>
                <dd>{meaning}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
      <p className="muted">
        Limits: {grouped(limits.codeCharacters)} characters of code,{' '}
        {grouped(limits.messageCharacters)} in a message, {grouped(limits.callsPerHandler)} calls in
        a handler, and {limits.consoleLines} lines of output in a run. The code runs in this
        browser, without network or storage.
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
        <p>{needed[0]?.task}</p>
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
