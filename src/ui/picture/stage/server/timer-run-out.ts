export const runOutMs = 700

/**
 * Empties the arc of a server's election timer, and resolves when it is empty. Await it before a timer is fired by
 * hand: time is paused then, so the arc would be full before and after.
 */
export async function runOutTimer(server: string, wait: Wait = sleep): Promise<void> {
  const arcs = document.querySelectorAll(`[data-timer="${CSS.escape(server)}"]`)
  if (arcs.length === 0) return
  const easing = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'steps(3)' : 'linear'
  const stroke = 'var(--warn)'
  const animations = Array.from(arcs, (arc) => {
    const full = {
      stroke,
      opacity: 1,
      strokeDasharray: arc.getAttribute('stroke-dasharray'),
      easing,
    }
    const empty = { stroke, opacity: 1, strokeDasharray: '0 1' }
    // It stays empty while the server takes its step.
    return arc.animate([full, { ...empty, offset: 0.8 }, empty], runOutMs / 0.8)
  })
  await wait(runOutMs, animations)
}

/** Lets time pass. A caller that can pause also holds the animations. */
type Wait = (ms: number, animations: readonly Animation[]) => Promise<void>

// An animation's own promise may wait for as long as the tab is hidden.
const sleep: Wait = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
