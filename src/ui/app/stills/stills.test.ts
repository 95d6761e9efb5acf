import { expect, it } from 'vitest'

import { drawLesson } from './draw-stills'
import { createMarkup, type Markup } from './markup'

const text = `cluster S1 S2 S3
timeout S1
say "S1 asks <b> & is in term {S1.term}."
step asks
ask "Who wins?"
right S1 "It asked first."
wrong S3 "It never asked."
deliver RV
say "Both have voted."`

function textAt(markup: Markup, place: number): string {
  const part = markup[place]!
  return typeof part === 'string' ? part : part[2].map((child) => textAt(markup, child)).join('')
}

it('a still has its own sentence and its open question, and nothing that answers it', async () => {
  const { markup, steps } = await drawLesson({ name: 'votes', text })
  expect(steps.map(({ labels }) => labels)).toEqual([['asks', 1], [2]])
  const [first, second] = steps.map(({ drawings }) => textAt(markup, drawings[0]!.page))
  expect(first).toContain('S1 asks <b> & is in term 1.Who wins?')
  expect(first).toContain('candidate')
  expect(first).not.toContain('Both have voted.')
  expect(second).toContain('Both have voted.')
  expect(JSON.stringify(markup)).not.toMatch(/asked|data-right/u)
})

it('markup keeps equal parts once, and leaves ids out', () => {
  const { markup, add } = createMarkup()
  expect(add('<p id="a" lang="&quot;"><b>x</b><!-- --><br/><b>x</b></p>')).toBe(3)
  expect(add('<b>x</b>')).toBe(1)
  expect(markup).toEqual(['x', ['b', {}, [0]], ['br', {}, []], ['p', { lang: '"' }, [1, 2, 1]]])
})
