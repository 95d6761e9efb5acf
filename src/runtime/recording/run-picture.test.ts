import { expect, it } from 'vitest'

import { putInPicture, takeFromPicture } from './run-picture'

it('a run is taken out of a picture as it was put in', () => {
  const file = JSON.stringify({ value: '</metadata> &lt; <b> ]]> $& \uffff' })
  const picture = putInPicture('<svg xmlns="http://www.w3.org/2000/svg"></svg>\n', file)
  expect(picture).not.toContain('\uffff')
  expect(JSON.parse(takeFromPicture(picture))).toEqual(JSON.parse(file))
})

it('a picture without a run, and a run without a picture, stay what they are', () => {
  for (const text of ['<svg></svg>', '{"format":1}']) expect(takeFromPicture(text)).toBe(text)
})
