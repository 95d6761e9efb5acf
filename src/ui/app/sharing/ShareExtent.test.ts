import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { StoryStep } from '../../../playground/story/story-step'
import type { SharedMoment } from '../../playground/sharing/shared-from'
import { ShareExtent } from './ShareExtent'

const { header } = sampleWorld()
const names = ['calm', 'rough']
const opens = 'The link opens this run as you see it, paused'
const steps = [5, 7, 9].map((event) => ({ event }) as StoryStep)
const question = 'How much of the run should it contain?'

it.each([
  [
    1000,
    1000,
    null,
    [`${opens} after step 3.`, question, 'The whole run, 3 steps', 'Only some steps'],
  ],
  [
    5,
    9,
    { names, roles: { event: 5 } },
    [
      `${opens} at step 1.`,
      question,
      'Both branches, calm and rough, side by side',
      'Only calm, 3 steps',
      'Only calm, up to this moment, without 2 later steps',
    ],
  ],
  [
    5,
    9,
    { names, roles: null },
    [
      `${opens} at step 1. calm and rough were recorded or stored separately, so only calm is shared.`,
      question,
      'The whole run, 3 steps',
      'Up to this moment, without 2 later steps',
      'Only some steps',
    ],
  ],
])(
  'offers what can be shared at event %d of %d, compared: %j',
  (count, length, compared, lines) => {
    const shown = {
      name: 'calm',
      world: { header, count },
      length,
      compared,
    } as unknown as SharedMoment
    const html = renderToStaticMarkup(
      createElement(ShareExtent, { shown, steps, extent: 'moment', onChange() {} }),
    )
    expect(html.split(/<[^>]*>/u).filter(Boolean)).toEqual(lines)
  },
)
