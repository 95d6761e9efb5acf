import { expect, it } from 'vitest'

import { withMistake } from '../../src/lab/workshop/exercise-rafts'
import { limits } from '../../src/lab/workshop/limits'
import { correctRaft } from '../../src/lab/workshop/stages'
import { runCode } from '../../src/lab/workshop/testing/run-code'
import { cli, tempFolder } from './testing/cli'

const { file } = tempFolder()
const generous = withMistake(correctRaft, ' && isFree', '')
const endless = withMistake(
  correctRaft,
  'if (reply.voteGranted) votes',
  'while (reply.voteGranted) votes',
)

it('exits with 0 and says what it covered, also for a file in UTF-16 with CRLF', async () => {
  const saved = Buffer.from(`\uFEFF${correctRaft.replaceAll('\n', '\r\n')}`, 'utf16le')
  const clean = await cli('simulate', '--seeds', '1..3', file('clean.js', correctRaft))
  expect(clean).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^No failure in 3 runs/),
  })
  expect(await cli('simulate', '--seeds', '1..3', file('saved.js', saved))).toEqual(clean)
})

it('exits with 1 and the trace that the engine gives in this process', async () => {
  const { exitCode, stdout } = await cli(
    'simulate',
    '--json',
    '--stage',
    '1',
    file('a.js', generous),
  )
  const { rule, trace, seed } = JSON.parse(stdout)
  expect(exitCode).toBe(1)
  expect(rule).toBe('two-votes')
  expect(runCode(generous, 1, seed)).toMatchObject({ trace })
})

it('goes on after files that cannot be run, and names the cause of each', async () => {
  const cases = [
    ['let a\nlet b = = 1', /^Line 2: SyntaxError: Unexpected =/],
    ['function a() {\n', /ends before every bracket is closed/],
    ['export const a = 1', /without imports or exports/],
    [endless, /onMessage does not return when S\d gets/],
    ['process.exit(0)', /ended its process/],
    ['process.kill(process.pid, "SIGKILL")', /out of memory/],
    ['postMessage(JSON.stringify({ outcome: { type: "passed" } }))', /a report of its own/],
    [' '.repeat(limits.codeCharacters + 1), /longer than 100,000/],
  ] as const
  const files = [...cases.map(([code]) => code), correctRaft].map((code, i) =>
    file(`${i}.js`, code),
  )
  const { exitCode, stdout } = await cli('simulate', '--json', '--seeds', '1', ...files)
  expect(exitCode).toBe(2)
  expect(JSON.parse(stdout)).toMatchObject([
    ...cases.map(([, error]) => ({ error: expect.stringMatching(error) })),
    { result: 'passed' },
  ])
})
