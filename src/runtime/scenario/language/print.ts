import { defaultClientOptions } from '../../../core/client/client'
import { fieldsOf } from '../../../core/kv/operation'
import { spellings } from '../../../core/kv/spelling'
import { unreachable } from '../../../core/lib/assert'
import type { Expectation } from './expectation'
import type { Link, Pattern, Servers } from './pattern'
import type {
  DiskFault,
  LessonStatement,
  LogTerm,
  NodeSetting,
  Read,
  Registration,
  Scenario,
  ScenarioLine,
  Statement,
  Target,
  Write,
  WriteOperation,
} from './syntax'

/**
 * Prints a scenario. Parsing the text gives the same scenario again.
 *
 * Every value has one spelling. Words are placed at the columns that their line remembers, so a
 * file is printed as it was written, with tabs as spaces. A word without a column, or without room
 * for it, follows after one space.
 */
export function printScenario({ lines }: Scenario): string {
  return lines.map((line) => `${printLine(line)}\n`).join('')
}

export function printLine({ statement, columns, comment }: ScenarioLine): string {
  const words = statement === null ? [] : wordsOf(statement)
  const said = words.reduce((text, word, i) => {
    const least = i === 0 ? 0 : text.length + 1
    return text.padEnd(Math.max(least, (columns[i] ?? 0) - 1)) + word
  }, '')
  return comment === null ? said : `${said.padEnd(comment.column - 1)}#${comment.text}`
}

/** A statement as the words of its line. */
export function wordsOf(statement: Statement): readonly string[] {
  switch (statement.type) {
    case 'cluster':
    case 'spare':
    case 'timeout':
      return [statement.type, ...statement.servers]
    case 'opt':
      return ['opt', ...statement.settings.map(({ key, value }) => `${key}=${value ?? 'none'}`)]
    case 'node':
      return ['node', statement.server, ...statement.settings.map(printSetting)]
    case 'ready':
    case 'settle':
      return [statement.type]
    case 'release':
      return ['release', ...(statement.pattern === null ? [] : printPattern(statement.pattern))]
    case 'deliver':
    case 'drop':
    case 'hold':
    case 'dup':
      return [statement.type, ...printPattern(statement.pattern)]
    case 'crash':
      return ['crash', statement.server, ...statement.faults.map(printFault)]
    case 'hb':
    case 'restart':
    case 'checkquorum':
    case 'snapshot':
    case 'abort':
    case 'complete':
    case 'freeze':
    case 'thaw':
    case 'promote':
    case 'demote':
    case 'remove':
      return [statement.type, statement.server]
    case 'disk':
      return ['disk', statement.server, statement.isFull ? 'full' : 'ok']
    case 'add':
      return ['add', statement.server, ...(statement.as === 'voter' ? [] : ['as=learner'])]
    case 'part':
      return ['part', statement.groups.map((group) => group.join(',')).join('|')]
    case 'cut':
    case 'heal':
      return [statement.type, ...statement.links.map(printLink)]
    case 'read':
    case 'write':
    case 'register':
      return printRequest(statement)
    case 'wait':
    case 'run':
    case 'seed':
    case 'mark':
    case 'fork':
    case 'recording':
    case 'event':
      return [statement.type, printArgument(statement)]
    case 'clock':
      return ['clock', statement.server, `rate=${statement.ratePerMille / 1000}`]
    case 'transfer':
      return ['transfer', `${statement.from}>${statement.to}`]
    case 'conf':
    case 'joint':
      return [statement.type, statement.server, statement.voters.join(',')]
    case 'setconf':
      return ['setconf', statement.servers.join(','), statement.voters.join(',')]
    case 'expect':
      return ['expect', ...statement.expectations.map(printExpectation)]
    default:
      return printLesson(statement)
  }
}

type WithOneArgument = 'wait' | 'run' | 'seed' | 'mark' | 'fork' | 'recording' | 'event'

function printArgument(statement: Extract<Statement, { readonly type: WithOneArgument }>): string {
  switch (statement.type) {
    case 'wait':
      return String(statement.duration / 1000)
    case 'run':
      return `${statement.duration / 1_000_000}s`
    case 'seed':
      return String(statement.seed)
    case 'recording':
      return statement.data
    case 'event':
      return String(statement.event)
    default:
      return statement.name
  }
}

function printLabel({ which, rule }: Extract<Statement, { readonly type: 'label' }>): string[] {
  const setting = (key: string, ...values: readonly (number | undefined)[]) => {
    const texts = values.flatMap((n) => (n === undefined ? [] : Math.round(n * 1000) / 1000))
    return texts.length === 0 ? [] : [`${key}=${[...new Set(texts)].join('-')}`]
  }
  return [
    'label',
    which.type === 'one' ? `${which.from}>${which.to}` : which.type,
    ...setting('loss', rule?.lossPercent),
    ...setting('dup', rule?.duplicatePercent),
    ...setting('delay', rule?.delayMinMs, rule?.delayMaxMs),
  ]
}

