import { inPerMille } from '../../core/world/request'

/** Slow enough to watch the first election. */
export const firstPerMille = 50

/** The speed in an address, where 1 is real time and 0 starts with paused time, and what is wrong with it. */
export function speedFrom(text: string | null): {
  /** The speed to resume at while time is paused. */
  readonly perMille: number
  readonly isPaused: boolean
  readonly problem: string | null
} {
  const first = { perMille: firstPerMille, isPaused: text === '0', problem: null }
  if (text === null || text === '0') return first
  // Numbers above 1 are thousandths, as in the first release.
  const speed = Number(text) > 1 ? Number(text) / 1000 : Number(text)
  if (speed >= 0.01 && speed <= 1) return { ...first, perMille: inPerMille(speed) }
  const problem = `?speed= takes a number from 0.01 to 1, where 1 is real time, or 0 to start with paused time. The speed is ${firstPerMille / 1000} now.`
  return { ...first, problem }
}
