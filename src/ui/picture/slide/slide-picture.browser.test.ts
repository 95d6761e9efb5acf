import { createElement } from 'react'
import { expect, it, onTestFinished } from 'vitest'

import { parseLesson } from '../../../deck/lesson'
import { slideScenes } from '../../course/lesson/paper/slide-scenes'
import { SceneProvider } from '../scene/SceneProvider'
import '../../parts/tokens.css'
import { SlidePicture } from './SlidePicture'
import styles from './SlidePicture.module.css'
import { specOf } from './picture-spec'
import { showAside } from './aside'

const start = 'cluster S1 S2 S3; timeout S1; settle; put A x=1 @S1'

/** The first picture of a lesson as it is drawn for paper, with its text and all accessible names. */
async function draw(lines: string) {
  const lesson = parseLesson(`${start}; ${lines}`.replaceAll('; ', '\n'))
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const sceneAt = slideScenes(lesson)
  await sceneAt(lesson.steps.length - 1)
  const picture = createElement(SlidePicture, { spec: specOf(lesson, 0) })
  const { element, remove } = await showAside(
    styles.file,
    createElement(SceneProvider, { value: (await sceneAt(0)).scene }, picture),
  )
  onTestFinished(remove)
  // Text that is not displayed is left out of `innerText`.
  const names = [...element.querySelectorAll('[aria-label]')].map(({ ariaLabel }) => ariaLabel)
  return [element.innerText, ...names].join('\n')
}

const taught = [/leader/u, /term/u, /timer/u, /commit/u, /Link/u, /Values/u, /AppendEntries/u]

it('draws and names only the parts that are on', async () => {
  const usual = await draw('say "Look."')
  expect(taught.filter((word) => !word.test(usual))).toEqual([])
  const bare = await draw('say "Look."; hide roles terms timers commit links values')
  expect(taught.filter((word) => word.test(bare))).toEqual([])
  expect(bare).toContain('S1, index 1')
})

it('draws the history up to its own step', async () => {
  const text = await draw('settle; say "Look."; show history; put B y=2 @S1; settle; say "Later."')
  expect(text).toContain('A client’s bar is a call')
  expect(text).not.toContain('y=2')
})
