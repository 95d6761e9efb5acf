import { raftUpTo } from './stages'

/** Replaces a text that the code has exactly once. */
export function withMistake(code: string, right: string, wrong: string): string {
  const parts = code.split(right)
  if (parts.length !== 2) throw new Error(`The code has "${right}" ${parts.length - 1} times.`)
  return parts.join(wrong)
}

export type Edit = readonly [from: string, to: string]

export const edited = (code: string, ...edits: readonly Edit[]): string =>
  edits.reduce((text, [from, to]) => withMistake(text, from, to), code)

/**
 * After a refusal, its leader starts over from what is known to match. So a request can end before a follower's
 * conflicting entries, which never happens if the leader goes back one entry at a time.
 */
export const startingOverRaft = edited(
  raftUpTo(3),
  [
    'Math.max(matchIndex[from] + 1, Math.min(before, request.prevLogIndex))',
    'matchIndex[from] + 1',
  ],
  ['maxEntries = 3', 'maxEntries = 2'],
)

/** It answers reads without the log (thesis §6.4). */
export const readIndexRaft = edited(
  raftUpTo(3),
  [
    'const waiting = new Map()\n',
    `const waiting = new Map()
// Reads skip the log. Each begins a new round of heartbeats, and waits for a majority.
let reads = []
let round = 0
let x = null
`,
  ],
  [
    '  // Append the command to the log.\n',
    `  // With a committed entry of its own term, a leader knows all that is committed.
  if (command.type === 'read' && log[commitIndex].term === currentTerm) return startRead(command)
  // Append the command to the log.
`,
  ],
  ["  role = 'leader'\n", "  role = 'leader'\n  reads = []\n"],
  ['    leaderCommit: commitIndex,\n', '    leaderCommit: commitIndex,\n    round,\n'],
  [
    '  const before = nextIndex[from]\n',
    '  confirmReads(from, reply, request)\n  const before = nextIndex[from]\n',
  ],
  ['    const asked =', "    if (command.type === 'write') x = command.value\n    const asked ="],
  [
    '// The leader finds out',
    `function startRead(command) {
  round += 1
  reads.push({ command, round, confirmedBy: new Set([me]) })
  sendHeartbeats()
}

// Answer the reads for which a majority has confirmed that this server leads.
function confirmReads(from, reply, request) {
  for (const read of reads) {
    if (request.round >= read.round) read.confirmedBy.add(from)
    const { id, client } = read.command
    if (read.confirmedBy.size >= majority) send(client, { id, result: x })
  }
  reads = reads.filter((read) => read.confirmedBy.size < majority)
}

// The leader finds out`,
  ],
)

/** It has a function that sets the vote and saves at once. */
export const settersRaft = edited(
  raftUpTo(4),
  [
    "    currentTerm = message.term\n    votedFor = null\n    role = 'follower'\n",
    "    votedFor = null\n    role = 'follower'\n    currentTerm = message.term\n",
  ],
  [
    '    votedFor = from\n    resetElectionTimer()\n    // Save the vote.\n    save()\n',
    '    setVote(from)\n    resetElectionTimer()\n',
  ],
  [
    'function onCommand',
    `function setVote(candidate) {
  votedFor = candidate
  persist({ currentTerm, votedFor: candidate, log })
}

function onCommand`,
  ],
)

/** It collects commands for a moment, and appends them together. */
export const batchingRaft = edited(
  raftUpTo(2),
  ['let lastApplied = 0\n', 'let lastApplied = 0\nlet batch = []\n'],
  [
    'function onTimeout(name) {\n',
    "function onTimeout(name) {\n  if (name === 'batch') appendBatch()\n",
  ],
  [
    '  // Append the command to the log.\n  log.push({ term: currentTerm, command })\n  // Send it',
    `  // Collect commands for a moment, to send them together.
  batch.push(command)
  if (batch.length === 1) setTimer('batch', 40)
}

function appendBatch() {
  const commands = batch
  batch = []
  if (role !== 'leader' || commands.length === 0) return
  for (const command of commands) log.push({ term: currentTerm, command })
  // Send them`,
  ],
)
