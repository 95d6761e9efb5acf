import { meantField } from '../../../core/lib/cannot-judge'
import type { Program } from '../protocol'
import { Limit, Misuse, misuse } from './learner-values'

/** Raft's message types and timers, each with other names that people give it. */
const types = {
  RequestVote: ['VoteRequest', 'RequestVoteRequest'],
  RequestVoteReply: ['RequestVoteResponse', 'RequestVoteResult', 'VoteReply', 'VoteResponse'],
  AppendEntries: ['AppendEntry', 'AppendEntriesRequest'],
  AppendEntriesReply: [
    'AppendEntriesResponse',
    'AppendEntriesResult',
    'AppendEntryReply',
    'AppendReply',
  ],
}
const timers = {
  election: ['electionTimer', 'electionTimeout'],
  heartbeat: ['heartbeatTimer', 'heartbeatTimeout'],
}

/** Throws if a message's own type stands for one of Raft's. */
export function refuseMisspeltType(name: string, { lines }: Program): void {
  const meant = meantField(name, types)
  if (meant === null) return
  if (!isComparedIn(lines, meant))
    throw new Limit(`The workshop knows '${name}' only as '${meant}'`)
  if (!isComparedIn(lines, name)) misuse("The message's type", `'${meant}'`, name)
}

/** Throws if the code sets a timer by a name that is almost the one which it waits for. */
export function refuseMisspeltTimer(name: string, { lines }: Program): void {
  // A name such as heartbeatS2 is no slip.
  const meant = /\d/.test(name) ? null : meantField(name, timers)
  if (meant === null) return
  const waitsForIt = lines.some((line) => new RegExp(`(==|case) *['"]${meant}['"]`).test(line))
  const matchesByPart = lines.some((line) =>
    /(startsWith|includes)\(.(election|heartbeat)/.test(line),
  )
  if (waitsForIt && !matchesByPart && !isComparedIn(lines, name))
    throw new Misuse(`The timer is set as '${name}', but the code waits for '${meant}'`)
}

/** Whether the code has a name anywhere but where it sends a message or sets a timer. */
function isComparedIn(lines: readonly string[], name: string): boolean {
  return lines.some((line) => {
    const rest = line.replace(/\/\/.*/, '').replaceAll(/(type:|setTimer\()\s*['"`][^'"`]*./g, '')
    return rest.split(/['"`]/).includes(name) || rest.split(/\W/).includes(name)
  })
}
