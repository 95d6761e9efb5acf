import { isObject, type JsonObject } from '../trace'

/**
 * The JSON objects and Python dicts on a line, whatever text is before, between or after them. A quoted value of logfmt
 * that has an event becomes `{msg}`, as from a JSON logger. `isDamaged` says that the
 * remaining text has a piece of an event. Takes linear time.
 */
export function objectsOnLine(line: string): { objects: JsonObject[]; isDamaged: boolean } {
  const whole = line.startsWith('{"') ? parseObject(line) : null
  if (whole !== null) return { objects: [whole], isDamaged: false }
  const objects: JsonObject[] = []
  const opening = /\{\s*"|\{\s*'\w+':|="(?=[^"]*\\"\w+\\"\s*:)/g
  let rest = ''
  let from = 0
  let searchedTo = 0
  for (let match = opening.exec(line); match !== null; match = opening.exec(line)) {
    const isQuoted = match[0] === '="'
    const end = isQuoted ? endOfString(line, match.index + 1) + 1 : endOfObject(line, match.index)
    const text = line.slice(match.index, end)
    const isDict = match[0].endsWith(':')
    const parse = isDict ? parseDict : parseObject
    const object = isQuoted ? parseLogfmtValue(text.slice(1)) : parse(text)
    // A dict of other output may have an event's JSON inside.
    const holdsJson = isDict && object?.ev === undefined && text.includes('"ev"')
    if (holdsJson && match.index >= searchedTo) {
      searchedTo = end
      opening.lastIndex = match.index + Math.max(1, text.search(/\{\s*"|$/))
      continue
    }
    opening.lastIndex = end
    // Programs print many dicts, so only those with `ev` count.
    if (object === null || (isDict && !('ev' in object))) continue
    if (isDict) dicts.add(object)
    objects.push(object)
    rest += line.slice(from, match.index)
    from = end
  }
  return { objects, isDamaged: eventPiece.test((rest + line.slice(from)).replaceAll('\0', '')) }
}

const dicts = new WeakSet<JsonObject>()

/** Whether `objectsOnLine` has read this object from a Python dict. */
export function isFromDict(object: JsonObject): boolean {
  return dicts.has(object)
}

/** Text that can only be the remains of an event: its `ev` or `body` key in any quotes, its beginning, or its end. */
const eventPiece =
  /"ev\\?"\s*:|[{,]\s?['“]?ev['”]?\s?:\s*['"“]|"body"\s*:\s*\{|^\s*\{\s*"(t"|id"|node"|\w*"?\s*$)|"(id|t)":\s*\d+\}/

function parseLogfmtValue(quoted: string): JsonObject | null {
  return /"ev\\"/i.test(quoted) ? parseObject(`{"msg":${jsonString(quoted)}}`) : null
}

const pythonWords: Readonly<Record<string, string>> = {
  True: 'true',
  False: 'false',
  None: 'null',
  '(': '[',
  ')': ']',
  ',)': ']',
}

/** Reads Python's `repr` of a dict of plain values. Null for any other text. */
function parseDict(text: string): JsonObject | null {
  const token = /b?["']|True|False|None|\(|,?\)|-?\d+:?/g
  let json = ''
  let from = 0
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const [found] = match
    json += text.slice(from, match.index)
    if (/["']/.test(found)) {
      const start = token.lastIndex - 1
      token.lastIndex = endOfString(text, start) + 1
      json += jsonString(text.slice(start, token.lastIndex))
    } else json += found.endsWith(':') ? `"${found.slice(0, -1)}":` : (pythonWords[found] ?? found)
    from = token.lastIndex
  }
  return parseObject(json + text.slice(from))
}

/** A string literal of Python or Go, as JSON. */
function jsonString(literal: string): string {
  const content = literal
    .slice(1, -1)
    .replaceAll(/\\U00(?:0[\da-f]|10)[\da-f]{4}|\\.|"/g, (found) => {
      if (found.length > 2) return String.fromCodePoint(Number.parseInt(found.slice(2), 16))
      return { '"': '\\"', "\\'": "'", '\\x': '\\u00' }[found] ?? found
    })
  return `"${content}"`
}

const endOfObject = (line: string, start: number): number =>
  closeBraces(line, start, 0, line[start + 1] !== '"').end

/** Reads on from `start`, inside `depth` braces, until all are closed or the line ends. */
export function closeBraces(
  line: string,
  start: number,
  depth: number,
  mayBeDict = true,
): { end: number; open: number } {
  let open = depth
  for (let at = start; at < line.length; at++) {
    if (line[at] === '"' || (mayBeDict && line[at] === "'")) at = endOfString(line, at)
    else if (line[at] === '{') open++
    else if (line[at] === '}' && --open === 0) return { end: at + 1, open }
  }
  return { end: line.length, open }
}

function endOfString(line: string, start: number): number {
  const quote = line[start]
  let at = start + 1
  while (at < line.length && line[at] !== quote) at += line[at] === '\\' ? 2 : 1
  return at
}

/** Null if the text is not a JSON object. */
export function parseObject(text: string): JsonObject | null {
  try {
    const value: unknown = JSON.parse(/\d{16}/.test(text) ? quoteLargeIntegers(text) : text)
    return isObject(value) ? value : null
  } catch {
    return null
  }
}

/** JSON.parse would round 64-bit ids and commands, and make different ones equal. */
function quoteLargeIntegers(text: string): string {
  const token = /"|-?\d[\d.eE+-]*/g
  let quoted = ''
  let from = 0
  for (let match = token.exec(text); match !== null; match = token.exec(text)) {
    const [found] = match
    if (found === '"') token.lastIndex = endOfString(text, match.index) + 1
    else if (found.length > 15 && /^-?\d+$/.test(found) && !Number.isSafeInteger(Number(found))) {
      quoted += `${text.slice(from, match.index)}"${found}"`
      from = token.lastIndex
    }
  }
  return quoted + text.slice(from)
}

const maxCommandDepth = 50

/**
 * A command as JSON with sorted keys. Null and empty values count as absent, because encoders such as Go's gob
 * turn one into the other on the way.
 */
export function canonicalCommand(value: unknown, depth = 0): string | null {
  if (value === undefined || value === null || value === '' || depth > maxCommandDepth) return null
  // `quoteLargeIntegers` has made a string of this number.
  if (typeof value === 'string' && /^-?\d{16,}$/.test(value)) return value
  if (Array.isArray(value)) {
    const items = value.map((item) => canonicalCommand(item, depth + 1) ?? 'null')
    return items.length === 0 ? null : `[${items.join(',')}]`
  }
  if (!isObject(value)) return JSON.stringify(value)
  const members: string[] = []
  for (const key of Object.keys(value).sort()) {
    const member = canonicalCommand(value[key], depth + 1)
    if (member !== null) members.push(`${JSON.stringify(key)}:${member}`)
  }
  return members.length === 0 ? null : ['{', members.join(','), '}'].join('')
}
