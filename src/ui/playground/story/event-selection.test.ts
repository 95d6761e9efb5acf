import { expect, it } from 'vitest'

import type { Sentence } from '../../../core/world/recorded-step'
import type { Selection } from '../../../runtime/recording/shared-run'
import { isAbout, isSelected } from './event-rows'

const things = {
  S1: { type: 'server', server: 'S1' },
  S2: { type: 'server', server: 'S2' },
  C1: { type: 'client', client: 'C1' },
  C2: { type: 'client', client: 'C2' },
  'S1#1': { type: 'entry', server: 'S1', index: 1 },
  'S1#2': { type: 'entry', server: 'S1', index: 2 },
  'S2#1': { type: 'entry', server: 'S2', index: 1 },
  'S1–S2': { type: 'link', a: 'S1', b: 'S2' },
  'S2–S1': { type: 'link', a: 'S2', b: 'S1' },
  'S1–S3': { type: 'link', a: 'S1', b: 'S3' },
}
const sentences = Object.entries(things).map(([subject, about]) => ({ subject, about }) as Sentence)
const subjects = (isWanted: (sentence: Sentence) => boolean) =>
  sentences.filter(isWanted).map(({ subject }) => subject)

it.each([
  ['S1', ['S1'], ['S1']],
  ['C2', ['C2'], ['C2']],
  ['S1#1', ['S1#1'], ['S1#1', 'S2#1']],
  ['S2–S1', ['S1–S2', 'S2–S1'], ['S1–S2', 'S2–S1']],
] as const)(
  'selecting %s marks the rows about %j, and lists those about %j',
  (name, marked, listed) => {
    const selection = things[name] as Selection
    expect(subjects(({ about }) => isSelected(about, selection))).toEqual(marked)
    expect(subjects(isAbout(selection))).toEqual(listed)
  },
)
