import { expect, it } from 'vitest'

import { encodeCommand } from '../../../../core/kv/command'
import {
  configurationOf,
  emptyLog,
  term,
  type Configuration,
  type Entry,
} from '../../../../core/raft/index'
import { client, extended, put, s1, s2, s3, s4 } from '../../../../core/world/testing/sample-log'
import { slotOf } from '../../../../core/world/testing/sample-slot'
import { followerRole, sampleWorld } from '../../../../core/world/testing/sample-world'
import type { PicturePart } from '../../../../runtime/scenario/language/picture-parts'
import { usualSpec } from '../../../parts/picture-context'
import type { LogContent } from '../log-layout'
import { logsView } from '../log-view'
import { isCommand, notesColumn, serialText, logContent, entryText } from './slide-texts'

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
  ['+S4 voter', [four]],
  ['+S4 learner', [learning]],
  ['S4 voter', [learning, four]],
  ['S4 leaves', [four, three]],
  ['S4 leaves', [learning, three]],
  ['S3 leaves', [learning, { ...learning, voters: [s1, s2] }]],
  ['members', [configurationOf([s1, s2, s4])]],
  ['members', [three]],
])('a cell calls the last configuration entry "%s"', (text, configurations) => {
  expect(entryText([], slotWith(configurations.map(change)), configurations.length)).toBe(text)
})

it('a server that joins learns what its first entry changed from the others', () => {
  const joining = slotWith([change(four)], [])
  expect(entryText([joining], joining, 1)).toBe('members')
  expect(entryText([slotWith([change(four)])], joining, 1)).toBe('+S4 voter')
})

it('names a no-op only if a leader has made it', () => {
  const noop: Entry = { type: 'noop', term: term(2) }
  const slot = slotWith([noop, { ...noop, isBare: true }])
  expect([1, 2].map((index) => entryText([], slot, index))).toEqual(['no-op', ''])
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
  [['roles', 'tally'], 'voters'],
])('with the parts %j, the notes are about %s', (parts, title) => {
  expect(notesColumn(sampleWorld(), new Set(parts)).title).toBe(title)
})

it.each<[PicturePart[], Partial<LogContent>]>([
  [[], { valuesLength: 0, notesLength: 0, termLength: 0, hasSerials: false }],
  [['values', 'terms', 'copies'], { valuesLength: 11, termLength: 1 }],
  [['sessions'], { notesLength: 12, hasSerials: true }],
])('with the parts %j, the logs keep room for what they show', (parts, content) => {
  const world = sampleWorld()
  const spec = { ...usualSpec, parts: new Set(parts) }
  const view = logsView(world, { isLocal: true })
  expect(logContent(world, view, spec, 'name', 11)).toMatchObject(content)
})

it.each([
  ['run', true],
  ['framedSandbox', false],
  ['writtenLesson', false],
  ['recordedLesson', false],
] as const)('in a %s, the values may give way to the commands: %s', (kind, mayGiveWay) => {
  const world = sampleWorld()
  const view = logsView(world, { isLocal: true })
  const { leastValuesLength } = logContent(world, view, { ...usualSpec, kind }, 'name', 40)
  expect(leastValuesLength !== 40).toBe(mayGiveWay)
})

it('a write to an absent key reads as a put, unless the key may be there', () => {
  const operation = { type: 'cas', key: 'x', expected: null, value: '1' } as const
  const command = encodeCommand({ type: 'operation', client, serial: 1, lowest: 0, operation })
  const create: Entry = { type: 'command', term: term(1), command }
  const slot = slotWith([create, create])
  expect([1, 2].map((index) => entryText([], slot, index))).toEqual(['x=1', 'x=1 if new'])
})
