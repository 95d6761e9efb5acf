import { readFileSync } from 'node:fs'
import { join } from 'node:path'

import { expect, it } from 'vitest'

import { cli, tempFolder } from './testing/cli'

const { folder, file } = tempFolder()
const scenario = (text: string, name = 'a.raft') => file(name, `cluster S1 S2 S3\n${text}`)
const election = 'timeout S1\nsettle\n'

it.each([
  [election, /^Done: the scenario has no expectations\.$/],
  [`${election}expect leader=S1 S1.term=1`, /^Passed: 2 expectations are met\.$/],
  [`${election}expect leader=S2 S1.term=7`, /^Failed at line 4: .*S2.* \(1 more failure\)$/],
  [`${election}expect leader=S1 lin=false`, /^Failed at line 4: lin=false is not met\. Expected/],
  [`say "Go."\ngoal "Elect" S1.role == leader\n${election}`, /^Passed: the goal is reached\.$/],
])('run begins and ends with the verdict on %j', async (text, verdict) => {
  const lines = (await cli('run', scenario(text))).stdout.split('\n')
  expect(lines[0]).toMatch(verdict)
  expect(lines.at(-1)).toBe(lines[0])
})

it('run ends with a failure, even if its last file passes', async () => {
  const files = [scenario('expect leader=S1', 'bad.raft'), 'missing.raft', scenario(election)]
  expect((await cli('run', ...files)).stdout).toMatch(/\nFailed: 2 of 3 files\.$/)
})

it('run leaves out bookkeeping and nothing else, unless it is asked for', async () => {
  const path = scenario(`seed 1\n${election}cut S1>S3\nrun 200ms`)
  const bookkeeping = /^ +(Time moves on|S\d (has write|uses the network|wakes up)).*\n/gm
  const { stdout } = await cli('run', '--verbose', path)
  expect(stdout).toMatch(/has write.*uses the network.*Time moves on/s)
  expect((await cli('run', path)).stdout).toBe(stdout.replaceAll(bookkeeping, ''))
  expect((await cli('run', '--json', path)).stdout).toContain('Time moves on')
})

it('a late refusal is not told as a vote', async () => {
  const path = scenario(
    'timeout S1 S2\nhold RV S1>S2\nhold RV S2>*\nsettle\nrelease RV S2>S3\nsettle',
  )
  expect((await cli('run', path)).stdout).toContain('S2 ignores S3’s refusal: the election is over')
})

it('a late pre-vote is not told as a vote', async () => {
  const { stdout } = await cli('run', scenario(`opt prevote=true\n${election}`))
  expect(stdout).toContain('S1 ignores S3’s pre-vote: the pre-vote is over')
})

it('fuzz and replay begin with the verdict or the cause', async () => {
  const fuzz = ['fuzz', '--fuzzer', 'timed', '--seeds', '1', '--out', folder]
  expect((await cli(...fuzz)).stdout).toMatch(/^Passed: 1 run.*\nNo failure was found\.$/s)
  expect((await cli(...fuzz, '--rule', 'majorityCommits')).stdout).toMatch(/^Seed 1 fails /)
  const { stdout } = await cli('replay', '--events', join(folder, 'seed-1.raftrun.json'))
  expect(stdout).toMatch(/^At event \d+, Durability is broken/)
})

it('run doesn’t call a commitIndex that falls a break of State Machine Safety', async () => {
  const text = readFileSync('src/runtime/scenario/rules/matchOnlyGrows.raft', 'utf8')
  const off = text.replace(/^cluster .*$/m, '$&\nopt matchOnlyGrows=false')
  const { stdout } = await cli('run', file('falls.raft', off))
  expect(stdout).toContain('This scenario breaks Monotonic Indexes')
})
