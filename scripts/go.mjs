// @ts-check
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'

import { root, temporaryFolder } from './install.mjs'

/** Checks the recorder in examples/go, and gives two of its traces to the judge. Without Go it is skipped, except in CI. */
if (spawnSync('go', ['version']).error === undefined) {
  const traces = temporaryFolder()
  runGoChecks(traces)
  judge(join(traces, 'TestCommitAndRestart-1.jsonl'), 0)
  const { rule, line } = judge(join(traces, 'TestForgottenVote-1.jsonl'), 1)
  assert.deepEqual({ rule, line }, { rule: 'two-votes', line: 12 })
} else {
  console.log('Go is not installed, so examples/go is not checked. Debian calls it golang-go.')
  process.exitCode = process.env['CI'] ? 1 : 0
}

/** @param {string} scratch the folder for the tests' traces */
function runGoChecks(scratch) {
  const cwd = join(root, 'examples', 'go')
  // With these, Go needs neither a home folder nor a C compiler.
  const env = {
    ...process.env,
    GOCACHE: join(root, 'node_modules', '.cache', 'go'),
    GOPATH: join(scratch, 'gopath'),
    CGO_ENABLED: '0',
    RAFT_TRACE: scratch,
  }
  const unformatted = execFileSync('gofmt', ['-l', '.'], { cwd, env, encoding: 'utf8' })
  assert.equal(unformatted, '', `Run gofmt -w in examples/go on: ${unformatted}`)
  execFileSync('go', ['vet', '.'], { cwd, env, stdio: 'inherit' })
  execFileSync('go', ['test', '-count=1', '-vet=off', '.'], { cwd, env, stdio: 'inherit' })
}

/**
 * @param {string} trace
 * @param {number} exitCode the expected one
 */
function judge(trace, exitCode) {
  const args = ['scripts/run-typescript.mjs', 'kit/cli/main.ts', 'judge', '--json', trace]
  const ended = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' })
  assert.equal(ended.status, exitCode, `Wrong verdict on ${trace}:\n${ended.stdout}${ended.stderr}`)
  return JSON.parse(ended.stdout)
}
