import { expect, it } from 'vitest'

import { shape, xmlOf } from './svg-file'

it('writes SVG’s names, one decimal, the colours of tokens, and escaped text', () => {
  const text = shape('text', { x: 1.26, fontSize: 11, fill: 'var(--ok)' }, 'a<b & "c"\u0000')
  expect(xmlOf(shape('svg', { viewBox: '0 0 9 9' }, text))).toMatch(
    /^<svg viewBox="0 0 9 9"><text x="1.3" font-size="11" fill="#12743a">a&#60;b &#38; &#34;c&#34;\uFFFD?<\/text>\n<\/svg>\n$/u,
  )
})
