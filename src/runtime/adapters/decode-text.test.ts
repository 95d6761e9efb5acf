import { Readable } from 'node:stream'
import { gzipSync } from 'node:zlib'

import { expect, it } from 'vitest'

import { decodeText, readText } from './decode-text'

const text = 'put bär=“€”\nput bür=Ÿ'
const utf16 = (source: string) => Buffer.from(source, 'utf16le')

it.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE', utf16(text)],
  ['UTF-16LE with a byte order mark', utf16(`\ufeff${text}`)],
  ['UTF-16BE', utf16(text).swap16()],
  ['UTF-16BE with a byte order mark', utf16(`\ufeff${text}`).swap16()],
  ['Windows-1252', Buffer.from('put b\xe4r=\x93\x80\x94\nput b\xfcr=\x9f', 'latin1')],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes)).toBe(text)
})

it('keeps the whole lines of a UTF-8 file that is cut inside a character', () => {
  expect(decodeText(Buffer.from(text).subarray(0, -1))).toMatch(/^put bär=“€”\n/)
})

it('decodes an empty file', () => {
  expect(decodeText(new Uint8Array())).toBe('')
})

const encodings = {
  'UTF-8': (source: string) => Buffer.from(source),
  'UTF-8 with a mark': (source: string) => Buffer.from(`\ufeff${source}`),
  'UTF-16LE': utf16,
  'UTF-16LE with a mark': (source: string) => utf16(`\ufeff${source}`),
  'UTF-16BE with a mark': (source: string) => utf16(`\ufeff${source}`).swap16(),
}
const inPieces = (bytes: Buffer, size: number) =>
  Readable.from(
    Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) =>
      bytes.subarray(i * size, (i + 1) * size),
    ),
  )

it.each(Object.entries(encodings))('decodes %s appended to any encoding', async (_, encode) => {
  const lines = `${text} 上😀\r\n`.repeat(300) + `{"long":"${'😀é'.repeat(3000)}"}\n`
  for (const first of [encodings['UTF-8'], encodings['UTF-16LE with a mark']]) {
    const bytes = Buffer.concat([first(lines), encode(lines), first(lines)])
    expect(decodeText(bytes)).toBe(lines.repeat(3))
    expect(await readText(inPieces(bytes, 333))).toBe(lines.repeat(3))
  }
})

it('unpacks gzip, also in several parts', async () => {
  const bytes = Buffer.concat([gzipSync(`${text}\n`), gzipSync(text)])
  expect(await readText(inPieces(bytes, 1))).toBe(`${text}\n${text}`)
})

it.each([
  ['gzip that is cut off', gzipSync(text).subarray(0, -9), /cut off or damaged/],
  ['text appended to gzip', Buffer.concat([gzipSync(text), Buffer.from(text)]), /damaged/],
  ['gzip that expands beyond the limit', gzipSync(' '.repeat(3e6)), /larger than 1 MB/],
  ['zip', Buffer.from('PK\x03\x04 and more'), /compressed with zip/],
])('refuses %s', async (_, bytes, message) => {
  const read = readText(new Blob([bytes]), 1)
  await expect(read).rejects.toThrow(message)
  // The page calls any other error unexpected.
  await expect(read).rejects.toHaveProperty('name', 'RequestError')
})
