// @ts-check
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'

const maxFailures = 30
const maxFailureLength = 600

/**
 * @typedef {object} Count
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {readonly string[]} [failures] the errors of failed tests, each after the name of its test
 * @typedef {'inherit' | number} Output where a stage's programs write: the terminal, or an open file
 * @typedef {object} Stage
 * @property {string} name
 * @property {readonly string[]} [needs] the names of the stages whose results it uses
 * @property {(output: Output) => Count | void | Promise<Count>} execute without a count, one test that fails by throwing
 * @typedef {Map<string, Count & { readonly seconds: number }>} Results
 */

/**
 * Runs all stages of a test run. After a failed stage it continues, so that one run finds every problem. It only
 * skips stages that need the result of a failed one. A stage that is listed twice runs once.
 * The last lines show each stage's time, name what failed, and show the total.
 *
 * The stages of an inner list run side by side, one on each core. That is for stages that keep only one core busy.
 *
 * @param {readonly (Stage | readonly Stage[])[]} stages
 * @param {readonly string[]} done the names of stages that an earlier run has passed
 * @returns {Promise<boolean>} whether nothing failed
 */
export async function runStages(stages, done = []) {
  /** @type {Results} */
  const results = new Map()
  const isDue = (/** @type {Stage} */ { name }) => !results.has(name) && !done.includes(name)
  for (const stage of stages) {
    if (!('name' in stage)) await runSideBySide(stage.filter(isDue), results)
    else if (isDue(stage) && canRun(stage, results)) {
      console.log(`\n— ${stage.name}`)
      console.log(await runStage(stage, 'inherit', results))
    }
  }
  console.log()
  for (const [name, { seconds }] of results) console.log(`Time of ${name}: ${seconds.toFixed(1)} s`)
  const total = (/** @type {'passed' | 'failed' | 'skipped'} */ outcome) =>
    [...results.values()].reduce((sum, count) => sum + count[outcome], 0)
  if (total('failed') > 0) console.log(`\n${failureLines(results).join('\n')}`)
  const skipped = total('skipped') > 0 ? `, ${total('skipped')} skipped` : ''
  console.log(`${total('passed')} passed, ${total('failed')} failed${skipped}`)
  return total('failed') === 0
}

/**
 * `.ci/run` repeats these lines at its end, since a CI service may keep only the end of the output.
 *
 * @param {Results} results
 */
function failureLines(results) {
  return [...results].flatMap(([name, { failed, failures = [] }]) => {
    const reasons = failed > 0 && failures.length === 0 ? ['Its output is above.'] : failures
    return reasons.slice(0, maxFailures).map((reason) => {
      const line = stripVTControlCharacters(reason).replace(/\s+/gu, ' ')
      return `Failed in ${name}: ${line.slice(0, maxFailureLength)}`
    })
  })
}

/**
 * Each stage's output is printed when it has ended, so that the lines of two stages don't mix.
 *
 * @param {readonly Stage[]} stages
 * @param {Results} results
 */
async function runSideBySide(stages, results) {
  console.log(`\nSide by side: ${stages.map(({ name }) => name).join(', ')}`)
  const folder = mkdtempSync(join(tmpdir(), 'raft-stages-'))
  const waiting = stages.filter((stage) => canRun(stage, results))
  async function work() {
    for (let stage = waiting.shift(); stage !== undefined; stage = waiting.shift()) {
      const path = join(folder, stage.name)
      const file = openSync(path, 'a')
      const lastLine = await runStage(stage, file, results)
      closeSync(file)
      console.log(`\n— ${stage.name}\n${readFileSync(path, 'utf8')}${lastLine}`)
    }
  }
  await Promise.all(Array.from({ length: availableParallelism() }, work))
  rmSync(folder, { recursive: true })
}

/**
 * @param {Stage} stage
 * @param {Output} output
 * @param {Results} results
 * @returns {Promise<string>} a line with the stage's time
 */
async function runStage({ name, execute }, output, results) {
  const started = Date.now()
  let count = { passed: 0, failed: 1, skipped: 0 }
  try {
    count = (await execute(output)) ?? { passed: 1, failed: 0, skipped: 0 }
  } catch (error) {
    console.error(error instanceof Error ? error.message : error)
  }
  const seconds = (Date.now() - started) / 1000
  results.set(name, { ...count, seconds })
  return `  ${name}: ${seconds.toFixed(1)} s`
}

/**
 * Whether nothing that the stage needs has failed. If something has, it says so.
 *
 * @param {Stage} stage
 * @param {Results} results
 */
function canRun({ name, needs = [] }, results) {
  const missing = needs.find((needed) => (results.get(needed)?.failed ?? 0) > 0)
  if (missing !== undefined) console.log(`\n— ${name}: not run, since this failed: ${missing}`)
  return missing === undefined
}
