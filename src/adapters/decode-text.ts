/**
 * Decodes a text file as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark, or
 * Windows-1252. Every file that a user gives to the page, the command line or the kit is read with this.
 */
export function decodeText(bytes: Uint8Array): string {
  const utf16 = detectUtf16(bytes)
  const text =
    utf16 === null
      ? (decodeUtf8(bytes) ?? decodeLines(bytes))
      : new TextDecoder(utf16).decode(bytes)
  return text.replace(/^\ufeff+/, '')
}

/** Decodes a file piece by piece, as `decodeText` does at once. */
export async function* decodeStream(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let utf16: InstanceType<typeof TextDecoder> | null | undefined
  let rest = new Uint8Array()
  for await (const chunk of chunks) {
    const bytes = new Uint8Array(rest.length + chunk.length)
    bytes.set(rest)
    bytes.set(chunk, rest.length)
    rest = bytes
    if (utf16 === undefined) {
      if (bytes.length < 4) continue
      const encoding = detectUtf16(bytes)
      utf16 = encoding && new TextDecoder(encoding)
    }
    // The last character of UTF-8 may be incomplete, so it waits for the next piece.
    const lead = utf16
      ? -1
      : bytes.findLastIndex((byte, at) => byte >= 0xc0 || at < bytes.length - 3)
    const whole = bytes.subarray(0, (bytes[lead] ?? 0) >= 0xc0 ? lead : bytes.length)
    rest = bytes.subarray(whole.length)
    yield utf16?.decode(whole, { stream: true }) ?? decodeUtf8(whole) ?? decodeLines(whole)
  }
  yield decodeUtf8(rest) ?? decodeLines(rest)
}

/** Use this instead of `file.text()`, which turns every byte that is not UTF-8 into the same character. */
export async function readText(file: Pick<Blob, 'arrayBuffer'>): Promise<string> {
  return decodeText(new Uint8Array(await file.arrayBuffer()))
}

/** The content of a text that is one Markdown code block, with the same line numbers. Other texts stay as they are. */
export function withoutFence(text: string): string {
  if (!text.startsWith('```')) return text
  return text
    .trimEnd()
    .replace(/^```\w*/, '')
    .replace(/```$/, '')
}

/** Without a byte order mark, the zero bytes of the first two characters show the order. */
function detectUtf16([a, b, c, d]: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if ((a === 0xff && b === 0xfe) || (a !== 0 && b === 0 && d === 0)) return 'utf-16le'
  if ((a === 0xfe && b === 0xff) || (a === 0 && b !== 0 && c === 0)) return 'utf-16be'
  return null
}

const utf8 = new TextDecoder('utf-8', { fatal: true })

function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return utf8.decode(bytes)
  } catch {
    return null
  }
}

/** Decides line by line, so that one damaged or cut line of a UTF-8 file doesn't change the others. */
function decodeLines(bytes: Uint8Array): string {
  const lines: string[] = []
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(0x0a, start) + 1 || bytes.length
    const line = bytes.subarray(start, end)
    lines.push(decodeUtf8(line) ?? decodeWindows1252(line))
    start = end
  }
  return lines.join('')
}

/** The characters of the bytes 0x80 to 0x9f. Node 20 decodes those as Latin-1, where they are controls. */
const windows1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

function decodeWindows1252(bytes: Uint8Array): string {
  return new TextDecoder('windows-1252')
    .decode(bytes)
    .replaceAll(/[\x80-\x9f]/g, (control) => windows1252.charAt(control.charCodeAt(0) - 0x80))
}
