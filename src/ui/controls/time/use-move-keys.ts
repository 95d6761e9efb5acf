import type { KeyboardEvent } from 'react'

import type { Move } from '../../../playground/debug/debugger'
import { useMove } from '../../actions/playback/use-move'

/** For each key, its move without and with Shift. They are those of the page, so a click on a slider changes none. */
const moves: Readonly<Record<string, readonly [Move, Move]>> = {
  ArrowRight: ['nextStep', 'next'],
  ArrowUp: ['nextStep', 'next'],
  ArrowLeft: ['previousStep', 'previous'],
  ArrowDown: ['previousStep', 'previous'],
  PageDown: ['nextStep', 'nextStep'],
  PageUp: ['previousStep', 'previousStep'],
  Home: ['start', 'start'],
  End: ['end', 'end'],
}

/** The key handler of a slider over the run. */
export function useMoveKeys(): (key: KeyboardEvent) => void {
  const move = useMove()
  return (key) => {
    const to = moves[key.key]?.[key.shiftKey ? 1 : 0]
    if (to === undefined || key.ctrlKey || key.metaKey || key.altKey) return
    key.preventDefault()
    move(to)
  }
}
