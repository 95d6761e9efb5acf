import { useRef } from 'react'

import {
  acrossQuiet,
  lastMarkedEvent,
  nearestShownEvent,
} from '../../../playground/story/timeline/quiet'
import { shownBranch, shownVersion } from '../../../playground/store/debug-store'
import type { RecordedStep } from '../../../core/world/recorded-step'
import { useStores } from '../../parts/stores'
import { useLastLoaded } from '../../parts/use-async'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePolled } from '../../parts/use-polled'
import type { BranchPosition } from '../../picture/space-time/use-space-view'

/** Updates only a few times a second while the cluster runs, so that the diagram doesn't flicker. */
export function usePlace(): BranchPosition {
  const { clusterStore, debugStore } = useStores()
  const shown = useFrameStore(debugStore, (state) => {
    const { id, length, earliest, timeline } = shownBranch(state)
    const moment = state.moment?.event ?? null
    const news = Math.max(earliest + 1, nearestShownEvent(timeline, moment ?? timeline.last.event))
    return {
      branch: id,
      version: shownVersion(state),
      moment,
      news,
      latest: lastMarkedEvent(timeline),
      first: earliest + 1,
      length,
    }
  })
  const present = usePolled(() => clusterStore.getState().world?.count ?? 0, restMs)
  const { moment, length } = shown
  const last = moment === null ? present : length
  const across = (event: number, way: -1 | 1) =>
    acrossQuiet(shownBranch(debugStore.getState()).timeline, event, way)
  return { ...shown, last, across }
}

const restMs = 350

const noSteps: readonly RecordedStep[] = []

/**
 * Reads `span` events of a branch around `centre`, as far as they exist. Returns the old ones until the new
 * ones have been read.
 */
export function useSpaceWindow(
  { branch, version, first, last }: BranchPosition,
  centre: number,
  span: number,
): readonly RecordedStep[] {
  const { cluster } = useStores()
  const held = useRef({ version, steps: noSteps })
  // The range moves by a quarter at a time, so that small moves read nothing.
  const quarter = Math.floor(span / 4)
  const middle = Math.ceil(centre / quarter) * quarter
  const to = Math.min(last, middle + quarter)
  const from = Math.max(first, to - span + 1)
  const loaded = useLastLoaded([cluster, version, from, to], async (signal) => {
    const old = held.current.version === version ? held.current.steps : []
    const [begin, end] = [old[0]?.event ?? Infinity, old.at(-1)?.event ?? -1]
    const goesOn = begin <= from && end >= from && end <= to
    const kept = goesOn ? old.filter(({ event }) => event >= from) : []
    const wanted = goesOn ? end + 1 : from
    const read = wanted > to ? [] : await cluster.events(wanted, to, branch).catch(() => null)
    if (read !== null && !signal.aborted) held.current = { version, steps: [...kept, ...read] }
    return held.current.steps
  })
  return loaded?.value ?? noSteps
}
