import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'

import { Sentence } from './Sentence'

it('keeps the signs after a glossary word with it, and the text as it is', () => {
  const text = 'The leader’s log: it ends in a no-op.'
  const html = renderToStaticMarkup(createElement(Sentence, { text }))
  expect(html.replaceAll(/<[^>]*>/gu, '')).toBe(text)
  const kept = Array.from(html.matchAll(/<\/button>([^<]*)<\/span>/gu), ([, signs]) => signs)
  expect(kept).toEqual(['’s', ':', '.'])
})
