// @ts-check
import { closeSync, openSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'

import { temporaryFolder } from './install.mjs'

/**
 * @typedef {'inherit' | number} Output where a check's programs write: the terminal, or an open file
 * @typedef {object} Check
 * @property {string} name
 * @property {(output: Output) => Promise<number> | void} execute fails by throwing, or with an exit code other than 0
 * @property {readonly Check[]} [needs] earlier checks whose results it uses
 */

/**
 * Runs the groups in turn. The checks of a group run side by side, one on each core. A check that is listed twice
 * runs once. A failure stops only the checks that need the failed one, so that one run finds every problem.
 * The last lines name each check with its result. `.ci/run` counts them.
 *
 * @param {readonly (readonly Check[])[]} groups
 * @returns {Promise<number>} the exit code
 */
export async function runChecks(groups) {
  /** @type {Map<Check, { passed: boolean, note: string }>} */
  const results = new Map()
  for (const group of groups) {
    const waiting = group.filter((check) => !results.has(check))
    const runCheck = waiting.length > 1 ? runBuffered : runTimed
    if (waiting.length > 0) console.log(`\n— ${waiting.map(({ name }) => name).join(', ')}`)
    async function work() {
      for (let check = waiting.shift(); check !== undefined; check = waiting.shift()) {
        const missing = check.needs?.find((needed) => results.get(needed)?.passed === false)
        if (missing === undefined) results.set(check, await runCheck(check))
        else results.set(check, { passed: false, note: `not run, because ${missing.name} failed` })
      }
    }
    await Promise.all(Array.from({ length: availableParallelism() }, work))
  }

  const passed = [...results].filter(([, result]) => result.passed)
  const failed = [...results].filter(([, result]) => !result.passed)
  console.log()
  for (const [{ name }, { note }] of passed) console.log(`Check passed: ${name} (${note})`)
  for (const [{ name }, { note }] of failed) console.log(`Check failed: ${name} (${note})`)
  console.log(`${passed.length} passed, ${failed.length} failed`)
  return failed.length === 0 ? 0 : 1
}

/**
 * Prints the check's output when it has ended, so that the lines of two checks don't mix.
 *
 * @param {Check} check
 */
async function runBuffered(check) {
  const path = join(temporaryFolder(), 'output')
  const file = openSync(path, 'a')
  const result = await runTimed(check, file)
  closeSync(file)
  console.log(`\n— ${check.name} has ended\n${readFileSync(path, 'utf8')}`.trimEnd())
  return result
}

/**
 * @param {Check} check
 * @param {Output} output
 */
async function runTimed({ execute }, output = 'inherit') {
  const started = Date.now()
  let exitCode = 1
  try {
    exitCode = (await execute(output)) ?? 0
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
  }
  return { passed: exitCode === 0, note: `${Math.round((Date.now() - started) / 1000)} s` }
}
