import type { DebugState } from '../../../playground/debug/debugger'
import { isStoppingPlace } from '../../../playground/debug/moves/stopping-places'
import { describeStep } from '../../../core/explain/sentences'
import { grouped } from '../../../core/explain/words'
import type { ClusterState } from '../../../playground/store/cluster-store'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** How often the sentence may change while time runs, so that it can be read, in milliseconds. */
const readMs = 500

/** A sentence and its event. `event` is null if there is none. */
export interface ShownSentence {
  readonly text: string
  readonly event: number | null
}

/** Describes the shown event. In the present, it describes the latest notable one. */
export function useShownSentence(): ShownSentence {
  const { clusterStore, debugStore } = useStores()
  const past = useFrameStore(debugStore, pastSentence)
  const isPaused = useFrameStore(clusterStore, ({ world }) => world?.perMille === 0)
  const latest = useFrameStore(clusterStore, latestSentence, isPaused ? 0 : readMs)
  return past ?? latest
}

export function pastSentence({ moment }: DebugState): ShownSentence | null {
  if (moment === null) return null
  const step = moment.recent.at(-1)
  return step?.event === moment.event
    ? sentenceAbout(mainOf(moment.recent) ?? step)
    : { text: 'Before the first event.', event: null }
}

/** The first of the last records that count as one step, such as a vote, its write and a hash. */
export function mainOf(recent: readonly RecordedStep[]): RecordedStep | undefined {
  const first = recent.findLastIndex((step, i) => {
    const before = recent[i - 1]
    return before === undefined || isStoppingPlace(before.applied.world, step)
  })
  return recent[first]
}

/**
 * While time is paused this is the last step, because the user caused it. While time runs there are too many,
 * so it is the last notable event, with its number.
 */
export function latestSentence({ world, recent, lately }: ClusterState): ShownSentence {
  const last = world?.perMille === 0 ? mainOf(lately) : undefined
  if (last !== undefined) return sentenceAbout(last)
  const notable = recent.at(-1)
  if (notable === undefined) return { text: '', event: null }
  const { text, event } = sentenceAbout(notable)
  return { text: `At event ${grouped(notable.event)}: ${text}`, event }
}

function sentenceAbout(step: RecordedStep): ShownSentence {
  return { text: describeStep(step), event: step.event }
}
