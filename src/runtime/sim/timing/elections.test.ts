import { describe, expect, it } from 'vitest'

import { sampleElections, type Election } from './elections'

function sample(timeoutMin: number, timeoutMax: number, delay: number, count: number): Election[] {
  const all: Election[] = []
  while (all.length < count)
    all.push(...sampleElections({ timeoutMin, timeoutMax, delay }, all.length + 1))
  return all
}

const medianOf = (elections: readonly Election[]) =>
  elections.map(({ ms }) => ms ?? Infinity).toSorted((a, b) => a - b)[elections.length >> 1] ?? NaN

describe('elections after a crash of the leader', () => {
  it('take the earliest of four timeouts and three trips, if the timeouts are far apart', () => {
    const earliestOfFour = 1000 + 1000 * (1 - 0.5 ** (1 / 4))
    expect(Math.abs(medianOf(sample(1000, 2000, 10, 1000)) - earliestOfFour - 30)).toBeLessThan(15)
  })

  it('find no leader without randomness', () => {
    expect(new Set(sample(150, 150, 15, 10).map(({ ms }) => ms))).toEqual(new Set([null]))
  })

  it('find no leader if a round trip is longer than any timeout', () => {
    expect(new Set(sample(150, 300, 400, 10).map(({ ms }) => ms))).toEqual(new Set([null]))
  })

  it('need more terms with less randomness', () => {
    const repeated = (timeoutMax: number) =>
      sample(150, timeoutMax, 15, 200).filter(({ terms }) => terms > 1).length
    expect(repeated(175)).toBeGreaterThan(4 * repeated(300))
  })

  it('depend on their seed alone', () => {
    const timing = { timeoutMin: 150, timeoutMax: 300, delay: 15 }
    expect(sampleElections(timing, 8)[0]).toEqual(sampleElections(timing, 1)[7])
  })
})
