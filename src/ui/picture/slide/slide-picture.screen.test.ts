import { createElement } from 'react'
import { expect, it, onTestFinished } from 'vitest'

import { parseLesson } from '../../../course/lesson/lesson'
import { rehearse } from '../../course/lesson/rehearsal'
import { sees, textOf } from '../../app/testing/open-app'
import { StoresContext } from '../../parts/stores'
import { SlidePicture } from './SlidePicture'
import styles from './SlidePicture.module.css'
import { specOf } from './picture-spec'
import { showAside } from './still'

const start = 'cluster S1 S2 S3; timeout S1; settle; put A x=1 @S1'

/** A picture of a lesson as it is drawn for paper. */
async function draw(lines: string, step = 0): Promise<HTMLElement> {
  const lesson = parseLesson(`${start}; ${lines}`.replaceAll('; ', '\n'))
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const rehearsed = rehearse(lesson)
  await rehearsed(lesson.steps.length - 1)
  const picture = createElement(SlidePicture, { spec: specOf(lesson, step) })
  const { element, remove } = await showAside(
    styles.file,
    createElement(StoresContext, { value: (await rehearsed(step)).stores }, picture),
  )
  onTestFinished(remove)
  return element
}

it('draws a message’s card without the ring, and gives no answer away', async () => {
  const card = 'say "Look."; look AE S1>S2; show fields; hide ring'
  await sees(/prevLogIndex.*S2 would store index 1/su, await draw(card))
  const asked = await draw(`${card}; ask "Well?"; right "Yes" "It is."; wrong "No" "It is."`)
  await sees('prevLogIndex', asked)
  expect(textOf(asked)).not.toMatch(/would|Match/u)
})

it.each([
  ['', 'both', undefined],
  ['hide logs', 'ring', undefined],
  ['hide ring', 'logs', undefined],
  ['hide ring logs', 'ring', undefined],
  ['show fields', 'both', undefined],
  ['show fields history; look AE S1>S2', 'both', 'fields'],
  ['show fields history; look S1', 'both', 'history'],
])('with “%s” draws the view %s and the inset %s', async (lines, view, inset) => {
  await draw(`say "Look."; ${lines}`)
  const picture = document.querySelector<HTMLElement>('[data-slide] [data-view]')
  expect([picture?.dataset['view'], picture?.dataset['inset']]).toEqual([view, inset])
  expect(picture?.querySelector('[data-server][data-role]') !== null).toBe(view !== 'logs')
  expect(picture?.querySelector('[data-head]') !== null).toBe(view !== 'ring')
})

it.each([
  ['', 'name'],
  ['hide ring', 'term'],
])(
  'with “%s” the head of a log is of the kind “%s”, because terms must stand somewhere',
  async (lines, names) => {
    const picture = await draw(`say "Look."; ${lines}`)
    expect(picture.querySelector('[data-names]')?.getAttribute('data-names')).toBe(names)
  },
)

it('marks a server that the step has restarted, and turns an earlier answer grey', async () => {
  const picture = await draw('settle; crash S2; say "Down."; restart S2; say "Up."', 1)
  expect(picture.querySelector('[data-label=S2] b')?.textContent).toBe('restarted')
  expect(picture.querySelector<HTMLElement>('[data-client=A]')?.dataset['old']).toBe('true')
})

it.each([
  [0, [], 0],
  [1, ['25 % dropped, 40–120 ms delay between servers'], 3],
  [2, ['25 % dropped, 40–120 ms delay between servers'], 3],
  [3, ['S1 → S2: 50 % dropped, 10 % doubled'], 1],
])('draws the labels of links in step %i', async (step, chips, dashed) => {
  const all = 'say "Sound."; say "Lossy."; label servers loss=25 delay=40-120; say "Still."'
  const picture = await draw(`${all}; say "One."; label servers; label S1>S2 loss=50 dup=10`, step)
  expect([...picture.querySelectorAll('[data-fault]')].map((chip) => chip.textContent)).toEqual(
    chips,
  )
  expect(picture.querySelectorAll('[data-state=lossy]').length).toBe(dashed)
})
