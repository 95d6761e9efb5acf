import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { Shown } from '../../playground/sharing/shared-from'
import { ShareExtent } from './ShareExtent'

const { header } = sampleWorld()
const names = ['calm', 'rough']
const opens = 'The link opens this run as you see it, paused at event'
const question = 'How much of the run should it contain?'

it.each([
  [1000, 1000, null, [`${opens} 1000.`]],
  [
    1001,
    1001,
    null,
    [
      `${opens} 1001.`,
      question,
      'Up to this moment, event 1001',
      'Only the last 100 events before it',
    ],
  ],
  [
    5,
    9,
    { names, roles: { event: 5 } },
    [
      `${opens} 5.`,
      question,
      'Both branches, calm and rough, side by side',
      'Only calm, up to event 5',
      'Only calm, all 9 events',
    ],
  ],
  [
    5,
    9,
    { names, roles: null },
    [
      `${opens} 5. calm and rough have no events in common, so only calm is shared.`,
      question,
      'Up to this moment, event 5',
      'The whole branch, 9 events',
    ],
  ],
])(
  'offers what can be shared at event %d of %d, compared: %j',
  (count, length, compared, lines) => {
    const shown = { name: 'calm', world: { header, count }, length, compared } as unknown as Shown
    const html = renderToStaticMarkup(
      createElement(ShareExtent, { shown, extent: 'moment', onChange() {} }),
    )
    expect(html.split(/<[^>]*>/u).filter(Boolean)).toEqual(lines)
  },
)
