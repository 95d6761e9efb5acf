// @ts-check
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'

import { root, run } from './install.mjs'

/**
 * The tools that check the project, each as a stage. Results are read from a runner's JSON report, so a runner that
 * crashed without a report has failed.
 *
 * @import { Count, Output, Stage } from './stages.mjs'
 */
const reports = join(root, 'node_modules', '.cache', 'tests')

/**
 * A command that passes or fails as a whole, and counts as one test.
 *
 * @param {string} name
 * @param {string} tool its package
 * @param {string} file
 * @param {readonly string[]} args
 * @returns {Stage}
 */
export function command(name, tool, file, args) {
  /** @param {Output} output */
  const execute = async (output) => {
    const passed = (await run(tool, file, args, ['ignore', output, output])) === 0
    return { passed: passed ? 1 : 0, failed: passed ? 0 : 1, skipped: 0 }
  }
  return { name, execute }
}

/**
 * @param {readonly string[]} projects of those in `vitest.config.ts`
 * @param {readonly string[]} filters parts of file names
 * @returns {Stage}
 */
export function vitest(projects, filters = []) {
  /** @param {Output} output */
  const execute = async (output) => {
    const report = freshReport(projects.join('-'))
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`]
    const chosen = projects.map((project) => `--project=${project}`)
    const args = ['run', ...chosen, ...reporters, ...filters]
    const code = await run('vitest', 'vitest.mjs', args, ['ignore', output, output])
    return count(code, report, (json) => {
      const scenarios = scenariosIn(json)
      if (scenarios !== '') console.log(`  Passed: ${scenarios}`)
      return {
        passed: json.numPassedTests,
        failed: json.numFailedTests,
        skipped: json.numPendingTests + json.numTodoTests,
        failures: vitestFailures(json),
      }
    })
  }
  return { name: projects.join(' and '), execute }
}

/**
 * @param {string} name
 * @param {readonly string[]} args which of the end-to-end tests
 * @returns {Stage}
 */
export function playwright(name, args) {
  /** @param {Output} output */
  const execute = async (output) => {
    const report = freshReport('e2e')
    const words = ['test', '-c', 'e2e', ...args]
    const code = await run('@playwright/test', 'cli.js', words, ['ignore', output, output])
    return count(code, report, ({ stats, suites }) => ({
      passed: stats.expected,
      failed: stats.unexpected + stats.flaky,
      skipped: stats.skipped,
      failures: suites.flatMap(playwrightFailures),
    }))
  }
  return { name, execute }
}

/**
 * @param {any} json a report of vitest
 * @returns {string[]}
 */
function vitestFailures({ testResults }) {
  const failures = []
  for (const { name, message, assertionResults } of testResults) {
    const file = relative(root, name)
    if (message !== '') failures.push(`${file}: ${message}`)
    for (const { status, fullName, failureMessages } of assertionResults)
      if (status === 'failed') failures.push(`${file} › ${fullName}: ${failureMessages[0]}`)
  }
  return failures
}

/**
 * @param {any} suite a file or a group in a report of Playwright
 * @returns {string[]}
 */
function playwrightFailures({ specs, suites = [] }) {
  const failures = suites.flatMap(playwrightFailures)
  for (const { ok, file, title, tests } of specs) {
    if (ok) continue
    // Some tests of the kit fail on purpose, so the first error may be the expected one.
    const errors = tests[0]?.results.at(-1)?.errors ?? []
    for (const { message } of errors) failures.push(`${file} › ${title}: ${message}`)
    if (errors.length === 0) failures.push(`${file} › ${title}: It was expected to fail.`)
  }
  return failures
}

/**
 * The path for a report. Deletes the one of an earlier run, so that it can't be counted again.
 *
 * @param {string} name
 */
function freshReport(name) {
  const path = join(reports, `${name}.json`)
  mkdirSync(reports, { recursive: true })
  rmSync(path, { force: true })
  return path
}

/**
 * How many lessons, puzzles and other scenarios passed: `20 lessons, 5 challenges`.
 *
 * @param {any} json a report of vitest
 */
function scenariosIn({ testResults }) {
  /** @type {Record<string, number>} */
  const counts = {}
  for (const { name, assertionResults } of testResults) {
    if (!/scenario\/run\/run(\.browser)?\.test\.ts$/.test(name)) continue
    for (const { status, ancestorTitles } of assertionResults) {
      const [, kind] = ancestorTitles
      if (kind !== undefined && status === 'passed') counts[kind] = (counts[kind] ?? 0) + 1
    }
  }
  return Object.entries(counts)
    .map(([kind, n]) => `${n} ${kind}`)
    .join(', ')
}

/**
 * A runner can fail without a failed test, for example if a file can't be loaded. So its exit code decides.
 *
 * @param {number} code
 * @param {string} report
 * @param {(json: any) => Count} read
 * @returns {Count}
 */
function count(code, report, read) {
  try {
    const counted = read(JSON.parse(readFileSync(report, 'utf8')))
    return code === 0 ? counted : { ...counted, failed: Math.max(1, counted.failed) }
  } catch (error) {
    console.error(`There is no report to count: ${String(error)}`)
    return { passed: 0, failed: 1, skipped: 0 }
  }
}
