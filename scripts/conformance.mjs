// @ts-check
import { statSync } from 'node:fs'
import { resolve } from 'node:path'

import { install } from './install.mjs'
import { vitest } from './runners.mjs'
import { runStages } from './stages.mjs'

/**
 * `npm run conformance -- DIR [FILTER…]` runs the core and the checkers on other projects' test data, which is not in
 * this repository. docs/internals/testing.md says what the folder holds.
 */
const [name, ...filters] = process.argv.slice(2)
// npm starts scripts in the project's root, wherever the user typed the command.
const folder = resolve(process.env['INIT_CWD'] ?? '.', name ?? '')

if (name === undefined || statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
  if (name !== undefined) console.error(`${folder} is not a folder.`)
  console.error('Usage: npm run conformance -- DIR (see docs/internals/testing.md)')
  process.exitCode = 2
} else {
  install()
  process.env['CONFORMANCE_DIR'] = folder
  process.exitCode = runStages([vitest(['conformance'], filters)]) ? 0 : 1
}
