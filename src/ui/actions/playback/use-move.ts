import { useCallback } from 'react'
import { createStore } from 'zustand/vanilla'

import { weakMemoize } from '../../../core/lib/memoize'
import type { AnyMove, Debugger, Move } from '../../../playground/debug/debugger'
import { moveScenario } from '../../../playground/store/scenario-run-store'
import {
  conversationOf,
  type Grain,
  type ViewState,
} from '../../../playground/store/selection-store'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'

export function useMove(): (to: Move) => void {
  const { cluster, viewStore } = useStores()
  const { run } = useRequest('notice')
  return useCallback(
    (to) => run(() => moveThroughRun(cluster, to, viewStore.getState())),
    [cluster, viewStore, run],
  )
}

/** What Back and Next do in the finer grains. */
const finerMoves: Readonly<Record<Grain, Partial<Record<Move, AnyMove>>>> = {
  step: {},
  message: {},
  substep: { nextStep: 'nextSubstep', previousStep: 'previousSubstep' },
  event: { nextStep: 'next', previousStep: 'previous' },
}

export function inGrain(move: Move, grain: Grain): AnyMove {
  return finerMoves[grain][move] ?? move
}

/** The sentence of an action while it sends its requests one by one. A move between two of them would change its outcome. */
export const busyStoreOf = weakMemoize(() => createStore<string | null>(() => null))

/**
 * A move as a button or a key makes it. `nextStep` plays the events that lead to the step, unless motion is reduced.
 * At the end of the run, moving on executes the next line of a running scenario. The `view` chooses the size of a step.
 */
export async function moveThroughRun(
  cluster: Debugger,
  move: Move,
  view?: ViewState,
): Promise<void> {
  const grain = view?.grain ?? 'step'
  if (busyStoreOf(cluster).getState() !== null) return
  const to = inGrain(move, grain)
  const { moment, live, shown, pausedAt, work } = cluster.state()
  const isStep = to === 'nextStep' || to === 'nextSubstep'
  const isOn = isStep || to === 'next'
  if (isOn && moment === null && moveScenario('step', live)) return
  // Moves wait for each other, and running on may take long.
  if (work !== null && isOn) return
  if (work !== null) cluster.stopRunning()
  const isByMessage = view?.grain === 'message' && (move === 'nextStep' || move === 'previousStep')
  if (isByMessage) await cluster.moveByMessage(isOn ? 'next' : 'previous', conversationOf(view))
  else if (to === 'end' && shown === live && pausedAt !== null) await backToPresent(cluster)
  else if (isStep && !isMotionReduced()) await cluster.playNextStep(to, true)
  else await cluster.move(to, true)
}

function isMotionReduced(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches
}

/** Shows what the user takes for the present, which after a breakpoint is its hit. */
export function backToPresent(cluster: Debugger): Promise<void> {
  const { live, pausedAt } = cluster.state()
  return pausedAt === null ? cluster.backToPresent() : cluster.goTo(pausedAt, live)
}
