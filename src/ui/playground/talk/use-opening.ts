// Scripts rely on finding a demo after its first substep, but a talk opens on the state before. So the run opens where
// scripts expect it, and the page shows a still of the question. A person's first input takes the run to the question.
import { useLayoutEffect, useState } from 'react'

import type { Debugger, DebugState } from '../../../playground/debug/debugger'
import type { Frame } from '../../../playground/demos/record-demo'
import { savedInEntry } from '../../../playground/store/address'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import type { SharedRun } from '../../../runtime/recording/shared-run'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { openStores, useStores, type Stores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { stillOf } from '../../picture/slide/still'

interface Opening {
  readonly still: Stores
  /** The event at which the run is opened, and that of the question. */
  readonly event: number
  readonly questionEvent: number
}

const openings = new WeakMap<Debugger, Opening>()

/** Prepares the still for a page that is about to open this run. */
export async function prepareOpening(
  { cluster, viewStore }: Stores,
  run: SharedRun,
  question: Frame,
): Promise<void> {
  const questionEvent = question.world.count
  const aside = openStores(openSimulatedCluster(emptyHeader), {})
  await aside.cluster.open(run)
  await aside.cluster.goTo(questionEvent)
  // The still shares the page's view store, so that a click in it selects a server or an entry.
  const still = { ...stillOf(aside, null), viewStore }
  openings.set(cluster, { still, event: run.moment, questionEvent })
  await aside.cluster.close()
}

/** The still of the question, or null once the run has moved or the talk has been turned. */
export function useOpening(link: string): Stores | null {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const [opening, setOpening] = useState(() => openings.get(cluster))

  useLayoutEffect(() => {
    if (opening === undefined) return undefined
    const { event, questionEvent } = opening
    const inputs = new AbortController()
    function onInput(): void {
      inputs.abort()
      run(() => cluster.goTo(questionEvent))
    }
    function end(): void {
      inputs.abort()
      openings.delete(cluster)
      setOpening(undefined)
    }
    function endIfMoved({ moment }: DebugState): void {
      if (moment?.event !== event) end()
    }
    // A screen reader may click without a pointer.
    for (const type of ['pointerdown', 'keydown', 'click'])
      addEventListener(type, onInput, { capture: true, signal: inputs.signal })
    const unwatch = cluster.watch(endIfMoved)
    endIfMoved(cluster.state())
    const { frame } = savedInEntry()
    if (frame?.link === link && frame.index > 0) end()
    return () => {
      inputs.abort()
      unwatch()
    }
  }, [opening, cluster, link, run])

  return opening?.still ?? null
}
