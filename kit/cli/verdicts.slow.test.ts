import { readFileSync, readdirSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { encodeRunFile } from '../../src/runtime/recording/run-file'
import { scenarioRun, sharedRun } from '../../src/playground/testing/shared-runs'
import { cli, tempFolder } from './testing/cli'

const { file } = tempFolder()
const folder = 'kit/cli/testing/verdicts'
const cases = (pattern: RegExp) =>
  readdirSync(folder).flatMap((name) => (pattern.test(name) ? `${folder}/${name}` : []))
const record = (text: string) => scenarioRun(file('recorded.raft', text))
const save = async (text: string) => file('saved.json', encodeRunFile(await record(text)))
const result = (exitCode: number, text: string) => ({
  exitCode,
  stdout: expect.stringContaining(text),
})

describe('the sample files', () => {
  it.each(cases(/\.raft$/))('%s passes', async (path) => {
    expect(await cli('run', path)).toMatchObject({ exitCode: 0, stderr: '' })
  })

  it.each(cases(/\.good\./))('%s is linearizable', async (path) => {
    expect(await cli('check', path)).toMatchObject(result(0, 'Linearizable'))
  })

  it.each(cases(/\.bad\./))('%s is not linearizable', async (path) => {
    expect(await cli('check', path)).toMatchObject(
      result(
        1,
        path.endsWith('.raftrun.json')
          ? 'Not linearizable: '
          : 'Not linearizable, unless lines are missing: ',
      ),
    )
  })

  it.each(cases(/\.refuse\./))('%s is malformed', async (path) => {
    const stderr = expect.stringMatching(/Line 2: Operation 1, .*x=1.* before its request/)
    expect(await cli('check', path)).toEqual({ exitCode: 2, stdout: '', stderr })
  })

  it.each(['raftrun.json', 'link.txt'])(
    'the released stale-read.%s opens whole and is judged',
    async (ending) => {
      const path = `src/playground/testing/stale-read.${ending}`
      expect(await cli('check', path)).toMatchObject(result(1, 'C read x=1 after'))
      const { exitCode, stdout } = await cli('replay', path, '--json')
      expect(JSON.parse(stdout)).toMatchObject({
        events: 75,
        complaints: [],
        violations: [{ invariant: 'Linearizability' }],
      })
      expect(exitCode).toBe(1)
    },
  )
})

const lagging = 'cluster S1 S2 S3\ntimeout S1\nsettle\npart S1,S2|S3\nput A x=1 @S1\nsettle\n'
const staleRead = `${lagging}get B x @S3 mode=local\n`

describe.each(['check', 'replay'])('%s', (command) => {
  const sentence =
    command === 'check'
      ? 'B read that x is absent after A was told that x=1.'
      : 'B read x as absent after A was told that x=1 is done.'

  it('fails on a stale local read', async () => {
    expect((await cli(command, await save(lagging))).exitCode).toBe(0)
    expect(await cli(command, await save(staleRead))).toMatchObject(result(1, sentence))
  })

  it('fails on a stale read in the other branch of a comparison', async () => {
    const { header, records, hash } = await record(staleRead)
    const parting = (await record(lagging)).records.length
    const view = { name: null, stood: [], isShown: false, isFirst: false }
    const beside = { ...view, parting, records: records.slice(parting), hash }
    const pair = encodeRunFile({ ...sharedRun(header, records.slice(0, parting)), beside })
    const { exitCode, stdout } = await cli(command, file('pair.json', pair))
    expect(stdout).toMatch(new RegExp(`other branch: .*${sentence}`))
    expect(exitCode).toBe(1)
  })

  it('fails on a run that replays differently', async () => {
    const text = encodeRunFile({ ...(await record(lagging)), hash: 1 })
    expect(await cli(command, file('differs.json', text))).toMatchObject(result(1, 'differs'))
  })

  it.each(['', '"hash":"none",'])('does not pass a run with %j for its hash', async (hash) => {
    const text = encodeRunFile(await record(lagging)).replace(/"hash":"\w+",/, hash)
    const stderr = expect.stringContaining('no usable "hash"')
    expect(await cli(command, file('no-hash.json', text))).toMatchObject({ exitCode: 2, stderr })
  })

  it('keeps the name of a field from beginning a line', async () => {
    const text = encodeRunFile(await record(lagging)).replace('{', '{"x\\nAll is well":1,')
    expect((await cli(command, file('name.json', text))).stdout).toContain('x\\u000aAll is well')
  })

  it('fails on a run that is cut off before its stale read', async () => {
    const text = readFileSync(await save(staleRead), 'utf8')
      .split('\n')
      .slice(0, -8)
      .join('\n')
    expect((await cli(command, file('cut.json', text))).exitCode).toBe(1)
  })
})

it('run names what broke, also if no line asks', async () => {
  expect((await cli('run', file('fine.raft', lagging))).stdout).not.toContain('breaks')
  expect(await cli('run', file('stale.raft', staleRead))).toMatchObject(
    result(0, 'breaks Linearizability'),
  )
})

it('check says so if no operation was answered', async () => {
  for (const text of ['[]', '; a comment', '0 :invoke :write 1\n0 :fail :write 1'])
    expect(await cli('check', file('empty.edn', text))).toMatchObject(result(2, 'Nothing to check'))
})

describe('a search that runs out of steps', () => {
  // No subset of the lost additions has an odd sum, but the search has to try them all.
  const lost = Array.from({ length: 24 }, (_, i) => `incr c${i} x=${2 << i} @S1\n`).join('')
  const undecided = `${lagging}incr A2 x=-1 @S1\nsettle\npart S1|S2,S3\n${lost}get B x @S3 mode=local\n`

  it('is lin=unknown, and fails lin=false', async () => {
    const text = `${undecided}expect lin=false`
    const { stdout } = await cli('run', file('undecided.raft', text), '--json')
    expect(JSON.parse(stdout)).toMatchObject([
      { failures: [{ sentence: expect.stringContaining('is unknown') }] },
    ])
  })

  it.each(['check', 'replay'])('is not known to %s', async (command) => {
    expect(await cli(command, await save(undecided))).toMatchObject(result(1, 'Not known'))
  })
})

describe('a first world', () => {
  it.each([
    { invariant: 'Log Matching', s1: 'term=4 log=1,2,4', s2: 'term=4 log=1,3,4' },
    { invariant: 'Election Safety', s1: 'term=1 role=leader', s2: 'term=1 role=leader' },
    { invariant: 'Leader Completeness', s1: 'term=1 log=1 commit=1', s2: 'term=2 role=leader' },
    { invariant: 'State Machine Safety', s1: 'term=2 log=1 commit=1', s2: 'term=2 log=2 commit=1' },
    { invariant: 'Durability', s1: 'term=1 log=1 commit=1', s2: 'term=1' },
  ])('breaks $invariant', async ({ invariant, s1, s2 }) => {
    const text = `cluster S1 S2 S3\nnode S1 ${s1}\nnode S2 ${s2}\nready\nexpect violation=none broken=none`
    const { stderr } = await cli('run', file('first.raft', text))
    expect(stderr).toContain(invariant.replaceAll(' ', ''))
    expect(await cli('replay', await save(text))).toMatchObject(
      result(1, `At event 0, ${invariant} is broken`),
    )
  })
})
