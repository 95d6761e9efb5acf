import { pack, unpack } from '../../../runtime/adapters/compress'
import { readText, withoutFence } from '../../../runtime/adapters/decode-text'
import { RequestError } from '../../../core/lib/request-error'
import { grouped } from '../../../core/explain/words'
import { digestText } from '../../../core/lib/digest'
import { kindOfInput } from '../../../input-kind'
import { reasonOf } from '../../../core/lib/reason-of'
import { hashText } from '../../../core/world/hash'
import { limits } from '../../workshop/limits'

export const tooLong = `This code is too long: the limit is ${grouped(limits.codeCharacters)} characters.`

export function isTooLong(code: string): boolean {
  return code.length > limits.codeCharacters
}

/** The `code` field of a link. It starts with a checksum, because deflate has none. */
export async function packCode(code: string): Promise<string> {
  const bytes = new TextEncoder().encode(code)
  return checksum(bytes) + (await pack(bytes))
}

/** The code in a link. Rejects a link that is cut off, because the rest could still run, and behave differently. */
export async function unpackCode(field: string): Promise<string> {
  const found = await unpack(field.slice(8), 3 * limits.codeCharacters)
  if (found.type === 'tooMuch') throw new RequestError(tooLong)
  if (found.type === 'foreign' || checksum(found.bytes) !== field.slice(0, 8))
    throw new RequestError('This link is damaged or cut off. Ask for the whole link, or the file.')
  return checkedCode(new TextDecoder().decode(found.bytes))
}

/** The code in a file. Rejects with a sentence for the user. */
export async function readCodeFile(file: Blob): Promise<string> {
  const text = await readText(file, 1).catch((error: unknown) => {
    throw new RequestError(file.size > 1e6 ? tooLong : reasonOf(error))
  })
  const kind = kindOfInput(text)
  if (kind === 'empty') throw new RequestError('This file is empty.')
  if (kind === 'binary') throw new RequestError('This is not a text file. Open a JavaScript file.')
  return checkedCode(withoutFence(text))
}

/** Checks the length, and converts line ends to the editor's, so that line numbers agree everywhere. */
export function checkedCode(text: string): string {
  const code = text.replaceAll(/\r\n?/gu, '\n')
  if (isTooLong(code)) throw new RequestError(tooLong)
  return code
}

function checksum(bytes: Uint8Array): string {
  return hashText(digestText(new TextDecoder().decode(bytes)))
}
