export const runOutMs = 700

/**
 * Empties the arc and the bar of a server's election timer, and resolves when it is empty. Await it before a timer is fired by
 * hand: time is paused then, so the arc would be full before and after.
 */
export async function runOutTimer(server: string, wait: Wait = sleep): Promise<void> {
  const arcs = document.querySelectorAll(`[data-timer="${CSS.escape(server)}"]`)
  if (arcs.length === 0) return
  const easing = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'steps(3)' : 'linear'
  const animations = Array.from(arcs, (arc) => {
    const [full, empty] = framesOf(arc)
    // It stays empty while the server takes its step.
    return arc.animate([{ ...full, easing }, { ...empty, offset: 0.8 }, empty], runOutMs / 0.8)
  })
  await wait(runOutMs, animations)
}

/** An arc or a bar as it is, and empty. */
function framesOf(timer: Element): readonly [Keyframe, Keyframe] {
  const colour = 'var(--warn)'
  if (timer instanceof HTMLElement)
    return [
      { background: colour, width: timer.style.width },
      { background: colour, width: 0 },
    ]
  const look = { stroke: colour, opacity: 1 }
  return [
    { ...look, strokeDasharray: timer.getAttribute('stroke-dasharray') },
    { ...look, strokeDasharray: '0 1' },
  ]
}

/** Lets time pass. A caller that can pause also holds the animations. */
type Wait = (ms: number, animations: readonly Animation[]) => Promise<void>

// An animation's own promise may wait for as long as the tab is hidden.
const sleep: Wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
