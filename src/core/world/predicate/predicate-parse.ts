import { findName } from '../../lib/find-name'
import { serverId } from '../../raft/index'
import {
  defaultVariable,
  operators,
  predicateLimits,
  quantifiers,
  roleWords,
  type Addend,
  type Kind,
  type Predicate,
  type Quantifier,
  type Reference,
} from './predicate'
import {
  tokensOf,
  isNumeric,
  nouns,
  shown,
  whyNoField,
  whyNotCompared,
  whyUnknown,
  type Token,
} from './predicate-tokens'
import {
  clusterFieldNames,
  findServerField,
  isIndex,
  progressStates,
  serverFields,
} from './state-fields'

export type ParsedPredicate =
  | { readonly type: 'parsed'; readonly predicate: Predicate }
  /** `Column 4: there is no field “rol”; did you mean “role”?` The problem is what follows the colon. */
  | {
      readonly type: 'wrong'
      readonly column: number
      readonly problem: string
      readonly sentence: string
    }

/** An expression that was parsed, its type, and where it begins. */
interface Part {
  readonly predicate: Predicate
  readonly kind: Kind
  readonly column: number
}

/**
 * Parses a predicate. Any text may be given; an invalid one returns one sentence. A caller that follows a whole run
 * passes the `properties` that `violated(…)` may name.
 */
export function parsePredicate(text: string, properties: readonly string[] = []): ParsedPredicate {
  const { length } = predicateLimits
  if (text.length > length)
    return wrong(length + 1, `a condition has at most ${length} signs, this one has ${text.length}`)
  const reading: Reading = { tokens: tokensOf(text), properties, place: 0, depth: 0, variables: [] }
  try {
    return { type: 'parsed', predicate: whole(reading).predicate }
  } catch (error) {
    if (error instanceof ParseError) return wrong(error.column, error.message)
    throw error
  }
}

function wrong(column: number, text: string): ParsedPredicate {
  const sentence = text.replaceAll(/\p{Cc}/gu, '\ufffd')
  const problem = /[.?]$/.test(sentence) ? sentence : `${sentence}.`
  return { type: 'wrong', column, problem, sentence: `Column ${column}: ${problem}` }
}

/** Ends the parsing, so only the first error is reported. */
class ParseError extends Error {
  readonly column: number

  constructor(column: number, problem: string) {
    super(problem)
    this.column = column
  }
}

/** How far a recursive-descent parser has come. */
interface Reading {
  readonly tokens: readonly Token[]
  readonly properties: readonly string[]
  /** The index of the next token. */
  place: number
  /** The number of parentheses, signs and quantifiers around the next token. */
  depth: number
  /** The names that the quantifiers around the next token have given to servers. */
  readonly variables: string[]
}

/** Parses one rule of the grammar from the next token on. */
type Parse = (reading: Reading) => Part

function peek({ tokens, place }: Reading): Token {
  return tokens[place] ?? { type: 'end', text: '', column: 1 }
}

function isNext(reading: Reading, text: string): boolean {
  const token = peek(reading)
  return token.text === text && token.type !== 'bad' && token.type !== 'text'
}

function take(reading: Reading): Token {
  const token = peek(reading)
  if (token.type !== 'end' && token.type !== 'bad') reading.place++
  return token
}

function expect(reading: Reading, text: string, why = ''): void {
  const token = peek(reading)
  if (!isNext(reading, text))
    throw new ParseError(token.column, `“${text}” is expected here${why}, not ${shown(token)}`)
  reading.place++
}

function whole(reading: Reading): Part {
  const part = either(reading)
  const after = peek(reading)
  if (after.type === 'bad') throw new ParseError(after.column, `“${after.text}” means nothing here`)
  if (after.type !== 'end')
    throw new ParseError(after.column, `${shown(after)} is not expected here`)
  if (part.kind === 'boolean') return part
  throw new ParseError(
    part.column,
    `this is ${nouns[part.kind]}, not a condition; compare it with something`,
  )
}

function either(reading: Reading): Part {
  return chain(reading, 'or', both)
}

function both(reading: Reading): Part {
  return chain(reading, 'and', negated)
}