function printLesson(statement: LessonStatement): readonly string[] {
  switch (statement.type) {
    case 'title':
    case 'about':
    case 'hint':
    case 'code':
    case 'source':
    case 'say':
    case 'ask':
    case 'pick':
    case 'order':
    case 'skip':
      return [statement.type, `"${statement.text}"`]
    case 'level':
    case 'minutes':
    case 'pace':
    case 'par':
    case 'moves':
      return [statement.type, String(statement.count)]
    case 'goal':
    case 'lost':
      return [
        statement.type,
        `"${statement.text}"`,
        ...(statement.condition.match(/(?:"[^"]*"|\S)+/g) ?? []),
      ]
    case 'step': {
      const { name, was } = statement
      return ['step', name, ...(was.length > 0 ? [`was=${was.join(',')}`] : [])]
    }
    case 'show':
    case 'hide':
      return [statement.type, ...statement.parts]
    case 'label':
      return printLabel(statement)
    case 'suppose': {
      const { leader, voters, entry, log } = statement
      const terms = log === null ? [] : [`log=${log.terms.join(',')}`]
      return ['suppose', leader, voters.join(','), ...wordsOfTarget(entry), ...terms]
    }
    case 'look':
      return ['look', ...wordsOfTarget(statement.at)]
    case 'right':
    case 'wrong': {
      const { type, answer, why } = statement
      if (typeof answer === 'string') return [type, `"${answer}"`, `"${why}"`]
      const said = answer.type === 'log' ? [`log=${answer.terms.join(',')}`] : wordsOfTarget(answer)
      return [type, ...said, `"${why}"`]
    }
    default:
      return unreachable(statement)
  }
}

/** `S1`, `S1>S2`, `S1.log[2]` or `RV S1>S2` */
function wordsOfTarget(target: Target): readonly string[] {
  switch (target.type) {
    case 'server':
      return [target.server]
    case 'link':
      return [`${target.a}>${target.b}`]
    case 'entry':
      return [`${target.server}.log[${target.index}]`]
    case 'message':
      return [target.code, `${target.from}>${target.to}`]
    default:
      return unreachable(target)
  }
}

/** A client's request as words. */
function printRequest(statement: Read | Write | Registration): readonly string[] {
  const to = `@${statement.server}`
  switch (statement.type) {
    case 'read': {
      const { name, key, mode, seq } = statement
      const words = ['get', name, key, to]
      if (mode !== null) words.push(`mode=${mode}`)
      if (seq !== undefined) words.push(`seq=${seq}`)
      return words
    }
    case 'write': {
      const { name, operation, seq } = statement
      const [word, ...values] = printOperation(operation)
      return [word, name, ...values, to, ...(seq === null ? [] : [`seq=${seq}`])]
    }
    case 'register': {
      const { client, limit } = statement
      const isUsual = limit === defaultClientOptions.maxSessions
      return ['register', client, to, ...(isUsual ? [] : [`limit=${limit}`])]
    }
  }
}

function printSetting({ key, value }: NodeSetting): string {
  return `${key}=${key === 'log' ? value.map(printEntry).join(',') : String(value ?? '-')}`
}

function printEntry({ term, put }: LogTerm): string {
  return put === null ? String(term) : `${term}:${put.key}~${put.value}`
}

function printFault(fault: DiskFault): string {
  return fault.type === 'lose' ? `lose=${fault.entries}` : fault.type
}

/** The first word of the line, and what stands between the request's name and the server: `x=1 2`. */
function printOperation(operation: WriteOperation): readonly [string, ...string[]] {
  const given: Readonly<Record<string, string | number | null>> = operation
  const [first, ...rest] = fieldsOf(operation.type).flatMap(([name, kind]) =>
    kind === 'amount' && given[name] === 1 ? [] : [String(given[name] ?? 'nil')],
  )
  const { key, type } = operation
  return [spellings[type].word, first === undefined ? key : `${key}=${first}`, ...rest]
}

function printExpectation({ key, operator, value }: Expectation): string {
  return `${key.text}${operator}${value}`
}

/** `S1>S2,S3` */
function printLink({ from, to }: Link): string {
  return `${printSide(from)}>${printSide(to)}`
}

/** `RV|AE S1>* nth=2`: one to three words. */
export function printPattern({ types, link, nth }: Pattern): readonly string[] {
  return [
    types === '*' ? '*' : types.join('|'),
    ...(link === null ? [] : [printLink(link)]),
    ...(nth === null ? [] : [`nth=${nth}`]),
  ]
}

function printSide(servers: Servers): string {
  return servers === '*' ? '*' : servers.join(',')
}
