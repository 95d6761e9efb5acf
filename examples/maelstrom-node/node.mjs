#!/usr/bin/env node
// Runs a Raft from the workshop as a node for Maelstrom's lin-kv protocol.
// If RAFT_DATA_DIR names a folder, it keeps the term, the vote and the log there.
//
//   npx raft-playground test -- node node.mjs                      raft.js, beside this file, passes
//   npx raft-playground test -- node node.mjs --always-truncate    the same with a common bug
//   npx raft-playground test -- node node.mjs my-raft.js           your own
import { Console } from 'node:console'
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { compileFunction } from 'node:vm'

/**
 * @typedef {{ src: string, body: any }} Message
 * @typedef {{ currentTerm: number, votedFor: string | null, log: unknown[] }} Saved
 */

const file = process.argv.slice(2).find((arg) => !arg.startsWith('--'))
const journal = process.env.RAFT_DATA_DIR && join(process.env.RAFT_DATA_DIR, 'journal.jsonl')
/** Real processes stall now and then, so election timeouts last this many times longer than the file says. */
const electionFactor = 2.5
/** `setTimeout` would fire at once for a longer delay, so such a timer is only cancelled. */
const maxDelayMs = 2 ** 31 - 1

let me = ''
/** @type {any} The functions and variables of the Raft. */
let raft
/** @type {Message | undefined} */
let handling
let leader = { id: '', term: -1 }
/** It begins above those of an earlier life, whose replies may still arrive. */
let lastMessageId = Date.now() * 1000
/** The latest requests to other nodes, as JSON, by msg_id. */
const requests = new Map()
const timers = new Map()
const store = new Map()
/** @type {unknown[]} The entries that the journal has. */
let savedLog = []

// Not readline: it also ends a line at U+2028, which JSON allows in a string.
let unfinished = ''
process.stdin
  .setEncoding('utf8')
  .on('data', (chunk) => {
    const lines = (unfinished + String(chunk)).split('\n')
    unfinished = lines.pop() ?? ''
    lines.forEach(receive)
    handling = undefined
  })
  .on('end', () => {
    receive(unfinished)
    process.exit()
  })

/** @param {string} line */
function receive(line) {
  if (line.trim() === '') return
  const { src, body } = (handling = JSON.parse(line))
  const { msg_id, in_reply_to, ...message } = body
  if (body.type === 'init') {
    me = body.node_id
    print({ src: me, dest: src, body: { type: 'init_ok', in_reply_to: msg_id } })
    raft = start(body.node_ids.filter((/** @type {string} */ id) => id !== me))
  } else if (['read', 'write', 'cas'].includes(body.type)) {
    if (raft.onCommand({ ...message, id: `${src} ${msg_id}`, client: src }) !== false) return
    const refusal = { type: 'error', code: 11, text: 'There is no leader.', in_reply_to: msg_id }
    if (leader.term === raft.currentTerm() && leader.id !== me)
      print({ src, dest: leader.id, body })
    else print({ src: me, dest: src, body: refusal })
  } else if (in_reply_to === undefined) {
    noteLeader(src, message)
    raft.onMessage(src, message)
  } else if (requests.has(in_reply_to))
    raft.onMessage(src, message, JSON.parse(requests.get(in_reply_to)))
}

/** @param {string} id @param {any} message that it has sent */
function noteLeader(id, { type, term }) {
  if (type !== 'AppendEntries' || term <= leader.term) return
  leader = { id, term }
  process.stderr.write(`${id} leads term ${term}\n`)
}

/** @param {object} value */
function print(value) {
  process.stdout.write(`${JSON.stringify(value)}\n`)
}

/** @param {string[]} peers */
function start(peers) {
  let source = readFileSync(file ?? new URL('raft.js', import.meta.url), 'utf8')
  // The bug: a request that was overtaken removes entries that this node has already acknowledged.
  if (process.argv.includes('--always-truncate')) {
    const loop = 'for (const [offset, entry] of entries.entries())'
    if (!source.includes(loop)) throw new Error('--always-truncate works only with raft.js.')
    source = source.replace(loop, `log.length = prevLogIndex + 1; ${loop}`)
  }
  const console = new Console(process.stderr)
  const given = { me, peers, saved: restore(), send, persist, apply, setTimer, console }
  const defined = '{ onMessage, onTimeout, onCommand, currentTerm: () => currentTerm }'
  const script = `'use strict'; { ${source.replace(/^\uFEFF?#!/, '//')}\nreturn ${defined} }`
  const run = compileFunction(script, Object.keys(given), { filename: file ?? 'raft.js' })
  return run(...Object.values(given))
}

/** @param {string} dest @param {any} message */
function send(dest, message) {
  if (message.type === undefined) {
    const in_reply_to = Number(message.id.split(' ').at(-1))
    return print({ src: me, dest, body: { ...message.result, in_reply_to } })
  }
  noteLeader(me, message)
  const isReply = handling?.src === dest && message.type === `${handling.body.type}Reply`
  const in_reply_to = isReply ? handling?.body.msg_id : undefined
  print({ src: me, dest, body: { ...message, msg_id: ++lastMessageId, in_reply_to } })
  if (in_reply_to === undefined) requests.set(lastMessageId, JSON.stringify(message))
  requests.delete(lastMessageId - 100_000)
}

/** @param {string} name @param {number} ms */
function setTimer(name, ms) {
  clearTimeout(timers.get(name))
  if (ms * electionFactor > maxDelayMs) return
  timers.set(
    name,
    setTimeout(() => raft.onTimeout(name), name === 'election' ? ms * electionFactor : ms),
  )
}

/**
 * Appends what has changed. That survives a killed process; a power cut needs fsync too.
 * @param {Saved} saved
 */
function persist({ currentTerm, votedFor, log }) {
  if (!journal) return
  const changed = log.findIndex((entry, index) => entry !== savedLog[index])
  const from = changed < 0 ? log.length : changed
  appendFileSync(
    journal,
    `${JSON.stringify({ currentTerm, votedFor, from, entries: log.slice(from) })}\n`,
  )
  savedLog = [...log]
}

/** @returns {Saved | null} */
function restore() {
  if (!journal || !existsSync(journal)) return null
  // A crash may have cut the last record short.
  truncateSync(journal, readFileSync(journal).lastIndexOf('\n') + 1)
  const log = [{ term: 0 }]
  let saved = null
  for (const line of readFileSync(journal, 'utf8').split('\n').slice(0, -1)) {
    const { currentTerm, votedFor, from, entries } = JSON.parse(line)
    log.length = from
    for (const entry of entries) log.push(entry)
    saved = { currentTerm, votedFor, log }
  }
  return saved
}

/** The key-value store. @param {number} index @param {any} command */
function apply(index, command) {
  // Optional, and not part of Maelstrom's protocol: lets the test compare what the nodes apply.
  if (process.env.RAFT_PLAYGROUND) print({ ev: 'apply', index, command })
  if (command == null) return null
  const { type, key, value, from, to } = command
  if (type !== 'write' && !store.has(key))
    return { type: 'error', code: 20, text: 'There is no such key.' }
  if (type === 'read') return { type: 'read_ok', value: store.get(key) }
  if (type === 'cas' && store.get(key) !== from)
    return { type: 'error', code: 22, text: 'The value differs.' }
  store.set(key, type === 'cas' ? to : value)
  return { type: `${type}_ok` }
}
