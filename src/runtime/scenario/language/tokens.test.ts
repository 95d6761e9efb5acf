import { expect, it } from 'vitest'

import { tokensOf } from './tokens'

it.each([
  ['deliver RV|AE S1>S2,S3 nth=2', 'keyword message message server server server key number'],
  ['node S1 role=leader log=1,2:x~3', 'keyword server key key number number key number'],
  ['expect S1.next.S2=4 S1.term>=2', 'keyword server key server number server key number'],
  ['expect S1.voters=S1S2 leader!=S1', 'keyword server key server server key server'],
  ['put c1.a x=4 @S2 # S1 again', 'keyword key number server comment'],
  ['fly S1', 'server'],
  ['# all', 'comment'],
  ['', ''],
])('the colours of %j: %s', (line, expected) => {
  const tokens = tokensOf(line)
  expect(tokens.map(({ kind }) => kind).join(' ')).toBe(expected)
  expect(tokens.every(({ from, to }, i) => from < to && from >= (tokens[i - 1]?.to ?? 0))).toBe(
    true,
  )
})
