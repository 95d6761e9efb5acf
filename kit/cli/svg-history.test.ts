import { expect, it } from 'vitest'

import { cli, tempFolder } from './testing/cli'

const { file } = tempFolder()

it('draws a history file, whose values stay text', async () => {
  const { stdout, exitCode } = await cli(
    'svg',
    file('history.txt', '0 :invoke :read nil\n0 :ok :read "<b>"'),
  )
  expect(exitCode).toBe(0)
  expect(stdout).toContain('process 0 read register=&#34;&#60;b&#62;&#34;')
  expect(stdout).not.toContain('<b>')
})

it('draws nothing of a malformed history', async () => {
  expect(await cli('svg', file('history.txt', '0 :ok :read 1'))).toMatchObject({
    exitCode: 2,
    stdout: '',
    stderr: expect.stringContaining('returns without a call'),
  })
})

it('draws the history of a run', async () => {
  const { stdout } = await cli('svg', '--history', 'src/playground/testing/stale-read.raftrun.json')
  expect(stdout.match(/data-contradicting="true"/g)).toHaveLength(2)
})
