import { expect, it } from 'vitest'

import { readText } from './decode-text'

function gzip(text: string): Promise<Blob> {
  return new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob()
}

async function* inChunks(file: Blob, size: number): AsyncGenerator<Uint8Array> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
}

it.each([1, 7, 1000])('reads a gzip file in chunks of %i bytes', async (size) => {
  expect(await readText(inChunks(await gzip('one\ntwo'), size))).toBe('one\ntwo')
})

it.each([1, 7, 1000])('refuses several members in chunks of %i bytes', async (size) => {
  const member = await gzip('one\n')
  const chunks = inChunks(new Blob([member, member]), size)
  await expect(readText(chunks)).rejects.toThrow('joined from several')
})

it('refuses a file by its unpacked size', async () => {
  await expect(readText(await gzip(' '.repeat(1_200_000)), 1)).rejects.toThrow('larger than 1 MB')
})

it('refuses a file that is cut off', async () => {
  const file = await gzip('one\n')
  await expect(readText(file.slice(0, -3))).rejects.toThrow('cut off')
})
