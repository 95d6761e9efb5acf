#!/usr/bin/env node
// Figure 2 of the Raft paper as a node for Maelstrom's lin-kv protocol. It has no snapshots.
// If RAFT_DATA_DIR names a folder, it keeps its term, vote and log there.
//
//   npx raft-playground test -- node node.mjs                      passes
//   npx raft-playground test -- node node.mjs --always-truncate    has a common bug
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs'
import { join } from 'node:path'

/**
 * @template Body
 * @typedef {{ src: string, body: Body & { msg_id: number } }} Message
 */
/**
 * @typedef {{ type: 'read' | 'write' | 'cas', key: unknown, value?: unknown, from?: unknown, to?: unknown }} Operation
 * @typedef {{ term: number, command?: Message<Operation> }} Entry
 */

const alwaysTruncate = process.argv.includes('--always-truncate')
const heartbeatMs = 50
const electionMs = 400
const journal = process.env.RAFT_DATA_DIR && join(process.env.RAFT_DATA_DIR, 'journal.jsonl')

let self = ''
/** @type {string[]} */
let peers = []
/** @type {'follower' | 'candidate' | 'leader'} */
let role = 'follower'
/** @type {string | null} */
let leader = null
let currentTerm = 0
/** @type {string | null} */
let votedFor = null
let votes = new Set()
/** @type {Entry[]} The first real entry has index 1. */
const log = [{ term: 0 }]
let commitIndex = 0
let lastApplied = 0
const nextIndex = new Map()
const matchIndex = new Map()
const store = new Map()
/** @type {NodeJS.Timeout | undefined} */
let electionTimer
let lastMessageId = 0

// Messages

/** @type {Record<string, (message: Message<any>) => void>} */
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

// Not readline: it also ends a line at U+2028, which JSON allows in a string.
let unfinished = ''
process.stdin
  .setEncoding('utf8')
  .on('data', (chunk) => {
    const lines = (unfinished + String(chunk)).split('\n')
    unfinished = lines.pop() ?? ''
    lines.forEach(receive)
  })
  .on('end', () => {
    receive(unfinished)
    process.exit()
  })

/** @param {string} line */
function receive(line) {
  if (line.trim() === '') return
  const message = JSON.parse(line)
  if (message.body.term > currentTerm) enterTerm(message.body.term)
  handlers[message.body.type](message)
}

/** @param {object} value */
function print(value) {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}

/** @param {string} dest @param {object} body */
function send(dest, body) {
  print({ src: self, dest, body: { ...body, msg_id: ++lastMessageId } })
}

/** @param {Message<object>} request @param {object} body */
function reply(request, body) {
  send(request.src, { ...body, in_reply_to: request.body.msg_id })
}

/** @param {Message<{ node_id: string, node_ids: string[] }>} request */
function onInit(request) {
  self = request.body.node_id
  peers = request.body.node_ids.filter((id) => id !== self)
  restore()
  reply(request, { type: 'init_ok' })
  resetElectionTimer()
  setInterval(replicate, heartbeatMs)
}

// Persistence. A change is saved before any message tells of it.

/**
 * Saves the term, the vote, and the log from an index on. That survives a killed process; a power cut needs fsync too.
 * @param {number} from
 */
function persist(from = log.length) {
  const record = { currentTerm, votedFor, from, entries: log.slice(from) }
  if (journal) appendFileSync(journal, `${JSON.stringify(record)}\n`)
}

function restore() {
  if (!journal || !existsSync(journal)) return
  // A crash may have cut the last record short.
  truncateSync(journal, readFileSync(journal).lastIndexOf('\n') + 1)
  for (const line of readFileSync(journal, 'utf8').split('\n').slice(0, -1)) {
    const record = JSON.parse(line)
    currentTerm = record.currentTerm
    votedFor = record.votedFor
    log.splice(record.from, Infinity, ...record.entries)
  }
}

// Elections (§5.2)

/** @param {number} count */
function isMajority(count) {
  return count > (peers.length + 1) / 2
}

/** @param {number} term */
function enterTerm(term) {
  currentTerm = term
  role = 'follower'
  votedFor = null
  leader = null
  persist()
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
  persist()
  votes = new Set([self])
  for (const peer of peers)
    send(peer, {
      type: 'request_vote',
      term: currentTerm,
      last_log_index: log.length - 1,
      last_log_term: log[log.length - 1].term,
    })
}

/** @param {Message<{ term: number, last_log_index: number, last_log_term: number }>} request */
function onRequestVote(request) {
  const { term, last_log_index, last_log_term } = request.body
  const ownLastTerm = log[log.length - 1].term
  const isUpToDate =
    last_log_term === ownLastTerm ? last_log_index >= log.length - 1 : last_log_term > ownLastTerm
  const mayVote = votedFor === null || votedFor === request.src
  const isGranted = term === currentTerm && mayVote && isUpToDate
  if (isGranted) {
    votedFor = request.src
    persist()
    resetElectionTimer()
  }
  reply(request, { type: 'request_vote_res', term: currentTerm, vote_granted: isGranted })
}

/** @param {Message<{ term: number, vote_granted: boolean }>} response */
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

/** @param {Message<{ term: number, prev_log_index: number, prev_log_term: number, entries: Entry[], leader_commit: number }>} request */
function onAppendEntries(request) {
  const { term, prev_log_index, prev_log_term, entries, leader_commit } = request.body
  /** @param {object} body */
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
    persist(index)
  }
  commit(Math.min(leader_commit, index))
  answer({ success: true, match_index: index })
}

/** @param {Message<{ term: number } & ({ success: true, match_index: number } | { success: false, retry_from: number })>} response */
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

/** @param {Message<Operation>} request */
function onClientRequest({ src, body }) {
  if (role === 'leader') {
    log.push({ term: currentTerm, command: { src, body } })
    persist(log.length - 1)
  } else if (leader !== null) print({ src, dest: leader, body })
  else reply({ src, body }, { type: 'error', code: 11, text: 'There is no leader.' })
}

/** @param {number} index */
function commit(index) {
  commitIndex = Math.max(commitIndex, index)
  while (lastApplied < commitIndex) {
    const { command } = log[++lastApplied]
    // Optional, and not part of Maelstrom's protocol: lets the test compare what the nodes apply.
    if (process.env.RAFT_PLAYGROUND) print({ ev: 'apply', index: lastApplied, command })
    if (command === undefined) continue
    const result = execute(command.body)
    if (role === 'leader') reply(command, result)
  }
}

/** @param {Operation} operation */
function execute({ type, key, value, from, to }) {
  if (type !== 'write' && !store.has(key))
    return { type: 'error', code: 20, text: 'There is no such key.' }
  if (type === 'read') return { type: 'read_ok', value: store.get(key) }
  if (type === 'cas' && store.get(key) !== from)
    return { type: 'error', code: 22, text: 'The value differs.' }
  store.set(key, type === 'cas' ? to : value)
  return { type: `${type}_ok` }
}
