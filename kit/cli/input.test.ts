import { mkdirSync } from 'node:fs'
import { join } from 'node:path'

import { expect, it } from 'vitest'

import { cli, tempFolder } from './testing/cli'

const { folder, file } = tempFolder()
const rows = ['0 :invoke :read nil', '0 :ok :read nil']
const ownRow = {
  client: 'c1',
  operation: { type: 'get', key: 'x' },
  invokedAt: 1,
  response: { at: 2, seen: { type: 'outcome', outcome: { type: 'ok', value: null } } },
}

it.each([
  ['jepsen', 'history.edn', rows.map((row) => `[${row}]`)],
  ['interrupted', 'jepsen.log', rows.map((row) => `INFO jepsen.util - ${row}`)],
  ['001', 'history.json', [JSON.stringify([ownRow])]],
])('in the folder %s, check and svg read %s', async (run, name, lines) => {
  const path = join(folder, run)
  mkdirSync(path)
  file(join(run, 'history.txt'), '')
  const history = file(join(run, name), lines.join('\n'))
  expect(await cli('check', path)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining(history),
  })
  expect((await cli('svg', path)).stdout.trim()).toMatch(/<\/svg>$/)
  expect(await cli('check', folder)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('Name one of them'),
  })
})
