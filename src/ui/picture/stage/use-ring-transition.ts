import { useEffect, useMemo, useState } from 'react'

import type { Ring } from '../layout/ring'
import type { Size } from '../../parts/use-size'
import { useMedia } from '../../parts/use-media'

const durationMs = 400

/** The ring on its way to `target`, so that the eye can follow servers that change places. A new size is taken at once. */
export function useRingTransition(target: Ring | null, size: Size | null): Ring | null {
  const isCalm = useMedia('(prefers-reduced-motion: reduce)')
  const [state, setState] = useState({ from: target, to: target, size, part: 1 })
  const shown = useMemo(() => between(state.from, state.to, state.part), [state])
  if (state.to !== target) {
    const isSmooth =
      !isCalm && size === state.size && shown?.places.length === target?.places.length
    setState({ from: shown, to: target, size, part: isSmooth ? 0 : 1 })
  }
  const movingTo = state.part < 1 ? state.to : null
  useEffect(() => {
    if (movingTo === null) return
    const start = performance.now()
    let frame = requestAnimationFrame(function advance() {
      const part = Math.min(1, (performance.now() - start) / durationMs)
      setState((old) => ({ ...old, part }))
      if (part < 1) frame = requestAnimationFrame(advance)
    })
    return () => cancelAnimationFrame(frame)
  }, [movingTo])
  return shown
}

function between(from: Ring | null, to: Ring | null, part: number): Ring | null {
  if (from === null || to === null || part === 1) return to
  const mix = (a: number, b: number) => a + (b - a) * part * (2 - part)
  const places = to.places.map((place, i) => {
    const { x, y } = from.places[i] ?? place
    return { x: mix(x, place.x), y: mix(y, place.y) }
  })
  return { disc: mix(from.disc, to.disc), places }
}
