import { describe, expect, it } from 'vitest'

import { encodeRunFile } from '../../../src/runtime/recording/run-file'
import { sharedRun } from '../../../src/playground/testing/shared-runs'
import { drawWorld } from '../../../src/runtime/sim/clockless/draw-world'
import { recordingOf } from '../../../src/runtime/sim/clockless/recording'
import { runClockless } from '../../../src/runtime/sim/clockless/run'
import { cli, tempFolder } from '../testing/cli'

const { folder, file } = tempFolder()
const fuzz = (args: string) => cli('fuzz', '--jobs', '1', '--out', folder, ...args.split(' '))

it.each([
  ['--seeds 9..1', 'is empty. Did you mean 1..9?'],
  ['--mutants --seeds 9..1', 'is empty'],
  ['--seeds 4294967296', 'from 0 to 4294967295'],
  ['--jobs 0', '--jobs takes a number'],
  ['--fuzzer other', 'timed, clockless'],
  ['--mutants --shard 5/4', 'from 1 to 4'],
  ['--shard 1/4', 'needs --mutants'],
  ['--mutants --rule other', 'There is no rule other'],
])('fuzz %s exits with 2', async (args, why) => {
  expect(await fuzz(args)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(why) })
})

it('a seed runs in both fuzzers', async () => {
  const { exitCode, stdout } = await fuzz('--seeds 1 --json')
  expect(JSON.parse(stdout)).toMatchObject({ runs: 2, failure: null })
  expect(exitCode).toBe(0)
})

it.each([
  { args: '--fuzzer timed --rule majorityCommits', what: 'Durability', judge: 'replay' },
  { args: '--fuzzer clockless --rule oneVotePerTerm', what: 'Terms and Votes', judge: 'replay' },
  {
    args: '--fuzzer clockless --seeds 10 --rule echoOnlyWithinTerm',
    what: 'Linearizability',
    judge: 'check',
  },
])('the files of fuzz $args fail in $judge and run', async ({ args, what, judge }) => {
  const { exitCode, stdout } = await fuzz(`--json ${args}`)
  const { shrunk, runFile, scenarioFile } = JSON.parse(stdout).failure
  expect([exitCode, shrunk.what]).toEqual([1, what])
  expect(shrunk.events).toBeLessThan(200)
  expect(JSON.parse((await cli('replay', '--json', runFile)).stdout).complaints).toEqual([])
  const finding = judge === 'check' ? /^Not linearizable: /m : `${what} is broken`
  expect(await cli(judge, runFile)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringMatching(finding),
  })
  expect(await cli('run', scenarioFile)).toMatchObject({
    exitCode: 1,
    stderr: expect.stringMatching(/Durability|VoteOnce|false/),
  })
})

describe('fuzz --mutants', () => {
  it('exits with 1 if a rule is not found', async () => {
    const { exitCode, stdout } = await fuzz(
      '--mutants --seeds 1 --rule majorityCommits countOwnTermsVotesOnly',
    )
    expect(stdout).toMatch(
      /^Failed: 1 of 2 mutants were found\.\nmajorityCommits +timed: seed 1, .* s, Durability/,
    )
    expect(stdout).toContain('Not found: countOwnTermsVotesOnly.')
    expect(exitCode).toBe(1)
  })

  it('takes every second rule with --shard 2/2', async () => {
    const { stdout } = await fuzz(
      '--mutants --json --seeds 1 --shard 2/2 --rule oneVotePerTerm majorityCommits rememberVote',
    )
    expect(JSON.parse(stdout).mutants).toMatchObject([{ rule: 'majorityCommits' }])
  })

  it('exits with 0 if a scenario finds what the fuzzers miss', async () => {
    const { exitCode, stdout } = await fuzz('--mutants --json --seeds 1 --rule ignoreFormerMembers')
    const attempts = [{ what: null }, { what: null }, { by: 'scenario' }]
    expect(JSON.parse(stdout).mutants).toMatchObject([{ isFound: true, attempts }])
    expect(exitCode).toBe(0)
  })
})

it.each([
  { rule: 'ignoreStaleRefusals', what: 'Local Invariant' },
  { rule: 'readAfterOwnTermCommit', what: 'Read Index' },
])('replay finds the broken $what in a run of the fuzzer', async ({ rule, what }) => {
  const runOf = (seed: number) => runClockless(drawWorld(seed, { [rule]: false }), { seed })
  let run = runOf(1)
  for (let seed = 2; run.finding?.what !== what && seed < 1000; seed++) run = runOf(seed)
  const text = encodeRunFile(sharedRun(run.first.header, recordingOf(run)))
  const { exitCode, stdout } = await cli('replay', file('latent.json', text))
  expect(stdout).toContain(`${what} is broken: ${run.finding?.detail}`)
  expect(exitCode).toBe(1)
})

it('the file of a liveness failure says what failed and how to repeat it', async () => {
  const args = '--fuzzer clockless --seeds 1 --rule equalLogIsUpToDate'
  expect((await fuzz(args)).stdout).toContain(`fuzz ${args}`)
  for (const command of ['replay', 'check', 'run'])
    expect(await cli(command, `${folder}/seed-1.raftrun.json`)).toMatchObject({
      exitCode: 1,
      stdout: expect.stringMatching(`failed in the fuzzer. Liveness: .*fuzz ${args}`),
    })
})