function chain(reading: Reading, word: 'and' | 'or', operand: Parse): Part {
  const first = operand(reading)
  if (!isNext(reading, word)) return first
  const parts = [first]
  while (isNext(reading, word)) {
    reading.place++
    parts.push(operand(reading))
  }
  const odd = parts.find(({ kind }) => kind !== 'boolean')
  if (odd !== undefined)
    throw new ParseError(odd.column, `“${word}” joins conditions, and this is ${nouns[odd.kind]}`)
  const of = parts.map(({ predicate }) => predicate)
  return { predicate: { type: word, of }, kind: 'boolean', column: first.column }
}

function negated(reading: Reading): Part {
  if (!isNext(reading, 'not')) return comparison(reading)
  const { column } = take(reading)
  const of = deeper(reading, column, negated)
  if (of.kind !== 'boolean')
    throw new ParseError(of.column, `“not” turns a condition round, and this is ${nouns[of.kind]}`)
  return { predicate: { type: 'not', of: of.predicate }, kind: 'boolean', column }
}

function comparison(reading: Reading): Part {
  const left = sum(reading)
  const operator = operators.find((each) => isNext(reading, each))
  if (operator === undefined) return left
  reading.place++
  const right = sum(reading)
  const another = peek(reading)
  if (operators.some((each) => isNext(reading, each)))
    throw new ParseError(another.column, 'one comparison at a time: join two with “and”')
  const isOrdered = operator !== '==' && operator !== '!='
  const trouble = whyNotCompared(left.kind, right.kind, isOrdered)
  if (trouble !== null) throw new ParseError(right.column, trouble)
  const compared = { operator, left: left.predicate, right: right.predicate }
  return { predicate: { type: 'compare', ...compared }, kind: 'boolean', column: left.column }
}

function sum(reading: Reading): Part {
  const first = signed(reading)
  if (!isNext(reading, '+') && !isNext(reading, '-')) return first
  const rest: Addend[] = []
  const parts = [first]
  while (isNext(reading, '+') || isNext(reading, '-')) {
    const sign = take(reading).text === '+' ? '+' : '-'
    const next = signed(reading)
    parts.push(next)
    rest.push({ sign, of: next.predicate })
  }
  const odd = parts.find(({ kind }) => !isNumeric(kind))
  if (odd !== undefined)
    throw new ParseError(odd.column, `${nouns[odd.kind]} cannot be added or taken away`)
  return {
    predicate: { type: 'sum', first: first.predicate, rest },
    kind: 'number',
    column: first.column,
  }
}

function signed(reading: Reading): Part {
  if (!isNext(reading, '-')) return single(reading)
  const { column } = take(reading)
  const of = deeper(reading, column, signed)
  if (!isNumeric(of.kind)) throw new ParseError(of.column, `${nouns[of.kind]} has no minus`)
  return { predicate: { type: 'negative', of: of.predicate }, kind: 'number', column }
}

function deeper(reading: Reading, column: number, read: Parse): Part {
  if (reading.depth === predicateLimits.depth)
    throw new ParseError(column, `this is nested more than ${predicateLimits.depth} deep`)
  reading.depth++
  const part = read(reading)
  reading.depth--
  return part
}

function single(reading: Reading): Part {
  const token = take(reading)
  const { column, text } = token
  const part = (predicate: Predicate, kind: Kind): Part => ({ predicate, kind, column })
  if (token.type === 'number') {
    if (/\d{10}/.test(text)) throw new ParseError(column, 'a number has at most nine digits')
    const value = Number.parseFloat(text)
    const isSeconds = /[^m]s$/i.test(text)
    return part({ type: 'number', value: isSeconds ? Math.round(value * 1000) : value }, 'number')
  }
  if (token.type === 'text') return part({ type: 'text', value: text }, 'text')
  if (text === '(' && token.type === 'sign') {
    const inner = deeper(reading, column, either)
    expect(reading, ')')
    return { ...inner, column }
  }
  if (token.type === 'bad') throw new ParseError(column, `“${text}” means nothing here`)
  if (token.type !== 'word' || text === 'and' || text === 'or' || text === 'not')
    throw new ParseError(column, `a condition or a value is expected here, not ${shown(token)}`)
  const quantifier = quantifiers.find((how) => how === text)
  if (quantifier !== undefined) return quantified(reading, quantifier, column)
  if (text.toLowerCase() === 'violated' && reading.properties.length > 0)
    return violated(reading, column)
  if (text === 'true' || text === 'false')
    return part({ type: 'boolean', value: text === 'true' }, 'boolean')
  if (text === 'null') return part({ type: 'null' }, 'null')
  const role = roleWords.find((word) => word === text)
  if (role !== undefined) return part({ type: 'role', role }, 'role')
  if (progressStates.some((state) => state === text))
    return part({ type: 'progress', value: text }, 'progress')
  const name = clusterFieldNames.find((each) => each === text)
  if (name !== undefined) return part({ type: 'global', name }, 'number')
  const of = referenceOf(reading, text)
  if (of !== null) return ofServer(reading, of, column)
  throw new ParseError(column, whyUnknown(text))
}

