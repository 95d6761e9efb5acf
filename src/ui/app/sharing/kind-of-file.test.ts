import { expect, it } from 'vitest'

import { sniffLength } from '../../../input-kind'
import { kindOfFile } from './kind-of-file'

const event = '{"ev":"start","node":"n1"}'
const call = '{:process 0, :type :invoke, :f :read}'

it.each([
  ['a trace', 'a.raft', event, { kind: 'trace' }],
  ['a history', 'a.raft', call, { kind: 'history' }],
  ['a scenario', 'a.edn', 'cluster S1', { kind: 'scenario' }],
  ['a run', 'a.raft', '{"kind":"raft-playground-run"}', { kind: 'run' }],
  ['a link to a run', 'a.txt', 'https://example.org/#/run?v=1', { kind: 'run', link: '#/run?v=1' }],
  [
    'a link to a scenario',
    'a.txt',
    '#/scenario?text=a',
    { kind: 'scenario', link: '#/scenario?text=a' },
  ],
  [
    'a trace after much other output',
    'a.log',
    `${'w'.repeat(sniffLength)}\n${event}`,
    { kind: 'trace' },
  ],
])('knows %s by its content, though the file is called %s', async (_, name, text, kind) => {
  expect(await kindOfFile(new File([text], name))).toEqual(kind)
})

it.each([
  ['a.RAFT', 'scenario'],
  ['a.raft.txt', 'scenario'],
  ['a.raftrun.json', 'run'],
  ['a.edn', 'history'],
  ['a.txt', 'run'],
])('takes unknown words in %s for a %s', async (name, kind) => {
  expect(await kindOfFile(new File(['some words'], name))).toEqual({ kind })
})

it('refuses an empty file', async () => {
  await expect(kindOfFile(new File([], 'a.edn'))).rejects.toThrow('This file is empty.')
})

// Among characters of two bytes, one of the two line ends puts the sniffed end inside a character.
it.each(['\n', '\r\n'])(
  'finds a trace after much other output, with %j at its end',
  async (end) => {
    const text = `${'ä'.repeat(sniffLength)}\n{"ev":"boot","node":"S1"}${end}`
    expect(await kindOfFile(new File([text], 'test.log'))).toEqual({ kind: 'trace' })
  },
)
