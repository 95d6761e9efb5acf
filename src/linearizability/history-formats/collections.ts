import type { History, HistoryOperation } from '../history'
import { checkLinearizability } from '../linearizability'
import { entriesOf, isCollection, printEdn } from './edn'
import { nameOf, refuse, type Row } from './rows'

export const isPair = (value: unknown): value is readonly [unknown, unknown] =>
  Array.isArray(value) && value.length === 2

const maxLookAhead = 1000

/** Whether values are `[key value]`. A write of two items could also be a list, so the first other call decides. */
export function hasPairs(rows: Iterable<Row>): boolean {
  let writes = 0
  for (const { fields } of rows) {
    const { process, type, f, key, value } = fields
    if (nameOf(type) !== 'invoke' || nameOf(process) === 'nemesis') continue
    if (key !== undefined || !isPair(value) || value[0] === null || isCollection(value[0]))
      return false
    if (nameOf(f) === 'cas') return Array.isArray(value[1])
    if (nameOf(f) !== 'write' || ++writes === maxLookAhead) break
  }
  return true
}

/**
 * Sets, banks and transactions are also read and written as maps and lists. So this throws if a history is illegal
 * and its maps or lists may be something else than the values of a register.
 */
export function checkCollections(history: History, rows: Iterable<Row>, isPaired: boolean): void {
  if (!history.operations.some(hasCollection)) return
  const doubt = findDoubt(rows, isPaired, history)
  if (doubt !== null && checkLinearizability(history).type === 'illegal') refuse(...doubt)
}

function hasCollection({ operation, response }: HistoryOperation): boolean {
  const source = response?.seen.type === 'outcome' ? response.seen.outcome : operation
  return 'value' in source && /^[[{]/.test(source.value ?? '')
}

function findDoubt(
  rows: Iterable<Row>,
  isPaired: boolean,
  { isRegister = false, assumed = null }: History,
): readonly [line: number, problem: string] | null {
  const writtenShapes = new Set<string>()
  const writtenValues = new Set([assumed])
  /** The first read of each value. */
  const reads = new Map<string | null, { shape: string; line: number }>()
  /** What the open read of each process was called with. */
  const asked = new Map<string | null, unknown>()
  let firstLine: number | undefined
  let areAllPairs = true
  for (const { fields, line } of rows) {
    const [process, type, f] = [nameOf(fields.process), nameOf(fields.type), nameOf(fields.f)]
    if (process === 'nemesis' || (type !== 'invoke' && type !== 'ok')) continue
    const argument = isPaired && isPair(fields.value) ? fields.value[1] : fields.value
    const value = f === 'cas' && isPair(argument) ? argument[1] : argument
    if (type === 'invoke') asked.set(process, value)
    const question = asked.get(process)
    if (isCollection(question) && printEdn(question) !== printEdn(value))
      return [line, `This read was called with a map or list. ${otherWorkload}`]
    if (!isCollection(value)) continue
    firstLine ??= line
    areAllPairs &&= isPair(value)
    const shape = shapeOf(value)
    const text = printEdn(value)
    if (f !== 'read') {
      writtenShapes.add(shape)
      writtenValues.add(text)
    } else if (!reads.has(text)) reads.set(text, { shape, line })
  }
  for (const [text, { shape, line }] of reads) {
    if (writtenValues.has(text)) continue
    if (!writtenShapes.has(shape) && (shape !== '{}' || writtenShapes.size === 0))
      return [line, `This read returns a map or list of a form that no write has. ${otherWorkload}`]
    if (writtenShapes.size > 1)
      return [line, `This read may combine writes of different forms. ${otherWorkload}`]
  }
  if (firstLine === undefined || !isRegister || !areAllPairs) return null
  return [
    firstLine,
    'This may be [key value], or a list in one register. If it has a key, call each read with [key nil]. If not, give all operations the same :key.',
  ]
}

const otherWorkload = 'Is this another workload? Only registers can be checked.'

function shapeOf(collection: object): string {
  if (Array.isArray(collection)) return `[${collection.length}]`
  const keys = entriesOf(collection).map(([key]) => printEdn(key) ?? '')
  return `{${keys.sort().join(' ')}}`
}
