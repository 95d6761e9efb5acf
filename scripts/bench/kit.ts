import { spawnSync } from 'node:child_process'

import type { JSONReport } from '@playwright/test/reporter'

import { median } from '../../src/bench/closed-loop'
import { ensureChromium } from '../chromium.mjs'
import { root } from '../install.mjs'
import { atMost, runParts, type Result } from './runner'

/* `npm run bench:kit` times the tests in `kit/` with both kinds of cluster. Each test notes its time in an annotation. */
const rounds = 3

ensureChromium()
await runParts({ 'fault tests': measure })

function measure(): readonly Result[] {
  const tests = runTests().suites.flatMap(({ specs }) =>
    specs.flatMap(({ title, tests: runs }) => runs.map((run) => ({ title, ...run }))),
  )
  const medianMs = (name: string, project: string) =>
    median(
      tests
        .filter(({ title, projectName }) => title === name && projectName === project)
        .flatMap(({ annotations }) => annotations.filter(({ type }) => type === 'ms'))
        .map(({ description }) => Number(description)),
    )
  const emptyMs = medianMs('empty', 'simulated')
  const names = new Set(tests.map(({ title }) => title).filter((title) => title !== 'empty'))
  return [
    `an empty test with a page: ${emptyMs} ms`,
    ...[...names].flatMap((name) => {
      const [simulatedMs, realMs] = [medianMs(name, 'simulated'), medianMs(name, 'real')]
      return [
        `${name}: ${simulatedMs} ms simulated, ${realMs} ms on real workers`,
        atMost(name, simulatedMs / emptyMs, 2, 'times the empty test'),
        atMost(name, simulatedMs / realMs, 0.05, 'times its time on real workers'),
      ]
    }),
  ]
}

function runTests(): JSONReport {
  const command = ['test', '-c', 'scripts/bench/kit', `--repeat-each=${rounds}`, '--reporter=json']
  const { status, stdout } = spawnSync(
    process.execPath,
    ['node_modules/@playwright/test/cli.js', ...command],
    { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 28 },
  )
  if (status !== 0) throw new Error(`A test has failed.\n${stdout}`)
  return JSON.parse(stdout)
}
