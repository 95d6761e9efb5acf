import { useRef, useState, type PointerEvent } from 'react'

import type { Player } from './player'

/**
 * Goes to the step under the pointer as long as its button is down, and names the step under a mouse. `placeAt` gets the
 * pointer's position, from 0 at the left end of the slider to 1 at the right.
 */
export function useStepPointer(
  placeAt: (part: number) => number,
  player: Player,
  onHold?: (is: boolean) => void,
) {
  const [hover, setHover] = useState<number | null>(null)
  const held = useRef<number | null>(null)

  function placeOf({ clientX, currentTarget }: PointerEvent): number {
    const { left, width } = currentTarget.getBoundingClientRect()
    return placeAt((clientX - left) / width)
  }

  function goTo(place: number): void {
    if (place === held.current) return
    held.current = place
    player.goTo(place)
  }

  function letGo(): void {
    held.current = null
    onHold?.(false)
  }

  const props = {
    onPointerDown(pointer: PointerEvent) {
      if (pointer.button !== 0) return
      pointer.currentTarget.setPointerCapture(pointer.pointerId)
      onHold?.(true)
      goTo(placeOf(pointer))
    },
    onPointerMove(pointer: PointerEvent) {
      if (pointer.pointerType === 'mouse') setHover(placeOf(pointer))
      if (held.current !== null) goTo(placeOf(pointer))
    },
    onPointerUp: letGo,
    onPointerCancel: letGo,
    onPointerLeave: () => setHover(null),
  }
  return { props, hover }
}
