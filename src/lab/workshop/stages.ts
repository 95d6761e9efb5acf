import source from '../../../examples/maelstrom-node/raft.js?raw'
import type { Stage } from './protocol'

export interface StageInfo {
  readonly stage: Stage
  /** The stage's name in addresses. */
  readonly name: string
  readonly title: string
  readonly task: string
  /** Ids of `figure2Lines`. */
  readonly figure2: readonly string[]
  /** Our code of the stage before, with a comment wherever something is to do. */
  readonly starter: string
}

/** The code of earlier stages uses these constants of a later one. Until then, they have these values. */
const standIns: Readonly<Record<string, string>> = { isUpToDate: 'true', prevLogIndex: '0' }

/** A comment such as `// Stage 2: …`, and the next statement: one line, and those that are indented further or close it. */
const markedStatement = /^( *)\/\/ Stage (\d): (.*)\n(\1.*\n(?:\1[ }].*\n)*)/gm

/** Our Raft without the statements of later stages. With `marksNext`, a TO DO takes the place of each that the next stage adds. */
export function raftUpTo(stage: number, { marksNext = false } = {}): string {
  function cutLaterStages(text: string): string {
    return text.replaceAll(
      markedStatement,
      (_, indent: string, digit: string, comment: string, statement: string) => {
        const firstStage = Number(digit)
        if (firstStage <= stage) return `${indent}// ${comment}\n${cutLaterStages(statement)}`
        const isToDo = marksNext && firstStage === stage + 1
        const toDo = isToDo ? `${indent}// TO DO: ${comment}\n` : ''
        return toDo + standInFor(statement, indent)
      },
    )
  }
  const code = cutLaterStages(source.replaceAll('\r\n', '\n'))
  return `${code.replaceAll(/\n{3,}/g, '\n\n').trimEnd()}\n`
}

function standInFor(statement: string, indent: string): string {
  const name = /^ *const (\w+) =/.exec(statement)?.[1] ?? ''
  return name in standIns ? `${indent}const ${name} = ${standIns[name]}\n` : ''
}

export const correctRaft = raftUpTo(4)

const emptyStart = `// Each server runs this file from the top when it starts.
// It is given: me, peers, send(to, message) and setTimer(name, ms).
// Do one TO DO at a time and press Run: the result says what is missing next.

let role = 'follower' // or 'candidate' or 'leader'
let currentTerm = 0
let votedFor = null
let votes = new Set() // who has voted for this server in currentTerm

// TO DO 1: Set the election timer, to a random 150 to 300 ms:
//   setTimer('election', 150 + Math.random() * 150)
// A timer fires once. Setting it again replaces it.

function onTimeout(name) {
  if (name === 'election' && role !== 'leader') {
    // TO DO 2: Become a candidate in the next term, and vote for yourself.
    // Set the election timer again. Then ask each of peers:
    //   send(peer, { type: 'RequestVote', term: currentTerm, candidateId: me, lastLogIndex: 0, lastLogTerm: 0 })
  }
  if (name === 'heartbeat' && role === 'leader') sendHeartbeats()
}

function onMessage(from, message) {
  // TO DO 3: If message.term is higher, take it on, and be a follower that has not voted.
  // A leader that steps down needs its election timer again.

  if (message.type === 'RequestVote') {
    // TO DO 4: Give at most one vote in a term, and none for an older term. Reply:
    //   send(from, { type: 'RequestVoteReply', term: currentTerm, voteGranted })
  }
  if (message.type === 'RequestVoteReply') {
    // TO DO 5: As a candidate, collect the votes of this term.
    // With more than half of all servers, become the leader and call sendHeartbeats().
  }
  if (message.type === 'AppendEntries') {
    // TO DO 7: Unless its term is older, be a follower and set the election timer again. Reply:
    //   send(from, { type: 'AppendEntriesReply', term: currentTerm, success })
  }
}

function sendHeartbeats() {
  // TO DO 6: Set the 'heartbeat' timer to 50 ms, and tell each of peers:
  //   send(peer, { type: 'AppendEntries', term: currentTerm,
  //     prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 })
}
`

const outlines = [
  {
    stage: 1,
    name: 'election',
    title: 'Election',
    task: 'Elect one leader, and keep it. Messages get lost, repeated and delayed, and timers may fire early.',
    figure2:
      'current-term voted-for follower-timeout candidate-term candidate-own-vote candidate-timer candidate-asks higher-term vote-older-term vote-once candidate-wins heartbeats append-older-term candidate-yields candidate-again',
  },
  {
    stage: 2,
    name: 'replication',
    title: 'Replication',
    task: 'Clients send commands. Get each into every log, repair logs that differ, and vote only for a log that is up to date.',
    figure2:
      'log client-command next-index match-index send-entries prev-log append-check append-conflict append-new on-success on-refusal last-log vote-up-to-date',
  },
  {
    stage: 3,
    name: 'commit',
    title: 'Commit',
    task: 'Decide when an entry is committed. Apply it on every server, and answer its client.',
    figure2:
      'commit-index commit-rule leader-commit append-commit last-applied apply client-command',
  },
  {
    stage: 4,
    name: 'persistence',
    title: 'Persistence',
    task: 'Servers crash, also in the middle of a handler. Save what they must not forget with persist, and start from saved.',
    figure2: 'current-term voted-for log',
  },
] as const

export const stages: readonly StageInfo[] = outlines.map(({ figure2, ...outline }) => ({
  ...outline,
  figure2: figure2.split(' '),
  starter: outline.stage === 1 ? emptyStart : raftUpTo(outline.stage - 1, { marksNext: true }),
}))
