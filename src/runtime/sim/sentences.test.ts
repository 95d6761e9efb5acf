import { describe, expect, it } from 'vitest'

import { describeStep } from '../../core/explain/sentences'
import type { Rules } from '../../core/raft/index'
import { toldRun } from './testing/told-run'

/** Whether a text consists of complete sentences, without a gap where a value should be. */
function isClean(text: string): boolean {
  const isWhole = /^\S.*[.!?]$/s.test(text) && text.includes(' ')
  const hasHole = /undefined|NaN|\[object|\bnull\b|\bInfinity\b|  | [.,:;]|\(\)|\.\.$/.test(text)
  return isWhole && !hasHole
}

function unclean(seed: number, change: Partial<Rules> = {}): readonly string[] {
  const found: string[] = []
  for (const step of toldRun(seed, change)) {
    const text = describeStep(step)
    if (!isClean(text))
      found.push(`event ${step.applied.world.count}, ${step.record.type}: “${text}”`)
  }
  return found
}

describe('a sentence', () => {
  it.each([1, 2, 3, 5, 8, 13, 17, 21, 34])('is told by each event of story %i', (seed) => {
    expect(unclean(seed).slice(0, 5)).toEqual([])
  })

  it('never says that nothing happens when something is sent', () => {
    const found: string[] = []
    for (const seed of [1, 2, 3, 5, 8, 13, 17, 21, 34]) {
      for (const step of toldRun(seed)) {
        const { sent, lost, world } = step.applied
        const isIdle = /and nothing changes|nothing to do|is not moved|is due|to ask yet/
        if (sent.length + lost.length === 0 || !isIdle.test(describeStep(step))) continue
        const messages = [...sent, ...lost].map(({ message }) => message.type)
        found.push(
          `seed ${seed}, event ${world.count}: “${describeStep(step)}” ${messages.join(', ')}`,
        )
      }
    }
    expect(found.slice(0, 5)).toEqual([])
  })

  it('is told by each event while rules are switched off', () => {
    expect(unclean(83, { answerOlderTerms: false }).slice(0, 5)).toEqual([])
    expect(unclean(1, { matchOnlyGrows: false }).slice(0, 5)).toEqual([])
  })

  it('names the term that was asked for beside the one that refuses it', () => {
    const refusals = new Set<string>()
    for (let seed = 1; seed <= 12; seed++) {
      for (const step of toldRun(seed)) {
        const [, asked, own] =
          /the request is for term (\d+), but its own term is (\d+)/.exec(describeStep(step)) ?? []
        if (asked !== undefined) refusals.add(`${Number(asked) < Number(own)}`)
      }
    }
    expect([...refusals]).toEqual(['true'])
  })
})
