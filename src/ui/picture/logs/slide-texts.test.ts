import { expect, it } from 'vitest'

import { encodeCommand } from '../../../core/kv/command'
import {
  configurationOf,
  emptyLog,
  term,
  type Configuration,
  type Entry,
} from '../../../core/raft/index'
import { client, extended, put, s1, s2, s3, s4 } from '../../../core/world/testing/sample-log'
import { slotOf } from '../../../core/world/testing/sample-slot'
import { followerRole, sampleWorld } from '../../../core/world/testing/sample-world'
import type { PicturePart } from '../../../runtime/scenario/language/picture-parts'
import { usualSpec } from '../../parts/picture-context'
import type { LogContent } from './log-layout'
import { isCommand, notesColumn, serialText, slideContent, slideText } from './slide-texts'

const three = configurationOf([s1, s2, s3])
const four = configurationOf([s1, s2, s3, s4])
const learning: Configuration = { ...three, learners: [s4] }

function slotWith(entries: readonly Entry[], voters = three.voters) {
  return slotOf({
    id: s1,
    voters,
    log: extended(emptyLog, entries),
    role: followerRole(1, 2, null),
  })
}

function change(configuration: Configuration): Entry {
  return { type: 'configuration', term: term(1), configuration }
}

it.each([
  ['add S4', [four]],
  ['S4 learner', [learning]],
  ['S4 voter', [learning, four]],
  ['remove S4', [four, three]],
  ['remove S4', [learning, three]],
  ['remove S3', [learning, { ...learning, voters: [s1, s2] }]],
  ['members', [configurationOf([s1, s2, s4])]],
  ['members', [three]],
])('a slide calls the last configuration entry "%s"', (text, configurations) => {
  expect(slideText([], slotWith(configurations.map(change)), configurations.length, 0)).toBe(text)
})

it('a server that joins learns what its first entry changed from the others', () => {
  const joining = slotWith([change(four)], [])
  expect(slideText([joining], joining, 1, 0)).toBe('members')
  expect(slideText([slotWith([change(four)])], joining, 1, 0)).toBe('add S4')
})

it('names a no-op only after the bare terms', () => {
  const slot = slotWith([{ type: 'noop', term: term(2) }])
  expect([1, 2].map((bareTerm) => slideText([], slot, 1, bareTerm))).toEqual(['no-op', ''])
})

it.each<[string, boolean, Entry | undefined]>([
  ['C1 #2', true, { type: 'command', term: term(1), command: put('x', '1', 2) }],
  [
    'C1',
    false,
    {
      type: 'command',
      term: term(1),
      command: encodeCommand({ type: 'register', client, serial: 0, lowest: 0, limit: 8 }),
    },
  ],
  ['', false, { type: 'noop', term: term(1) }],
  ['', false, undefined],
])('an entry with the serial text "%s" is an operation: %s', (text, isOperation, entry) => {
  expect([serialText(entry), isCommand(entry)]).toEqual([text, isOperation])
})

it.each<[PicturePart[], string]>([
  [['sessions', 'roles'], 'sessions'],
  [['roles', 'tally'], 'votes'],
  [['roles', 'tally', 'ring'], 'voters'],
  [['tally'], 'voters'],
])('with the parts %j, the notes are about %s', (parts, title) => {
  expect(notesColumn(sampleWorld(), new Set(parts)).title).toBe(title)
})

it.each<[PicturePart[], boolean, Partial<LogContent>]>([
  [[], true, { commandLength: 3, valuesLength: 0, votersLength: 0, hasSerials: false }],
  [['values', 'members'], false, { valuesLength: 4, votersLength: 9, hasCopies: false }],
  [['values', 'copies'], true, { valuesLength: 6, hasCopies: true }],
  [['sessions'], false, { votersLength: 13, hasSerials: true }],
])('with the parts %j, the logs keep room for what they show', (parts, hasWrites, content) => {
  const usual = { valuesLength: 4, votersLength: 9 } as LogContent
  const spec = { ...usualSpec, parts: new Set(parts), hasWrites }
  expect(slideContent(usual, sampleWorld(), spec)).toMatchObject(content)
})
