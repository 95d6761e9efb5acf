import { parseEDNString } from 'edn-data'

import { emptyMap } from '../../lib/persistent-map'
import { reasonOf } from '../../lib/reason-of'
import type { History } from '../linearizability/history'
import { formsIn, refuse, replaceLongNumbers } from './forms'
import type { Form, Row } from './forms'
import { isKeyword, readJepsenHistory } from './jepsen-history'
import { readOwnHistory } from './own-history'

const maxMegabytes = 100

export function checkHistorySize(size: number): void {
  if (size > maxMegabytes * 1e6) throw new Error(`A history has ${maxMegabytes} MB at most.`)
}

/**
 * Reads a history in our own format, or one of Jepsen, Maelstrom or Porcupine as EDN, JSON or text. The content
 * tells the format. Throws an error with the line and the reason.
 */
export function readHistory(given: string, onProgress: (done: number) => void = () => {}): History {
  checkHistorySize(given.length)
  if (given.trim() === '') throw new Error('The file is empty.')
  const text = given.replaceAll(/\r\n?/g, '\n')
  const isTable = !/^\s*[[({;#]/.test(text)

  function* rows(): Generator<Row, undefined> {
    let read = 0
    for (const form of isTable ? formsInTable(text) : formsIn(text)) {
      onProgress(Math.min(1, (read += form.text.length) / text.length))
      yield rowOf(form)
    }
  }

  const first = rows().next().value?.fields ?? {}
  if ('process' in first || 'f' in first) return readJepsenHistory(rows())
  return { initial: emptyMap(), operations: readOwnHistory(rows()) }
}

function rowOf({ text, line }: Form): Row {
  try {
    if (!/^\{\s*"/.test(text)) return { line, fields: parseEdnMap(text) }
    return { line, fields: JSON.parse(replaceLongNumbers(text, (digits) => `"${digits}"`)) }
  } catch (error) {
    return refuse(line, `This operation can't be read: ${reasonOf(error)}`)
  }
}

/** The content is parsed as a vector, since the parser would drop a key without a value. */
function parseEdnMap(text: string): Row['fields'] {
  const exact = replaceLongNumbers(text, (digits) => (digits.includes('.') ? digits : `${digits}N`))
  const items = parseEDNString(`[${exact.slice(1, -1)}]`, { listAs: 'array' })
  if (!Array.isArray(items) || items.length % 2 === 1) throw new Error('a key has no value.')
  const fields = new Map<string, unknown>()
  for (let i = 0; i < items.length; i += 2) {
    const name: unknown = items[i]
    if (!isKeyword(name)) throw new Error('its keys are neither EDN keywords nor JSON strings.')
    if (fields.has(name.key)) throw new Error(`it has :${name.key} twice.`)
    fields.set(name.key, items[i + 1])
  }
  return Object.fromEntries(fields)
}

/** `history.txt`: process, type, function, value and perhaps an error. A log has a prefix before them. */
function* formsInTable(text: string): Generator<Form> {
  let isInRemark = false
  for (const [i, whole] of text.split('\n').entries()) {
    const content = whole.replace(/^.{0,200}? jepsen\.[\w.]+(?: -|:)? /, '').trim()
    if (content === '') continue
    const [, process, type, f, rest] = /^(\d+|:[\w-]+)\s+(:\w+)\s+(\S+)\s+(.+)$/.exec(content) ?? []
    // The text of an error may run over several lines.
    if (rest === undefined && isInRemark && !/^(\d+\s*(:|$)|:nemesis)/.test(content)) continue
    if (rest === undefined)
      refuse(
        i + 1,
        'This is no line of a history. One in text has a process, :type, :function and value.',
      )
    const hasValue = process !== ':nemesis' && (type === ':invoke' || type === ':ok')
    isInRemark = !hasValue && rest.includes('\t')
    const value = hasValue ? rest.split('\t')[0] : 'nil'
    yield* formsIn(`{:process ${process} :type ${type} :f ${f} :value ${value}}`, i + 1)
  }
}
