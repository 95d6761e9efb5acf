import { expect, it } from 'vitest'

import { kindOfInput } from './input-kind'

const event = '{"ev":"send","id":1,"src":"a","dest":"b","body":{"term":1}}'

it.each([
  ['trace', event],
  ['trace', event.replaceAll('"', "'")],
  ['trace', `level=info msg=${JSON.stringify(event)}`],
  ['trace', JSON.stringify([JSON.parse(event)], null, 2)],
  ['trace', `=== RUN TestElection\n    raft_test.go:31: ${event}`],
  ['trace', `cluster is up\nINFO ${event}`],
  ['trace', `\x1b[32m{"level":"info","process":7}\n${event}`],
  ['trace', JSON.stringify({ Action: 'output', Output: `${event}\n` })],
  ['scenario', `# like ${event}\ncluster S1 S2 S3\nsay "0 :invoke :read nil"`],
  ['scenario', 'https://example.org/#/scenario?d=abc'],
  ['run', '<https://example.org/#/run?v=1&amp;d=abc>'],
  ['run', '{"format":1,"kind":"raft-playground-run"'],
  ['run', '<?xml version="1.0"?><svg>'],
  ['history', '[0 :invoke :read nil]'],
  ['history', JSON.stringify({ process: 0, type: 'invoke', f: 'write', value: event })],
  ['history', '{:index 0, :type :invoke, :process 0, :f :read, :valid? true}'],
  ['history', 'INFO [jepsen test runner] jepsen.core: Running test:'],
  ['history', '[]'],
  ['results', '{:stats {:valid? true},\n :op {:process 0, :type :invoke}}'],
  ['binary', 'JEPSEN\0\0\0\x01'],
  ['empty', ' \n'],
  ['unknown', '{"name":"raft"}'],
])('tells a %s: %j', (kind, text) => {
  expect(kindOfInput(text)).toBe(kind)
})
