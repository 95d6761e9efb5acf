import { grouped } from '../../../core/explain/words'
import type { Tally } from '../../../runtime/sim/fate/futures'
import type { Sample } from './fate-sampler'

export function futuresIn(tally: Tally | null): number {
  return tally === null ? 0 : tally.survived + tally.lost + tally.undecided
}

/** Continues a sentence that begins with the entry. */
export function tallyWords(tally: Tally | null): string {
  if (tally === null) return 'can’t be followed into a snapshot'
  const undecided = tally.undecided > 0 ? ` (${tally.lost} lost, ${tally.undecided} undecided)` : ''
  return `survives in ${tally.survived} of ${futuresIn(tally)} futures${undecided}`
}

/** The latest sample up to an event. With `isExact`, only that of the event itself. */
export function sampleFor(
  samples: readonly Sample[],
  event: number,
  isExact: boolean,
): Sample | undefined {
  return samples.findLast((each) => (isExact ? each.event === event : each.event <= event))
}

const pending = 'is being followed into random futures…'

/** The answer at an event. It names the event of its sample if that is an earlier one. */
export function answerWords(
  samples: readonly Sample[] | null,
  event: number,
  isExact = false,
): string {
  if (samples === null) return pending
  if (samples.length === 0) return 'is not in this recording'
  const sample = sampleFor(samples, event, isExact)
  if (sample === undefined) return isExact ? pending : 'does not exist yet'
  const when = sample.event === event ? '' : ` from event ${grouped(sample.event)}`
  return tallyWords(sample.tally) + when
}

export function caveatWords(samples: readonly Sample[]): string {
  const total = samples.reduce((sum, { tally }) => sum + futuresIn(tally), 0)
  const ran = total === 0 ? '' : `${grouped(total)} futures ran. `
  return `${ran}The share depends on the faults drawn: a sample, not a proof.`
}
