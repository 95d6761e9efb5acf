// @ts-check
import { existsSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'

import { install, run } from './install.mjs'

/**
 * `npm run conformance -- DIR [TRACES] [FILTER…]` runs the core, the checkers and the judge on other projects' test
 * data, which is not in this repository. docs/internals/testing.md says what the folders hold.
 */
const args = process.argv.slice(2)
// npm starts scripts in the project's root, wherever the user typed the command.
const locate = (/** @type {string} */ name) => resolve(process.env['INIT_CWD'] ?? '.', name)
const isFolder = (/** @type {string} */ name) =>
  statSync(locate(name), { throwIfNoEntry: false })?.isDirectory() === true

const testsByData = {
  'etcd-quorum.json': 'src/core/raft/quorum',
  'etcd-confchange.json': 'src/core/raft/configuration',
  'etcd-interaction.json': 'src/core/raft/interaction',
  porcupine: 'src/linearizability/porcupine',
  knossos: 'src/linearizability/knossos',
}

const traces = args.find((name) => existsSync(join(locate(name), 'index.json')))
const [vectors, ...filters] = args.filter((name) => name !== traces)
// A mistyped folder must not pass for a filter.
const missing = [
  vectors,
  ...filters.filter((name) => /^(\.\.|\/)/.test(name) && !existsSync(locate(name))),
].find((name) => name !== undefined && !isFolder(name))

if (args.length === 0 || missing !== undefined) {
  if (missing !== undefined) console.error(`${locate(missing)} is not a folder.`)
  console.error('Usage: npm run conformance -- DIR [TRACES] (see docs/internals/testing.md)')
  process.exitCode = 2
} else {
  install()
  if (vectors === undefined) filters.push('src/lab/judge/traces/')
  else process.env['CONFORMANCE_DIR'] = locate(vectors)
  if (vectors !== undefined && filters.length === 0) {
    for (const [name, tests] of Object.entries(testsByData))
      if (existsSync(join(locate(vectors), name))) filters.push(tests)
      else console.log(`There is no ${name}, so its tests are left out.`)
    filters.push('src/lab/judge/traces/')
  }
  if (traces === undefined)
    console.log('No folder of traces was given, so their tests are left out.')
  else process.env['CONFORMANCE_TRACES'] = locate(traces)
  process.exitCode = await run('vitest/vitest.mjs', ['run', '--project=conformance', ...filters])
}
