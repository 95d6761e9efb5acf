import { Readable } from 'node:stream'
import { gzipSync } from 'node:zlib'

import { expect, it } from 'vitest'

import { decodeText, readText, readTextStart } from './decode-text'

const text = 'put bär=“€”\r\nput 上=😀'
const utf16 = (source: string) => Buffer.from(source, 'utf16le')
const byteByByte = (bytes: Buffer) => Readable.from([...bytes].map((byte) => Uint8Array.of(byte)))

it.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(`\ufeff${text}`)],
  ['UTF-16LE with a byte order mark', utf16(`\ufeff${text}`)],
  ['UTF-16BE with a byte order mark', utf16(`\ufeff${text}`).swap16()],
])('decodes %s: whole, byte by byte, and from gzip', async (_, bytes) => {
  expect(decodeText(bytes)).toBe(text)
  expect(await readText(byteByByte(bytes))).toBe(text)
  expect(await readText(byteByByte(gzipSync(bytes)))).toBe(text)
})

it.each(['', 'x'])('decodes %j, which is shorter than a byte order mark', async (short) => {
  expect(await readText(new Blob([short]))).toBe(short)
})

it('closes a file of which only the start is read', async () => {
  const file = Readable.from([Buffer.from(text), Buffer.from(text)])
  expect(await readTextStart(file, 1)).toBe(text)
  expect(file.destroyed).toBe(true)
})

const saveAsUtf8 = 'Save it as UTF-8'
const packed = gzipSync(text)

it.each([
  ['Windows-1252', Buffer.from('put bär=1', 'latin1'), saveAsUtf8],
  ['UTF-16 without a byte order mark', utf16('put x=1'), saveAsUtf8],
  ['UTF-16 appended to UTF-8', Buffer.concat([Buffer.from(text), utf16('put x=1')]), saveAsUtf8],
  [
    'UTF-8 appended to UTF-16',
    Buffer.concat([utf16('\ufeff{}\n'), Buffer.from('{"a":1}\n')]),
    saveAsUtf8,
  ],
  ['UTF-8 that is cut inside a character', Buffer.from(text).subarray(0, -1), saveAsUtf8],
  ['UTF-16 that is cut inside a character', utf16(`\ufeff${text}`).subarray(0, -2), saveAsUtf8],
  ['zip', Buffer.from('PK\x03\x04\x14\0 and more'), 'unpack it'],
  ['gzip that is cut off', packed.subarray(0, -9), 'cut off or damaged'],
  ['gzip that lacks only its last byte', packed.subarray(0, -1), 'cut off or damaged'],
  ['text appended to gzip', Buffer.concat([packed, Buffer.from(text)]), 'damaged'],
  ['gzip of several members', Buffer.concat([packed, packed]), 'joined from several'],
  ['gzip that expands beyond the limit', gzipSync(' '.repeat(3e6)), 'larger than 1 MB'],
])('refuses %s', async (_, bytes, message) => {
  for (const source of [new Blob([bytes]), byteByByte(bytes)]) {
    const read = readText(source, 1)
    await expect(read).rejects.toThrow(message)
    // The page calls any other error unexpected.
    await expect(read).rejects.toHaveProperty('name', 'RequestError')
  }
})
