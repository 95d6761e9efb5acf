import { expect, it } from 'vitest'

import type { RecordedStep } from '../../../core/world/recorded-step'
import { labelOf } from './space-time-words'

/** The label of a step that has only the fields that labels are made from. */
function textOf(record: object, applied: object = {}): string | undefined {
  return labelOf({ record, applied } as RecordedStep)?.text
}

it.each([
  ['starts', { type: 'boot', incarnation: 1 }],
  ['restarts', { type: 'boot', incarnation: 2 }],
  ['clock 1.5×', { type: 'clock', ratePerMille: 1500 }],
  ['paused', { type: 'speed', perMille: 0 }],
  ['manual writes', { type: 'setDisk', disk: 'hand' }],
  ['doubles', { type: 'duplicate' }],
  [undefined, { type: 'discard' }],
])('the label is %s for the record %j', (text, record) => {
  expect(textOf(record)).toBe(text)
})

const vote = { type: 'voteGranted', to: 'S2', isPreVote: false }

it.each([
  ['votes for S2', [{ type: 'compacted' }, vote]],
  ['would vote for S2', [{ ...vote, isPreVote: true }]],
  [
    'commits 4',
    [
      { ...vote, isPreVote: true },
      { type: 'committed', toIndex: 4 },
    ],
  ],
  ['steps down', [vote, { type: 'becameFollower', wasRole: 'leader' }]],
  [undefined, [{ type: 'becameFollower', wasRole: 'follower' }]],
])('the most important decision of a step gives the label %s', (text, decisions) => {
  expect(textOf({ type: 'step' }, { decisions })).toBe(text)
})

it.each([
  ['x=1', [{ type: 'submit', operation: { type: 'put', key: 'x', value: '1' } }], []],
  ['answered', [], [{ result: { type: 'done' } }]],
  ['gives up', [], [{ result: { type: 'unknown' } }]],
  [undefined, [], []],
])('a client’s step has the label %s', (text, inputs, settled) => {
  expect(textOf({ type: 'clientStep', inputs }, { settled })).toBe(text)
})

it.each([
  ['healed', []],
  ['links', ['S1>S2']],
  ['cut 5 ways', ['S1>S2', 'S2>S1', 'S1>S3', 'S3>S1', 'S1>S4', 'S4>S1']],
])('a change of links has the label %s', (text, cuts) => {
  const world = { linkHistory: [{ cuts: ['S1>S2'] }, { cuts }] }
  expect(textOf({ type: 'links', links: { cuts, version: 1 } }, { world })).toBe(text)
})
