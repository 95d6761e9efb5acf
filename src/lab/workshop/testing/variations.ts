import { readdirSync, readFileSync } from 'node:fs'

import { type Edit, edited } from '../exercise-rafts'
import type { Stage } from '../protocol'
import { correctRaft, raftUpTo } from '../stages'

const hearsLeader = "  role = 'follower'\n  resetElectionTimer()\n"
const conflict = 'index < log.length && log[index].term !== entry.term'
const ownEntry = '  // Save the new entry.\n  save()\n'
const savesEntries = '  if (entries.length > 0) save()\n'
const sameTerm = ' || request.term !== currentTerm'

// prettier-ignore
const mistakeEdits: readonly (readonly [string, Stage, ...Edit[]])[] = [
  ['fixed timeout', 1, ['150 + Math.random() * 150', '150']],
  ['vote kept in a new term', 1, ['    votedFor = null\n', '']],
  ['heartbeat resets no timer', 1, [hearsLeader, "  role = 'follower'\n"]],
  ['votedFor not checked', 1, [' && isFree', '']],
  ['no vote for itself', 1, ['  votedFor = me\n', '  votedFor = null\n']],
  ['repeated vote counts', 1, ['votes.add(from)', 'votes.add(votes.size)']],
  ['old votes count', 1, [`'candidate'${sameTerm}`, "'candidate'"]],
  ['old leader accepted', 1, ['  if (term < currentTerm) return reply(false)\n', '']],
  ['vote cleared on stepping down', 1, [hearsLeader, `${hearsLeader}  votedFor = null\n`]],
  ['longest log wins', 2, ['lastLogTerm - log.at(-1).term || ', '']],
  ['heartbeat skips the check', 2, ['if (log[prevLogIndex]?', 'if (entries.length > 0 && log[prevLogIndex]?']],
  ['always truncates', 2, [conflict, 'index < log.length']],
  ['never truncates', 3, [conflict, 'false']],
  ['matchIndex from log length', 2, ['request.prevLogIndex + request.entries.length', 'log.length - 1']],
  ['old replies count', 2, [`'leader'${sameTerm}`, "'leader'"]],
  ['matchIndex kept from last reign', 2, ['matchIndex[peer] = 0', 'matchIndex[peer] ??= 0']],
  ['Figure 8', 3, [' && log[index].term === currentTerm', '']],
  ['applies only the newest', 3, ['lastApplied += 1', 'lastApplied = commitIndex']],
  ['answers by index', 3, ['asked?.id === command.id', 'asked']],
  ['leader reads locally', 3, ["return false\n", "return false\n  if (command.type === 'read') return send(command.client, { id: command.id, result: log.slice(0, commitIndex + 1).findLast((entry) => entry.command?.type === 'write')?.command.value ?? null })\n"]],
  ['vote not saved', 4, ['    // Save the vote.\n    save()\n', '']],
  ['entries not saved', 4, [savesEntries, '']],
  ["leader doesn't save", 4, [ownEntry, '']],
  ['replies, then saves', 4, [savesEntries, ''], ['  reply(true)\n', '  reply(true)\n  save()\n']],
  ['commit past last new entry', 3, ['leaderCommit, prevLogIndex + entries.length', 'leaderCommit, log.length - 1']],
  ['refused vote resets timer', 2, ['  if (voteGranted) {', '  resetElectionTimer()\n  if (voteGranted) {']],
]

/** Typical mistakes, each in our Raft of the stage that it belongs to. */
export const mistakes = mistakeEdits.map(([name, stage, ...edits]) => ({
  name,
  stage,
  edits,
  code: edited(raftUpTo(stage), ...edits),
}))

const handlesMessage = 'function onMessage(from, message, request) {\n'
const acknowledged = 'request.prevLogIndex + request.entries.length'

/** Pre-Vote (thesis §9.6), with a timer for the time in which a server believes in its leader. The texts mark a request and its reply. */
function preVote(request: string, reply: string, isPreVote: string): readonly Edit[] {
  const handler = `let heardLeader = false
let preVotes = new Set()
function askForPreVotes() {
  role = 'precandidate'
  preVotes = new Set([me])
  const last = { lastLogIndex: log.length - 1, lastLogTerm: log.at(-1).term }
  for (const peer of peers) send(peer, { ${request}, term: currentTerm + 1, ...last })
}
${handlesMessage}  if (${isPreVote} && !request) {
    const isUpToDate = (message.lastLogTerm - log.at(-1).term || message.lastLogIndex + 1 - log.length) >= 0
    const voteGranted = message.term > currentTerm && isUpToDate && !heardLeader && role !== 'leader'
    return send(from, { ${reply}, term: currentTerm, voteGranted })
  }
  if (${isPreVote} && message.term <= currentTerm) {
    const counts = message.voteGranted && role === 'precandidate' && request.term === currentTerm + 1
    if (counts && preVotes.add(from).size >= majority) startElection()
    return
  }
`
  return [
    [handlesMessage, handler],
    [
      "!== 'leader') startElection()",
      "!== 'leader') askForPreVotes()\n  if (name === 'contact') heardLeader = false",
    ],
    [hearsLeader, `${hearsLeader}  heardLeader = true\n  setTimer('contact', 150)\n`],
  ]
}

