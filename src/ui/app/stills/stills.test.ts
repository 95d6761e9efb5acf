import { expect, it } from 'vitest'

import { findDemo } from '../../../playground/demos/demos'
import { drawDemo, drawLesson } from './draw-stills'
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

it('Next needs the app at a question and at the end, and each step has its address', async () => {
  const { steps } = await drawLesson({ name: 'votes', text: `${text}\nsettle\nsay "S1 leads."` })
  expect(steps.map(({ needsApp, link }) => [needsApp, link])).toEqual([
    [true, '#/learn/votes'],
    [false, '#/learn/votes/2'],
    [true, '#/learn/votes/3'],
  ])
})

it('a demo has a whole picture of each slide, for each kind of window', async () => {
  const { markup, steps } = await drawDemo(findDemo('lost-message')!)
  expect(steps.map(({ drawings }) => drawings.length)).toEqual([4, 4, 4, 4, 4, 4])
  for (const { page } of steps[2]!.drawings)
    expect(textAt(markup, page)).toMatch(/2 of 3.*message lost.*put x=2done.*S2 stores x=2/u)
})

it('markup keeps equal parts once, and leaves ids out', () => {
  const { markup, add } = createMarkup()
  expect(add('<p id="a" lang="&quot;"><b>x</b><!-- --><br/><b>x</b></p>')).toBe(3)
  expect(add('<b>x</b>')).toBe(1)
  expect(markup).toEqual(['x', ['b', {}, [0]], ['br', {}, []], ['p', { lang: '"' }, [1, 2, 1]]])
})
