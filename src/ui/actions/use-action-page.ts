import { useMemo } from 'react'

import type { DebugState } from '../../playground/debug/debugger'
import { useDialogs } from '../parts/Dialog'
import { useStores } from '../parts/stores'
import { useRequest } from '../parts/use-request'
import { useMove } from './playback/use-move'
import { usePlayback } from './playback/use-playback'
import { isPast, shownOf } from './playback/use-shown'
import type { ActionPage, ActionState } from './actions'

/** The parts of the page that actions need, from React's contexts. */
export function useActionPage(): ActionPage {
  const stores = useStores()
  const { send: ask, run: attempt } = useRequest('notice')
  const move = useMove()
  const open = useDialogs()
  const { send: playback } = usePlayback()
  return useMemo(
    () => ({ ...stores, ask, attempt, move, open, playback }),
    [stores, ask, attempt, move, open, playback],
  )
}

/** The part of `ActionState` that the debugger knows. */
export function debugPart(
  state: DebugState,
): Omit<ActionState, 'world' | 'selection' | 'isPresenting'> {
  return {
    isPast: isPast(state),
    isAway: shownOf(state).isAway,
    isBusy: state.work !== null,
    branches: state.branches.length,
  }
}
