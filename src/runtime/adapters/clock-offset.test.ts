import { afterEach, beforeEach, expect, it, vi } from 'vitest'

import { micros } from '../../core/raft/index'
import { createClockOffset } from './clock-offset'
import { realNow } from './clock-world'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** `delays` are the milliseconds of each way, there and back in turn. Later ones take 1 ms. */
function connect(aheadMs: number, delays: number[]) {
  const thread = { aheadMs }
  const { measure, translate } = createClockOffset(async () => {
    vi.advanceTimersByTime(delays.shift() ?? 1)
    const reading = realNow() + thread.aheadMs
    vi.advanceTimersByTime(delays.shift() ?? 1)
    return reading
  })
  const errorMs = () =>
    Math.abs(translate({ realMs: 0, worldMicros: micros(0), perMille: 1 }).realMs - thread.aheadMs)
  return { thread, measure, errorMs }
}

it('leaves equal clocks alone, however slow and uneven the answers are', async () => {
  const { measure, errorMs } = connect(0, [900, 1, 1, 400, 70, 5, 3, 90])
  expect(await measure()).toBe(false)
  expect(errorMs()).toBe(0)
})

it.each([600_000, -600_000, 100, -100])(
  'finds an offset of %i ms after a slow start',
  async (ms) => {
    const { measure, errorMs } = connect(ms, [900, 300])
    expect(await measure()).toBe(true)
    expect(errorMs()).toBeLessThanOrEqual(1)
    expect(await measure()).toBe(false)
  },
)

it('follows a clock that jumps later', async () => {
  const { thread, measure, errorMs } = connect(5000, [])
  await measure()
  thread.aheadMs = -70
  expect(await measure()).toBe(true)
  expect(errorMs()).toBeLessThanOrEqual(1)
})
