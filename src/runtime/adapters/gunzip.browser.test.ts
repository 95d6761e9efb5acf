import { expect, it } from 'vitest'

import { readText } from './decode-text'

function gzip(text: string): Promise<Blob> {
  return new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob()
}

it.each([1, 7, 1000])('reads all members of a gzip file, in chunks of %i bytes', async (size) => {
  const file = new Blob(await Promise.all(['one\n', '', 'two\n', 'three'].map(gzip)))
  const bytes = new Uint8Array(await file.arrayBuffer())
  async function* chunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
  }
  expect(await readText(chunks())).toBe('one\ntwo\nthree')
})

it('refuses members by the size that they have together', async () => {
  const member = await gzip(' '.repeat(600_000))
  await expect(readText(new Blob([member, member]), 1)).rejects.toThrow('larger than 1 MB')
})

it('refuses a file whose last member is cut off', async () => {
  const member = await gzip('one\n')
  await expect(readText(new Blob([member, member.slice(0, -3)]))).rejects.toThrow('cut off')
})
