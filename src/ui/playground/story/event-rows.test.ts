import { describe, expect, it } from 'vitest'

import type { RecordedStep } from '../../../runtime/cluster/cluster'
import type { Operation } from '../../../core/kv/operation'
import { logIndex, micros, serverId } from '../../../core/raft/index'
import { clientId } from '../../../core/server/messages'
import type { Applied } from '../../../core/world/apply'
import type { Sentence } from '../../../core/world/recorded-step'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { replay } from '../../../core/world/replay'
import { openWhole, storedLink } from '../../../playground/testing/stored-runs'
import { eventRows, isAbout } from './event-rows'

const put: Operation = { type: 'put', key: 'x', value: '7' }
const C1 = clientId('C1.k3f9')
const S1 = serverId('S1')
const at = micros(0)
const ok = { type: 'ok', value: null } as const

const nothing: Applied = {
  world: sampleWorld(),
  decisions: [],
  sent: [],
  lost: [],
  taken: [],
  settled: [],
  divergence: null,
}

const applied: RecordedStep = {
  event: 11,
  record: { type: 'step', server: S1, incarnation: 1, n: 5, at, now: at, inputs: [] },
  applied: {
    ...nothing,
    decisions: [
      { type: 'committed', fromIndex: logIndex(12), toIndex: logIndex(12), stored: 3, voters: 5 },
      {
        type: 'applied',
        index: logIndex(12),
        client: C1,
        serial: 4,
        kind: 'write',
        isRetry: false,
        reply: ok,
      },
    ],
  },
}
const settled: RecordedStep = {
  event: 14,
  record: { type: 'clientStep', client: C1, n: 6, at, inputs: [] },
  applied: {
    ...nothing,
    settled: [
      {
        type: 'settled',
        serial: 4,
        operation: put,
        result: { type: 'done', reply: ok, mode: 'log' },
        submittedAt: at,
      },
    ],
  },
}

describe('rows of the feed', () => {
  it('stand newest first, later lines of a step before earlier ones', () => {
    const rows = eventRows([applied, settled], () => true, 10)
    expect(rows.map(({ event, sentence }) => [event, sentence.about?.type])).toEqual([
      [14, 'client'],
      [11, 'entry'],
      [11, 'entry'],
    ])
  })

  it('tell the commits of one leader as one, with their number', () => {
    const again = { ...applied, event: 12 }
    const rows = eventRows([applied, again], (line) => line.kind === 'commit', 10)
    expect(rows.map(({ event, more }) => [event, more])).toEqual([[12, 1]])
  })

  it('merge commits that follow each other, also below a newer row', () => {
    const isWanted = ({ kind, about }: Sentence) => kind === 'commit' || about?.type === 'client'
    const rows = eventRows([applied, { ...applied, event: 12 }, settled], isWanted, 10)
    expect(rows.map(({ event, more }) => [event, more])).toEqual([
      [14, 0],
      [12, 1],
    ])
  })

  it('are as many as asked for', () => {
    expect(eventRows([applied, settled], () => true, 1)).toHaveLength(1)
  })

  it('are those of what is selected', () => {
    const rows = eventRows([applied, settled], isAbout({ type: 'server', server: S1 }), 10)
    expect(rows.map(({ event }) => event)).toEqual([11, 11])
  })
})

it.each([
  ['lossy', 'is lost: the link drops messages at random'],
  ['cut-while-down', 'goes to a crashed server'],
])('the run %s lists a message that %s, also on its link', async (name, text) => {
  const steps = [...replay(await openWhole(storedLink(name)))]
  const row = eventRows(steps, () => true, Infinity).find(({ sentence }) => sentence.text === text)
  const link = row?.sentence.about
  if (link?.type !== 'link') expect.fail('there is such a row')
  expect(eventRows(steps, isAbout(link), Infinity).map(({ key }) => key)).toContain(row?.key)
})
