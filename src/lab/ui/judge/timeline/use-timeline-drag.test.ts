import { describe, expect, it } from 'vitest'

import type { TimelineMark } from '../../../../playground/story/timeline/mark'
import { newTimeline, withViolation } from '../../../../playground/story/timeline/timeline'
import type { Timeline } from '../../../../playground/story/timeline/timeline-data'
import { append } from '../../../../core/lib/persistent-list'
import { newWorld } from '../../../../core/world/new-world'
import { plainHeader } from '../../../../core/world/testing/header'
import { markNear } from './use-timeline-drag'

const empty = newTimeline(newWorld(plainHeader))

function marked(...events: readonly number[]): Timeline {
  const marks = events.map((event): TimelineMark => ({ type: 'truncation', event, server: 'S1' }))
  return { ...empty, marks: append(empty.marks, marks) }
}

describe('what the pointer means', () => {
  const view = { from: 0, to: 1000, folds: [] }
  const timeline = withViolation(marked(100, 106, 300), 304, 'Log Matching')

  it.each([
    { x: 50, event: 100, why: 'what is there' },
    { x: 52, event: 106, why: 'the nearer of two' },
    { x: 47, event: 100, why: 'what is nearly there' },
    { x: 60, event: null, why: 'nothing, where nothing is near' },
    { x: 149, event: 304, why: 'a violation before all others' },
  ])('$why', ({ x, event }) => {
    expect(markNear(timeline, view, 500, x)?.event ?? null).toBe(event)
  })

  it('none of very many', () => {
    const many = marked(...Array.from({ length: 100 }, (_, i) => 100 + i))
    expect(markNear(many, { from: 0, to: 100_000, folds: [] }, 500, 0.7)).toBeNull()
    expect(markNear(many, { from: 100, to: 200, folds: [] }, 500, 50)?.event).toBe(110)
  })
})
