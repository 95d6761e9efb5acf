import * as fc from 'fast-check'

import {
  serverId,
  term,
  type Configuration,
  type Entry,
  type ServerId,
} from '../../../core/raft/index'

/** Arbitrary terms, texts, configurations and entries, for property tests. */
export const anyTerm = fc.maxSafeNat().map(term)

/** Includes lone surrogates. */
export const anyText = fc.oneof(fc.string({ unit: 'binary' }), fc.string({ unit: 'grapheme' }))

/** The role of each server in the configuration. */
const parts = ['nobody', 'voter', 'leaving', 'staying', 'learner', 'staged', 'demoted'] as const

export const anyConfiguration: fc.Arbitrary<Configuration> = fc
  .record({
    playing: fc.array(fc.constantFrom(...parts), { maxLength: 9 }),
    isAutoLeaving: fc.boolean(),
  })
  .map(({ playing, isAutoLeaving }) => {
    const who = (...wanted: readonly (typeof parts)[number][]): readonly ServerId[] =>
      playing.flatMap((part, i) => (wanted.includes(part) ? [serverId(`S${i + 1}`)] : []))
    const outgoing = who('leaving', 'staying', 'demoted')
    const staging = who('staged')
    return {
      ...(staging.length > 0 && { staging }),
      voters: who('voter', 'staying'),
      outgoing,
      learners: who('learner', 'staged'),
      learnersNext: who('demoted'),
      autoLeave: isAutoLeaving && outgoing.length > 0,
    }
  })

export const anyEntry: fc.Arbitrary<Entry> = fc.oneof(
  fc.record({ type: fc.constant('noop' as const), term: anyTerm }),
  fc.record({ type: fc.constant('command' as const), term: anyTerm, command: anyText }),
  fc.record({
    type: fc.constant('configuration' as const),
    term: anyTerm,
    configuration: anyConfiguration,
  }),
)
