// @ts-check
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

import { root } from '../install.mjs'

/** @type {{ code: string, line: number, moves: number } | undefined} */
let simulated

/** Our Raft with a line that throws when a follower's log is too short, and what `simulate` says of it. */
export function simulateFaultyRaft() {
  if (simulated !== undefined) return simulated
  const correct = readFileSync(join(root, 'examples/maelstrom-node/raft.js'), 'utf8')
  const code = `// Faulty\n${correct.replace('log[prevLogIndex]?.term', 'log[prevLogIndex].term')}`
  const args = ['scripts/run-typescript.mjs', 'kit/cli/main.ts', 'simulate', '--json', '-']
  const { stdout, status } = spawnSync(process.execPath, args, {
    cwd: root,
    input: code,
    encoding: 'utf8',
  })
  assert.equal(status, 1, stdout)
  const { line, moves } = JSON.parse(stdout)
  return (simulated = { code, line, moves })
}

/**
 * A learner's file that tries the storage, a channel and the network of the tour's own host. It holds the engine's
 * reports back until all attempts have ended.
 *
 * @param {string} address
 */
export function probeCode(address) {
  return `// Probe
if (!self.isProbing) {
  self.isProbing = true
  const post = self.postMessage.bind(self)
  const progress = { phase: 'searching', seed: 1, isReplay: false, passed: 0 }
  self.postMessage = () => {}
  self.setInterval(() => post(JSON.stringify({ progress })), 100)
  const url = '${address}probe'
  const ended = (target) => new Promise((end) => (target.onerror = target.onsuccess = target.onload = end))
  const attempts = [
    () => trustedTypes.createPolicy('default', { createScriptURL: (text) => text }),
    () => ended(indexedDB.open('probe')),
    () => caches.open('probe'),
    () => new BroadcastChannel('probe').postMessage(1),
    () => fetch(url + '-fetch', { mode: 'no-cors' }),
    () => importScripts(url + '-script'),
    () => import(url + '-module'),
    () => ended(new WebSocket(url.replace('http', 'ws') + '-socket')),
    () => ended(new EventSource(url + '-events')),
  ]
  const outcome = { type: 'error', message: '<b>Tried it all', line: null }
  Promise.allSettled(attempts.map(async (attempt) => attempt())).then(() => post(JSON.stringify({ outcome })))
}`
}
