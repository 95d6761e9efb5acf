import { spawnSync } from 'node:child_process'
import { join } from 'node:path'

import { build } from 'vite'
import { beforeAll, expect, it } from 'vitest'

import { scriptText } from '../../scripts/script-text.mjs'
import { tempFolder } from './testing/cli'

const { folder, file } = tempFolder()
const program = join(folder, 'package', 'cli.mjs')
const smallHeap = '--max-old-space-size=64'
/** A young generation of 192 MB, whatever the machine's memory. */
const largeYoungGeneration = '--max-semi-space-size=64'
const remedy = "needs more memory than Node's heap of 64 MB."
const rows = '0 :invoke :write 1\n0 :ok :write 1\n'

beforeAll(async () => {
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    plugins: [scriptText()],
    ssr: { noExternal: true },
    build: {
      ssr: 'kit/cli/main.ts',
      outDir: join(folder, 'package'),
      rolldownOptions: { output: { entryFileNames: 'cli.mjs', codeSplitting: false } },
    },
  })
})

function check(text: string, flags: readonly string[], nodeOptions = '') {
  const args = [...flags, program, 'check', file('history.txt', text)]
  const env = { ...process.env, NODE_OPTIONS: nodeOptions }
  const { status, stderr } = spawnSync(process.execPath, args, { env, encoding: 'utf8' })
  return { status, stderr }
}

it('refuses a history that fills a real heap, whatever the size of the young generation', () => {
  expect(check(rows.repeat(250_000), [largeYoungGeneration], smallHeap)).toEqual({
    status: 2,
    stderr: expect.stringContaining(`This history ${remedy}`),
  })
})

it('refuses a file whose text alone would fill the heap', () => {
  expect(check(rows.repeat(2_500_000), [smallHeap])).toEqual({
    status: 2,
    stderr: expect.stringContaining(`This file ${remedy}`),
  })
})

it('refuses a history with Windows line ends in time', () => {
  expect(check(rows.replaceAll('\n', '\r\n').repeat(500_000), [smallHeap])).toEqual({
    status: 2,
    stderr: expect.stringContaining(remedy),
  })
})

it('checks a history that fits into the same heap', () => {
  const read = '0 :invoke :read nil\n0 :ok :read nil\n'
  expect(check(read + rows.repeat(10_000), [smallHeap, largeYoungGeneration]).status).toBe(0)
})
