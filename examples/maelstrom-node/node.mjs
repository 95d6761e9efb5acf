#!/usr/bin/env node
// Figure 2 of the Raft paper as a node for Maelstrom's lin-kv protocol. It has no disk and no snapshots.
//
//   npx raft-playground test -- node node.mjs                      passes
//   npx raft-playground test -- node node.mjs --always-truncate    has a common bug
import { createInterface } from 'node:readline'

const alwaysTruncate = process.argv.includes('--always-truncate')
const heartbeatMs = 50
const electionMs = 400

let self = ''
let peers = []
let role = 'follower'
let leader = null
let currentTerm = 0
let votedFor = null
let votes = new Set()
/** The first real entry has index 1. */
const log = [{ term: 0 }]
let commitIndex = 0
let lastApplied = 0
const nextIndex = new Map()
const matchIndex = new Map()
const store = new Map()
let electionTimer
let lastMessageId = 0

// Messages

const handlers = {
  init: onInit,
  read: onClientRequest,
  write: onClientRequest,
  cas: onClientRequest,
  request_vote: onRequestVote,
  request_vote_res: onVote,
  append_entries: onAppendEntries,
  append_entries_res: onAppendResult,
}

createInterface(process.stdin)
  .on('line', (line) => {
    const message = JSON.parse(line)
    if (message.body.term > currentTerm) enterTerm(message.body.term)
    handlers[message.body.type](message)
  })
  .on('close', () => process.exit())

function print(value) {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}

function send(dest, body) {
  print({ src: self, dest, body: { ...body, msg_id: ++lastMessageId } })
}

function reply(request, body) {
  send(request.src, { ...body, in_reply_to: request.body.msg_id })
}

function onInit(request) {
  self = request.body.node_id
  peers = request.body.node_ids.filter((id) => id !== self)
  reply(request, { type: 'init_ok' })
  resetElectionTimer()
  setInterval(replicate, heartbeatMs)
}

// Elections (§5.2)

function isMajority(count) {
  return count > (peers.length + 1) / 2
}

function enterTerm(term) {
  currentTerm = term
  role = 'follower'
  votedFor = null
  leader = null
}

function resetElectionTimer() {
  clearTimeout(electionTimer)
  electionTimer = setTimeout(startElection, electionMs * (1 + Math.random()))
}

function startElection() {
  resetElectionTimer()
  if (role === 'leader') return
  enterTerm(currentTerm + 1)
  role = 'candidate'
  votedFor = self
  votes = new Set([self])
  for (const peer of peers)
    send(peer, {
      type: 'request_vote',
      term: currentTerm,
      last_log_index: log.length - 1,
      last_log_term: log.at(-1).term,
    })
}

function onRequestVote(request) {
  const { term, last_log_index, last_log_term } = request.body
  const ownLastTerm = log.at(-1).term
  const isUpToDate =
    last_log_term === ownLastTerm ? last_log_index >= log.length - 1 : last_log_term > ownLastTerm
  const mayVote = votedFor === null || votedFor === request.src
  const isGranted = term === currentTerm && mayVote && isUpToDate
  if (isGranted) {
    votedFor = request.src
    resetElectionTimer()
  }
  reply(request, { type: 'request_vote_res', term: currentTerm, vote_granted: isGranted })
}

function onVote({ src, body }) {
  if (role !== 'candidate' || body.term !== currentTerm || !body.vote_granted) return
  votes.add(src)
  if (!isMajority(votes.size)) return
  process.stderr.write(`${self} leads term ${currentTerm}\n`)
  role = 'leader'
  for (const peer of peers) {
    nextIndex.set(peer, log.length)
    matchIndex.set(peer, 0)
  }
  replicate()
}

// Log replication (§5.3)

function replicate() {
  if (role !== 'leader') return
  for (const peer of peers) {
    const next = nextIndex.get(peer)
    send(peer, {
      type: 'append_entries',
      term: currentTerm,
      prev_log_index: next - 1,
      prev_log_term: log[next - 1].term,
      entries: log.slice(next, next + 32),
      leader_commit: commitIndex,
    })
  }
}

function onAppendEntries(request) {
  const { term, prev_log_index, prev_log_term, entries, leader_commit } = request.body
  const answer = (body) =>
    reply(request, { type: 'append_entries_res', term: currentTerm, ...body })
  if (term === currentTerm) {
    role = 'follower'
    leader = request.src
    resetElectionTimer()
  }
  if (term < currentTerm || log[prev_log_index]?.term !== prev_log_term)
    return answer({ success: false, retry_from: Math.min(commitIndex + 1, log.length) })

  // The bug: a request that was overtaken removes entries that this node has already acknowledged.
  if (alwaysTruncate) log.length = prev_log_index + 1

  let index = prev_log_index
  for (const entry of entries) {
    index++
    if (log[index]?.term === entry.term) continue
    log.length = index
    log.push(entry)
  }
  commit(Math.min(leader_commit, index))
  answer({ success: true, match_index: index })
}

function onAppendResult({ src, body }) {
  if (role !== 'leader' || body.term !== currentTerm) return
  if (!body.success) {
    nextIndex.set(src, Math.min(nextIndex.get(src), body.retry_from))
    return
  }
  const index = body.match_index
  matchIndex.set(src, Math.max(matchIndex.get(src), index))
  nextIndex.set(src, Math.max(nextIndex.get(src), index + 1))
  const copies = 1 + peers.filter((peer) => matchIndex.get(peer) >= index).length
  // Only an entry of the leader's own term is committed by counting copies (§5.4.2).
  if (isMajority(copies) && log[index].term === currentTerm) commit(index)
}

// The key-value store. Reads go through the log too, so they are never stale.

function onClientRequest({ src, body }) {
  if (role === 'leader') log.push({ term: currentTerm, command: { src, body } })
  else if (leader !== null) print({ src, dest: leader, body })
  else reply({ src, body }, { type: 'error', code: 11, text: 'There is no leader.' })
}

function commit(index) {
  commitIndex = Math.max(commitIndex, index)
  while (lastApplied < commitIndex) {
    const { command } = log[++lastApplied]
    // Optional, and not part of Maelstrom's protocol: lets the test compare what the nodes apply.
    if (process.env.RAFT_PLAYGROUND) print({ ev: 'apply', index: lastApplied, command })
    const result = execute(command.body)
    if (role === 'leader') reply(command, result)
  }
}

function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !store.has(key))
    return { type: 'error', code: 20, text: 'There is no such key.' }
  if (type === 'read') return { type: 'read_ok', value: store.get(key) }
  if (type === 'cas' && store.get(key) !== from)
    return { type: 'error', code: 22, text: 'The value differs.' }
  store.set(key, type === 'cas' ? to : value)
  return { type: `${type}_ok` }
}