function violated(reading: Reading, column: number): Part {
  expect(reading, '(', ' after “violated”')
  const name = take(reading)
  const property = findName(name.text, reading.properties)
  if (property === undefined)
    throw new ParseError(
      name.column,
      `${shown(name)} is not one of ${reading.properties.join(', ')}`,
    )
  expect(reading, ')')
  return { predicate: { type: 'violated', property }, kind: 'boolean', column }
}

function quantified(reading: Reading, how: Quantifier, column: number): Part {
  expect(reading, '(', ` after “${how}”`)
  let variable = defaultVariable
  const [name, colon] = [peek(reading), reading.tokens[reading.place + 1]]
  if (name.type === 'word' && colon?.text === ':') {
    if (!/^[A-Z]$/.test(name.text))
      throw new ParseError(name.column, 'a server that stands for each is one letter, such as “T”')
    variable = name.text
    reading.place += 2
  }
  if (reading.variables.includes(variable))
    throw new ParseError(
      name.column,
      `“${variable}” is taken further out: give this one a name, as in ${how}(T: …)`,
    )
  reading.variables.push(variable)
  const of = deeper(reading, column, either)
  reading.variables.pop()
  expect(reading, ')')
  if (of.kind !== 'boolean')
    throw new ParseError(of.column, `“${how}” looks for a condition, and this is ${nouns[of.kind]}`)
  const predicate = { type: 'quantifier', how, variable, of: of.predicate } as const
  return { predicate, kind: how === 'count' ? 'number' : 'boolean', column }
}

function referenceOf(reading: Reading, text: string): Reference | null {
  if (/^S[1-9][0-9]?$/.test(text)) return { type: 'one', server: serverId(text) }
  return reading.variables.includes(text) ? { type: 'variable', name: text } : null
}

function ofServer(reading: Reading, of: Reference, column: number): Part {
  if (!isNext(reading, '.'))
    return { predicate: { type: 'server', server: of }, kind: 'server', column }
  reading.place++
  const name = take(reading)
  if (name.type !== 'word')
    throw new ParseError(name.column, `a field is expected here, not ${shown(name)}`)
  const field = findServerField(name.text, 'logLength')
  if (field === undefined) throw new ParseError(name.column, whyNoField(name.text))
  const { kind: fieldKind, argument: takes } = serverFields[field]
  if (fieldKind === 'servers')
    throw new ParseError(name.column, `“${field}” is a list, which only “expect” lines can compare`)
  const kind = fieldKind === 'millis' ? 'number' : fieldKind === 'terms' ? 'text' : fieldKind
  if (takes === undefined) return { predicate: { type: 'field', of, field }, kind, column }
  const argument = fieldArgument(reading, field, takes)
  return { predicate: { type: 'field', of, field, argument }, kind, column }
}

/** `.S3` or `[S3]` for a peer, `.x` or `["x"]` for a key, `.2` or `[2]` for an index. */
function fieldArgument(
  reading: Reading,
  field: string,
  takes: 'peer' | 'key' | 'index',
): Reference | string {
  const isIndexed = isNext(reading, '[')
  const usage = {
    peer: `is of another server, as in S1.${field}.S3`,
    key: 'needs a key, as in S1.kv.x',
    index: `needs an index, as in S1.${field}.2`,
  }[takes]
  expect(reading, isIndexed ? '[' : '.', `: “${field}” ${usage}`)
  const token = take(reading)
  const { argument, what } = {
    peer: { argument: referenceOf(reading, token.text), what: 'a server' },
    key: { argument: token.type === 'text' ? token.text : null, what: 'a key in quotation marks' },
    index: { argument: isIndex(token.text) ? token.text : null, what: 'an index' },
  }[takes]
  if (argument === null)
    throw new ParseError(token.column, `${what} is expected here, not ${shown(token)}`)
  if (isIndexed) expect(reading, ']')
  return argument
}
