import { defaultClientOptions } from '../../../core/client/client'
import { fieldsOf, operationTypes, type FieldKind } from '../../../core/kv/operation'
import { spellings } from '../../../core/kv/spelling'
import { get, set } from '../../../core/lib/persistent-map'
import { isFreeName } from '../../../core/world/bounds'
import { oneOf, readAddress, readKey, readValue, wholeFrom, written } from './readers'
import {
  blame,
  expected,
  mapped,
  offer,
  take,
  takeAs,
  takeSetting,
  takeSettings,
  type Reader,
  type Reading,
} from './reading'
import { clientOf, readModes, type Read, type Statement, type WriteOperation } from './syntax'
import { splitOnce } from './words'

/** The words that begin a write, and what each writes. */
export const writes: ReadonlyMap<string, WriteOperation['type']> = new Map(
  operationTypes.flatMap((type) => (type === 'get' ? [] : [[spellings[type].word, type]])),
)

/** `put A x=2 @S1`, `incr c1.try1 n @S1 seq=1` */
export function parseWrite(word: string, reading: Reading): Statement | undefined {
  const name = takeNewRequest(reading)
  const type = writes.get(word)
  const operation = type && takeOperation(reading, type)
  const server = takeAs(reading, readAddress)
  const seq = takeSetting(reading, 'seq', wholeFrom(1))
  if (name === undefined || operation === undefined) return undefined
  if (server === undefined || seq === undefined) return undefined
  return { type: 'write', name, operation, server, seq }
}

/** `get C x @S1 mode=lease` */
export function parseRead(reading: Reading): Statement | undefined {
  const name = takeNewRequest(reading)
  const key = takeAs(reading, readKey)
  const server = takeAs(reading, readAddress)
  const settings = takeSettings(reading, readSettingReaders)
  if (name === undefined || key === undefined) return undefined
  if (server === undefined || settings === undefined) return undefined
  const read: Read = { type: 'read', name, key, server, mode: null }
  return settings.reduce<Read>((all, setting) => ({ ...all, ...setting }), read)
}

/** `register c2 @S1 limit=1` */
export function parseRegistration(reading: Reading): Statement | undefined {
  const client = takeAs(reading, readClient)
  const server = takeAs(reading, readAddress)
  const limit = takeSetting(reading, 'limit', wholeFrom(1))
  if (client === undefined || server === undefined || limit === undefined) return undefined
  return { type: 'register', client, server, limit: limit ?? defaultClientOptions.maxSessions }
}

/** The name of a request or a mark: at most one dot, with the client before it. */
export const readName: Reader<string> = (reading, word) => {
  const isName = /^[\p{L}\p{N}_-]{1,40}(\.[\p{L}\p{N}_-]{1,40})?$/u.test(word.text)
  const what = 'a name of letters and digits, such as A or c1.try1'
  if (!isName) return expected(reading, word, what)
  const isFree = word.text.split('.').every(isFreeName)
  return isFree ? word.text : blame(reading, word, `\`${word.text}\` is taken: use another name.`)
}

const readClient: Reader<string> = (reading, word) => {
  const name = readName(reading, word)
  const isClient = name === undefined || clientOf(name) === name
  return isClient ? name : expected(reading, word, `a client, such as ${clientOf(name)}`)
}

const readSettingReaders = new Map<string, Reader<Partial<Read>>>([
  ['mode', mapped(oneOf(readModes), (mode) => ({ mode }))],
  ['seq', mapped(wholeFrom(1), (seq) => ({ seq }))],
])

function takeNewRequest(reading: Reading): string | undefined {
  const word = take(reading)
  const { known, line } = reading
  const isNameMissing =
    word.text.includes('=') || (line.words.length === 3 && line.words[2]?.text.startsWith('@'))
  const name = isNameMissing
    ? blame(
        reading,
        word,
        'Expected a name for the request and then the key, as in `put A x=1 @S1` or `get B x @S1`.',
      )
    : readName(reading, word)
  if (name === undefined) {
    known.reported.add('request name')
    return undefined
  }
  const before = get(known.requests, name)
  if (before !== undefined) {
    blame(reading, word, `There is a request ${name} on line ${before} of this branch already.`)
  }
  known.requests = set(known.requests, name, line.number)
  return name
}

/** The key with the first field behind `=`, then the other fields: `x`, `x=1`, `x=1 2`. */
function takeOperation(reading: Reading, type: WriteOperation['type']): WriteOperation | undefined {
  const [first, ...rest] = fieldsOf(type)
  const word = take(reading)
  const parts = first === undefined ? null : splitOnce(word, '=')
  const isWhole = parts !== null || first === undefined || first[1] === 'amount'
  if (!isWhole) expected(reading, word, `KEY=${first[0].toUpperCase()}`)
  const key = isWhole ? written('keys')(reading, parts?.[0] ?? word) : undefined
  const values = [
    ...(first === undefined ? [] : [parts === null ? 1 : readers[first[1]](reading, parts[1])]),
    ...rest.map(([, kind]) => takeAs(reading, readers[kind])),
  ]
  if (key === undefined || values.includes(undefined)) return undefined
  const fields = fieldsOf(type).map(([name], i) => [name, values[i]])
  return { type, key, ...Object.fromEntries(fields) }
}

const readStep: Reader<number> = (reading, word) => {
  const isWhole = /^(0|-?[1-9]\d{0,8})$/.test(word.text)
  const what = 'a whole number of at most nine digits'
  return isWhole ? Number(word.text) : expected(reading, word, what)
}

const readers: Readonly<Record<FieldKind, Reader<string | number | null>>> = {
  text: written('values'),
  textOrAbsent: (reading, word) => {
    offer(reading, word, () => ['nil'])
    return word.text === 'nil' ? null : readValue(reading, word)
  },
  amount: readStep,
}

/** `mark c`: a moment to which `fork c` goes back. */
export const readNewMark: Reader<string> = (reading, word) => {
  const name = readName(reading, word)
  if (name === undefined) return undefined
  const { known, line } = reading
  const before = known.marks.get(name)
  if (before !== undefined) {
    return blame(reading, word, `There is a mark ${name} on line ${before.line} already.`)
  }
  known.marks.set(name, { line: line.number, requests: known.requests, servers: known.servers })
  return name
}

/** `fork c`: requests made since the mark do not exist on this branch. */
export const readMark: Reader<string> = (reading, word) => {
  offer(reading, word, () => reading.known.marks.keys())
  const name = readName(reading, word)
  if (name === undefined) return undefined
  const { known } = reading
  const mark = known.marks.get(name)
  if (mark === undefined)
    return blame(reading, word, `Expected a mark of a line before: ${marksOf(known.marks)}.`)
  known.requests = mark.requests
  known.servers = mark.servers
  return name
}

function marksOf(marks: ReadonlyMap<string, unknown>): string {
  if (marks.size === 0) return 'there is none'
  return [...marks.keys()].slice(-9).join(', ')
}
