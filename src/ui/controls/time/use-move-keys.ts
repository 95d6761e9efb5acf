import type { KeyboardEvent } from 'react'

import type { Move } from '../../../playground/debug/debugger'
import { codeOf, type ActionKey } from '../../actions/action'
import { useMove } from '../../actions/playback/use-move'
import { timeActions } from '../../actions/time-actions'

/** A slider has the keys of the page, so that a click on it changes none of them. */
const moves: readonly (readonly [ActionKey, Move])[] = [
  [timeActions.nextStep.key, 'nextStep'],
  [timeActions.previousStep.key, 'previousStep'],
  [timeActions.remoteNext.key, 'nextStep'],
  [timeActions.remotePrevious.key, 'previousStep'],
  [timeActions.next.key, 'next'],
  [timeActions.previous.key, 'previous'],
  [timeActions.start.key, 'start'],
  [timeActions.end.key, 'end'],
]

/** On a slider, up is the same as right, and down the same as left. */
const sideways: Readonly<Record<string, string>> = { ArrowUp: 'ArrowRight', ArrowDown: 'ArrowLeft' }

/** The key handler of a slider over the run. */
export function useMoveKeys(): (key: KeyboardEvent) => void {
  const move = useMove()
  return (key) => {
    const code = codeOf(sideways[key.key] ?? key.key, key.shiftKey)
    const [, to] = moves.find(([{ codes }]) => codes.includes(code)) ?? []
    if (to === undefined || key.ctrlKey || key.metaKey || key.altKey) return
    key.preventDefault()
    move(to)
  }
}
