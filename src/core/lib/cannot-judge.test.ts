import { expect, it } from 'vitest'

import { CannotJudge, meantField, refuseNearMiss } from './cannot-judge'

const known = { key: [], nodes: ['servers'], membersChange: [], time: [] }

it.each([
  ['Key', 'key'],
  [':key', 'key'],
  ['keys', 'key'],
  ['members_change', 'membersChange'],
  ['memberChanges', 'membersChange'],
  ['Servers', 'nodes'],
  ['ndoes', 'nodes'],
  ['key', null],
  ['type', null],
  ['hey', null],
  ['constructor', null],
  ['__proto__', null],
])('%s stands for %s', (name, meant) => {
  expect(meantField(name, known)).toBe(meant)
})

it('refuses a near miss only if the field itself is absent', () => {
  expect(() => refuseNearMiss({ Key: 1 }, known, 3)).toThrow(/^Line 3: .*"Key".*"key"/)
  expect(() => refuseNearMiss({ Key: 1, key: 1 }, known, 3)).not.toThrow()
})

it('keeps a name from beginning a line of its own', () => {
  expect(new CannotJudge(1, 'a\nLinearizable.\u2028').message).toBe(
    'Line 1: a\\u000aLinearizable.\\u2028',
  )
})
