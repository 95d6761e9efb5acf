import { shallow } from 'zustand/vanilla/shallow'

import { weakMemoize } from '../../../core/lib/memoize'
import type { RecordedStep } from '../../../runtime/cluster/cluster'
import { describeLosses } from '../../../core/explain/network-words'
import { sentencesOf } from '../../../core/explain/sentences'
import type { Selection } from '../../../playground/store/selection-store'
import type { About, Sentence } from '../../../core/world/recorded-step'

export interface EventRow {
  readonly key: string
  readonly event: number
  readonly sentence: Sentence
  /** The number of older sentences of the same kind that are merged into this one. */
  readonly more: number
}

/** The sentences that pass the filter, newest first. Consecutive equal ones are merged into one row. */
export function eventRows(
  recent: readonly RecordedStep[],
  isWanted: (sentence: Sentence) => boolean,
  most: number,
): readonly EventRow[] {
  const rows: EventRow[] = []
  for (let i = recent.length - 1; i >= 0 && rows.length < most; i--) {
    const step = recent[i]
    if (step === undefined) continue
    const sentences = sentencesIn(step)
    for (let k = sentences.length - 1; k >= 0; k--) {
      const sentence = sentences[k]
      if (sentence === undefined || !isWanted(sentence)) continue
      const newer = rows.at(-1)
      if (newer !== undefined && repeats(newer.sentence, sentence)) {
        rows[rows.length - 1] = { ...newer, more: newer.more + 1 }
        continue
      }
      rows.push({ key: `${step.event}.${k}`, event: step.event, sentence, more: 0 })
    }
  }
  return rows
}

/** Returns a filter for sentences about the selection. */
export function isAbout(selection: Selection): (sentence: Sentence) => boolean {
  switch (selection.type) {
    case 'server':
      return (sentence) => sentence.subject === selection.server
    case 'client':
      return ({ about }) => about?.type === 'client' && about.client === selection.client
    case 'link':
      return ({ about }) => about?.type === 'link' && isOn(about, selection)
    case 'entry':
      return ({ about }) => about?.type === 'entry' && about.index === selection.index
    case 'message':
    case 'event':
      return () => false
  }
}

export function isSelected(about: About | null, selection: Selection | null): boolean {
  if (about?.type === 'link' && selection?.type === 'link') return isOn(about, selection)
  return about !== null && shallow<Selection | null>(about, selection)
}

type Ends = Extract<Selection, { readonly type: 'link' }>

/** Whether both are the same link, in either direction. */
function isOn(one: Ends, other: Ends): boolean {
  return (one.a === other.a && one.b === other.b) || (one.a === other.b && one.b === other.a)
}

function repeats(newer: Sentence, sentence: Sentence): boolean {
  if (
    sentence.kind === 'other' ||
    newer.kind !== sentence.kind ||
    newer.subject !== sentence.subject
  )
    return false
  return sentence.kind === 'commit' || newer.text === sentence.text
}

const sentencesIn = weakMemoize((step: RecordedStep): readonly Sentence[] => [
  ...sentencesOf(step),
  ...describeLosses(step.applied),
])
