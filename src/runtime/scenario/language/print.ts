import { defaultClientOptions } from '../../../core/client/client'
import { fieldsOf } from '../../../core/kv/operation'
import { spellings } from '../../../core/kv/spelling'
import type { Link, Pattern, Servers } from './pattern'
import type {
  DiskFault,
  LogAnswer,
  LogTerm,
  NodeSetting,
  Read,
  Registration,
  ScenarioLine,
  Statement,
  Target,
  Write,
  WriteOperation,
} from './syntax'

/**
 * Prints a line of a scenario. Parsing the text gives the same line again.
 *
 * Every value has one spelling. Words are placed at the columns that their line remembers, so a
 * file is printed as it was written, with tabs as spaces. A word without a column, or without room
 * for it, follows after one space.
 */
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
  if (statement.type === 'read' || statement.type === 'write') return printRequest(statement)
  const print = printers[statement.type] as Printer<Statement>
  return [statement.type, ...print(statement)]
}

type Printer<Printed> = (statement: Printed) => readonly string[]

const server: Printer<{ readonly server: string }> = (s) => [s.server]
const pattern: Printer<{ readonly pattern: Pattern | null }> = (s) =>
  s.pattern === null ? [] : printPattern(s.pattern)
const text: Printer<{ readonly text: string }> = (s) => [`"${s.text}"`]
const count: Printer<{ readonly count: number }> = (s) => [String(s.count)]

/** The words after each keyword. */
const printers: {
  readonly [Type in Exclude<Statement['type'], 'read' | 'write'>]: Printer<
    Statement & { readonly type: Type }
  >
} = {
  cluster: (s) => s.servers,
  spare: (s) => s.servers,
  seed: (s) => [String(s.seed)],
  node: (s) => [s.server, ...s.settings.map(printSetting)],
  ready: () => [],
  opt: (s) => s.settings.map(({ key, value }) => `${key}=${value ?? 'none'}`),
  setconf: (s) => [s.servers.join(','), s.voters.join(',')],
  timeout: (s) => s.servers,
  hb: server,
  checkquorum: server,
  wait: (s) => [String(s.duration / 1000)],
  run: (s) => [`${s.duration / 1_000_000}s`],
  clock: (s) => [s.server, `rate=${s.ratePerMille / 1000}`],
  deliver: pattern,
  drop: pattern,
  hold: pattern,
  dup: pattern,
  release: pattern,
  settle: () => [],
  part: (s) => [s.groups.map((group) => group.join(',')).join('|')],
  cut: (s) => s.links.map(printLink),
  heal: (s) => s.links.map(printLink),
  register: printRegistration,
  crash: (s) => [s.server, ...s.faults.map(printFault)],
  restart: server,
  freeze: server,
  thaw: server,
  disk: (s) => [s.server, s.isFull ? 'full' : 'ok'],
  complete: server,
  snapshot: server,
  transfer: (s) => [`${s.from}>${s.to}`],
  abort: server,
  add: (s) => (s.as === 'voter' ? [s.server] : [s.server, 'as=learner']),
  promote: server,
  demote: server,
  remove: server,
  conf: (s) => [s.server, s.voters.join(',')],
  joint: (s) => [s.server, s.voters.join(',')],
  mark: (s) => [s.name],
  fork: (s) => [s.name],
  expect: (s) => s.expectations.map(({ key, operator, value }) => key.text + operator + value),
  recording: (s) => [s.data],
  event: (s) => [String(s.event)],
  title: text,
  about: text,
  source: text,
  level: count,
  minutes: count,
  pace: count,
  show: (s) => s.parts,
  hide: (s) => s.parts,
  section: text,
  say: text,
  step: (s) => (s.was.length === 0 ? [s.name] : [s.name, `was=${s.was.join(',')}`]),
  code: text,
  look: (s) => wordsOfTarget(s.at),
  label: printLabel,
  suppose: (s) => [
    s.leader,
    s.voters.join(','),
    ...wordsOfTarget(s.entry),
    ...(s.log === null ? [] : wordsOfTarget(s.log)),
  ],
  skip: text,
  ask: text,
  pick: text,
  order: text,
  right: printAnswer,
  wrong: printAnswer,
  goal: printGoal,
  lost: printGoal,
  hint: text,
  par: count,
  moves: count,
}

function printLabel({ which, rule }: Extract<Statement, { readonly type: 'label' }>): string[] {
  const setting = (key: string, ...values: readonly (number | undefined)[]) => {
    const texts = values.flatMap((n) => (n === undefined ? [] : Math.round(n * 1000) / 1000))
    return texts.length === 0 ? [] : [`${key}=${[...new Set(texts)].join('-')}`]
  }
  return [
    which.type === 'one' ? `${which.from}>${which.to}` : which.type,
    ...setting('loss', rule?.lossPercent),
    ...setting('dup', rule?.duplicatePercent),
    ...setting('delay', rule?.delayMinMs, rule?.delayMaxMs),
  ]
}

function printAnswer({ answer, why }: Extract<Statement, { readonly why: string }>): string[] {
  return [...(typeof answer === 'string' ? [`"${answer}"`] : wordsOfTarget(answer)), `"${why}"`]
}

function printGoal(goal: Extract<Statement, { readonly condition: string }>): string[] {
  return [`"${goal.text}"`, ...(goal.condition.match(/(?:"[^"]*"|\S)+/g) ?? [])]
}

function printRegistration({ client, server, limit }: Registration): string[] {
  const isUsual = limit === defaultClientOptions.maxSessions
  return [client, `@${server}`, ...(isUsual ? [] : [`limit=${limit}`])]
}

/** `S1`, `S1>S2`, `S1.log[2]`, `RV S1>S2` or `log=1,1,2` */
function wordsOfTarget(target: Target | LogAnswer): readonly string[] {
  switch (target.type) {
    case 'server':
      return [target.server]
    case 'link':
      return [`${target.a}>${target.b}`]
    case 'entry':
      return [`${target.server}.log[${target.index}]`]
    case 'message':
      return [target.code, `${target.from}>${target.to}`]
    case 'log':
      return [`log=${target.terms.join(',')}`]
  }
}

/** A client's read or write, whose keyword is that of its operation. */
function printRequest(statement: Read | Write): readonly string[] {
  const [keyword, ...values] =
    statement.type === 'read' ? ['get', statement.key] : printOperation(statement.operation)
  const words = [keyword, statement.name, ...values, `@${statement.server}`]
  if (statement.type === 'read' && statement.mode !== null) words.push(`mode=${statement.mode}`)
  if (statement.seq != null) words.push(`seq=${statement.seq}`)
  return words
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
