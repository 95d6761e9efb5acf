import { createElement, type ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { ActionButton } from './ActionButton'
import { offerOf, plainKey } from './action'

function draw(whyNot: string | null, icon?: ReactNode): string {
  const action = { label: 'Crash', key: plainKey('K', 'Crash'), whyNot: () => whyNot, run() {} }
  const props = { offer: offerOf(action, null), perform() {} }
  return renderToStaticMarkup(createElement(ActionButton, props, icon))
}

it('a button shows its label, and its key in the tooltip', () => {
  expect(draw(null)).toBe('<button type="button" class="btn" title="Crash (K)">Crash</button>')
})

it('a button with an icon has the label as its name', () => {
  expect(draw(null, '×')).toContain('aria-label="Crash">×<')
})

it('a button that does not apply is disabled, and says why', () => {
  expect(draw('S1 is down.')).toContain('disabled="" title="S1 is down."')
})
