import { existsSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'

import type { Page } from '@playwright/test'

import { isAddress } from '../../src/route'
import { decodeText } from '../../src/runtime/adapters/decode-text'
import { call } from './calls'
import { connectionOf, watchedOf, type Cluster } from './cluster'
import type { Another } from './options'
import { untilReady } from './watched'

/** Brings a cluster into the state that its options ask for. `folder` is that of the test. */
export async function begin(cluster: Cluster, wanted: Another, folder: string): Promise<void> {
  const connection = connectionOf(cluster)
  const { ledger } = watchedOf(cluster)
  const { run, speed = 1, options = {} } = wanted
  if (connection.page !== null) await openPage(cluster, connection.page, wanted)
  if (run !== undefined) await cluster.open(textOf(run, folder))
  // A run brings its own options, and a cluster that goes on has those that the test has left.
  const isNew = run === undefined && ledger.sessions.at(-1)?.previous === null
  const isPaused = run !== undefined || speed === 0
  // In the paper's Raft, each heartbeat that is late on a busy machine costs an election.
  const production = isPaused ? {} : { preVote: true, checkQuorum: true }
  const changed = { ...(isNew && { sticky: true }), ...production, ...options }
  if (Object.keys(changed).length > 0) await call(connection, 'setOptions', [changed])
  if (connection.page !== null || isPaused) return
  await call(connection, 'setSpeed', [speed])
  await call(connection, 'play', [])
}

async function openPage(cluster: Cluster, page: Page, wanted: Another): Promise<void> {
  const connection = connectionOf(cluster)
  const { ledger } = watchedOf(cluster)
  const { name = 'main', servers = 5, seed, run, speed = 1 } = wanted
  const isPaused = seed !== undefined || run !== undefined || speed === 0
  const address = new URLSearchParams({ cluster: name, greeting: 'off', speed: String(speed) })
  if (isPaused) address.set('speed', '0')
  await page.goto(`${ledger.site}?${address.toString()}`)
  await untilReady(connection)
  await ledger.update('findings')
  if (run !== undefined) return
  if (seed !== undefined) {
    // Only a scenario can name a seed, and it brings other options.
    const { options } = await cluster.state()
    await cluster.open(emptyFrom(seed, servers))
    await call(connection, 'setOptions', [options])
    if (speed > 0) await call(connection, 'setSpeed', [speed])
  } else if (servers !== 5) {
    await cluster.newCluster(servers)
    // A new cluster's time runs.
    if (isPaused) await call(connection, 'pause', [])
    await untilReady(connection)
  }
}

/** The text of a file, or a link as it is. */
function textOf(run: string, folder: string): string {
  if (isAddress(run)) return run
  const path = resolve(folder, run)
  if (!existsSync(path))
    throw new Error(
      `There is no file ${path}: \`run\` takes a link, or a path from the folder of the test.`,
    )
  return decodeText(readFileSync(path))
}

function emptyFrom(seed: number, servers: number): string {
  const names = Array.from({ length: servers }, (_, i) => `S${i + 1}`)
  return `cluster ${names.join(' ')}\nseed ${seed}\nready\n`
}
