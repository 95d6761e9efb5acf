import { expect, it } from 'vitest'

import { decodeText } from './decode-text'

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
