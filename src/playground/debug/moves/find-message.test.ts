import { expect, it } from 'vitest'

import { messageId } from '../../../core/server/messages'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { client, s1 } from '../../../core/world/testing/sample-log'
import { findArrival, findLatestArrival, findSend } from './find-message'

const id = messageId(s1, 2, 7, 0, 0)
const other = messageId(s1, 2, 7, 1, 0)

/** A run in which each event has this record and takes this message. It notes which events are read. */
function runOf(recordAt: (event: number) => object, arrival = 0) {
  const reads: string[] = []
  function events(first: number, last: number): Promise<RecordedStep[]> {
    reads.push(`${first} to ${last}`)
    const steps = Array.from({ length: last - first + 1 }, (_, i) => {
      const event = first + i
      const applied: object = { taken: [{ id: event === arrival ? id : other }] }
      return { event, record: recordAt(event), applied } as RecordedStep
    })
    return Promise.resolve(steps)
  }
  return { events, reads }
}

const hash = () => ({ type: 'hash' })
const send = { type: 'step', server: s1, incarnation: 2, n: 7 }
const ask = { type: 'clientStep', client, n: 7 }
const request = messageId(client, 1, 7, 0, 0)

it.each([
  [send, id, true],
  [{ ...send, server: 'S2' }, id, false],
  [{ ...send, incarnation: 1 }, id, false],
  [{ ...send, n: 8 }, id, false],
  [ask, request, true],
  [{ ...ask, n: 8 }, request, false],
  [ask, id, false],
  [{ type: 'duplicate', copy: id }, id, true],
  [{ type: 'duplicate', copy: other }, id, false],
  [hash(), id, false],
])('the record %j sent %s: %s', async (record, message, isSend) => {
  const run = runOf(() => record)
  expect((await findSend(run, message, 1)) !== null).toBe(isSend)
})

it('reads each event once when it searches forwards', async () => {
  const run = runOf(hash, 510)
  expect((await findArrival(run, id, 10, 510))?.event).toBe(510)
  expect(run.reads).toEqual(['10 to 259', '260 to 509', '510 to 510'])
})

it('reads each event once when it searches backwards', async () => {
  const run = runOf(hash, 1)
  expect((await findLatestArrival(run, id, 501))?.event).toBe(1)
  expect(run.reads).toEqual(['252 to 501', '2 to 251', '1 to 1'])
})

it('gives up at the first event, or after 24 reads', async () => {
  const [short, forwards, backwards] = [runOf(hash), runOf(hash), runOf(hash)]
  expect(await findLatestArrival(short, id, 250)).toBeNull()
  expect(await findArrival(forwards, id, 1, 9000)).toBeNull()
  expect(await findLatestArrival(backwards, id, 9000)).toBeNull()
  expect([short, forwards, backwards].map(({ reads }) => reads.length)).toEqual([1, 24, 24])
})
