import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { previewPicture, previewTags } from './chat-preview.ts'

it.each([
  [undefined, './preview.png'],
  ['', './preview.png'],
  ['https://example.org', 'https://example.org/preview.png'],
  ['https://example.org/raft', 'https://example.org/raft/preview.png'],
  ['https://example.org/raft/', 'https://example.org/raft/preview.png'],
  ['https://example.org/raft/index.html#/learn', 'https://example.org/raft/preview.png'],
])('with SITE_URL %s, og:image is %s', (site, content) => {
  expect(previewTags(site).map(({ attrs }) => attrs)).toContainEqual({
    property: 'og:image',
    content,
  })
})

it.each(['example.org/raft', 'localhost:8080/raft', 'https://'])(
  'refuses the SITE_URL %s, which is no web address',
  (site) => {
    expect(() => previewTags(site)).toThrow('SITE_URL must be an address')
  },
)

it('has a small preview picture of the size that the tags state', () => {
  const png = readFileSync(new URL(`../public/${previewPicture.file}`, import.meta.url))
  expect(previewTags().map(({ attrs }) => attrs)).toEqual(
    expect.arrayContaining([
      { property: 'og:image:width', content: String(png.readUInt32BE(16)) },
      { property: 'og:image:height', content: String(png.readUInt32BE(20)) },
    ]),
  )
  expect(png.length).toBeLessThan(100_000)
})
