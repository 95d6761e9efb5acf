import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'

import type { TestInfo } from '@playwright/test'
import { expect, it, onTestFinished, vi } from 'vitest'

import { openRunText } from '../../src/playground/sharing/share-run'
import { tempFolder } from '../cli/testing/cli'
import { keepRun } from './keep-run'
import type { Watched } from './watched'

const output = join(tempFolder().folder, 'test results')

async function keep(folder: string) {
  const opened = await openRunText(
    readFileSync('src/playground/testing/stale-read.raftrun.json', 'utf8'),
  )
  if (opened.type === 'refused') throw new Error(opened.refusal)
  const branch = { recording: opened.run, base: 0, findings: [], isVerified: true }
  const sessions = [{ own: 'a', previous: null, branches: new Map([['a', branch]]) }]
  const outputPath = (...parts: string[]) => join(output, ...parts)
  const testInfo = {
    errors: [],
    attachments: [],
    annotations: [],
    outputPath,
  } as unknown as TestInfo
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  await keepRun(
    { ledger: { sessions, update: async () => {} }, steps: [] } as unknown as Watched,
    testInfo,
    folder,
  )
  const paths = Object.fromEntries(testInfo.attachments.map(({ name, path }) => [name, path]))
  return { paths, printed: write.mock.calls.join('') }
}

it('writes the run as a file, and prints the command that opens it', async () => {
  const { paths, printed } = await keep('cluster-2')
  expect(paths['run.raftrun.json']).toBe(join(output, 'cluster-2', 'run.raftrun.json'))
  const [, path = ''] = /npx raft-playground open "(.+)"\n/.exec(printed) ?? []
  const text = readFileSync(resolve(process.env['INIT_CWD'] ?? '.', path), 'utf8')
  expect(await openRunText(text)).toMatchObject({ type: 'opened', complaints: [] })
})

it('writes the history as a picture, with the contradiction marked', async () => {
  const { paths } = await keep('')
  expect(readFileSync(paths['history.svg'] ?? '', 'utf8')).toContain('data-contradicting="true"')
})