/** A follower stores one entry of each request, and says so in this field. */
function partialYes(field: string): readonly Edit[] {
  return [
    [hearsLeader, `${hearsLeader}  entries = entries.slice(0, 1)\n`],
    ['currentTerm, success }', `currentTerm, success, ${field}: prevLogIndex + entries.length }`],
    [acknowledged, `reply.${field}`],
  ]
}

// prettier-ignore
const styleEdits: Readonly<Record<string, readonly Edit[]>> = {
  'Pre-Vote with preVote': preVote("type: 'RequestVote', preVote: true", "type: 'RequestVoteReply'", '(request ?? message).preVote'),
  'Pre-Vote with a field of its own': preVote("type: 'RequestVote', poll: 1", "type: 'RequestVoteReply'", '(request ?? message).poll'),
  'Pre-Vote with types of its own': preVote("type: 'PreVote'", "type: 'PreVoteReply'", "message.type.startsWith('PreVote')"),
  'a partial yes with matchIndex': partialYes('matchIndex'),
  'a partial yes with a field of its own': partialYes('upTo'),
  "etcd's yes to a request below commitIndex": [[hearsLeader, `${hearsLeader}  if (prevLogIndex < commitIndex) return send(from, { type: 'AppendEntriesReply', term, success: true, matchIndex: commitIndex })\n`], [acknowledged, `reply.matchIndex ?? ${acknowledged}`]],
  'a no-op that is a string': [['  sendHeartbeats()\n}', "  log.push({ term: currentTerm, command: 'noop' })\n  save()\n  sendHeartbeats()\n}"], ['asked?.id === command.id', 'asked && asked.id === command.id']],
  'term and vote in two saves, in the safe order': [['    votedFor = null\n', '    save()\n    votedFor = null\n']],
  'term saved only with a yes': [['    // Save the new term.\n    save()\n', ''], [savesEntries, '  save()\n']],
  'no-op on election': [['  sendHeartbeats()\n}', '  log.push({ term: currentTerm })\n  save()\n  sendHeartbeats()\n}'], ['asked?.id === command.id', 'asked && asked.id === command?.id']],
  'sends while saving': [[ownEntry, ''], ['sendAppendEntries(peer)\n}\n\nfunction reset', 'sendAppendEntries(peer)\n  save()\n}\n\nfunction reset'], ['  // Save the term and the vote.\n  save()\n', ''], ['...last })\n', '...last })\n  save()\n']],
  'ignores stale requests and refuses votes silently': [['currentTerm) return reply(false)', 'currentTerm) return'], ["  send(from, { type: 'RequestVoteReply'", "  if (voteGranted) send(from, { type: 'RequestVoteReply'"]],
  'slow timeouts': [['150 + Math.random() * 150', '3000 + Math.random() * 3000'], ["'heartbeat', 50", "'heartbeat', 1000"]],
  'matchIndex as a Map, unset while not leader': [['let matchIndex = {}', 'var matchIndex'], ["  role = 'leader'\n", "  role = 'leader'\n  matchIndex = new Map()\n"], ['matchIndex[peer] = 0', 'matchIndex.set(peer, 0)'], ['matchIndex[from] = Math.max(matchIndex[from], request.prevLogIndex + request.entries.length)', 'matchIndex.set(from, Math.max(matchIndex.get(from), request.prevLogIndex + request.entries.length))'], ['= matchIndex[from] + 1', '= matchIndex.get(from) + 1'], ['(matchIndex[from] + 1', '(matchIndex.get(from) + 1'], ['matchIndex[peer] >=', 'matchIndex.get(peer) >=']],
  'notes its leader in votedFor': [[hearsLeader, `${hearsLeader}  votedFor = from\n`]],
  'commitIndex as literally as Figure 2': [['commitIndex = Math.max(commitIndex, index)', 'commitIndex = index'], ['  commitUpTo(Math.min(', '  if (leaderCommit > commitIndex) commitUpTo(Math.min(']],
  'every server answers, and replies have a field of their own': [['if (asked?.id === command.id) send(asked.client, { id: asked.id,', 'send(command.client, { id: command.id,'], ['term: currentTerm, success }', 'term: currentTerm, success, matchIndex: log.length }']],
}

const folder = 'src/lab/workshop/testing/rafts'

/** Ours, ours in other styles, and five that models wrote apart from each other from a description of the interface. */
export const correctRafts: readonly { readonly name: string; readonly code: string }[] = [
  { name: 'ours', code: correctRaft },
  ...readdirSync(folder).map((name) => ({ name, code: readFileSync(`${folder}/${name}`, 'utf8') })),
  ...Object.entries(styleEdits).map(([name, edits]) => ({
    name,
    code: edited(correctRaft, ...edits),
  })),
]
