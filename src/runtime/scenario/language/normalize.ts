import { scenarioNames } from '../../../core/invariants/scenario-names'
import { invisible } from '../../../core/lib/find-name'
import { traitsOf } from './keywords'
import { optionAliases } from './options'
import { messageAliases } from './pattern'
import { columnAt, lineOfWords, part, split, textLine, type TextLine, type Word } from './words'

/** Other words for keywords. */
export const keywordAliases: Readonly<Record<string, string>> = {
  assert: 'expect',
  delete: 'del',
  duplicate: 'dup',
  heartbeat: 'hb',
  increment: 'incr',
  kill: 'crash',
  option: 'opt',
  options: 'opt',
  partition: 'part',
  set: 'put',
  sleep: 'wait',
  unfreeze: 'thaw',
}

/**
 * Splits a line as people type it into the words that the parser expects: `Cut: S1 -> S2, S3;` becomes `Cut` and
 * `S1->S2,S3`. It only moves the borders of words and leaves characters out. Each character keeps its column. Other
 * spellings of a word are the business of its reader.
 */
export function normalizeLine(
  number: number,
  text: string,
  isRequest: (keyword: string) => boolean,
): TextLine {
  if (/^\s*(`{3,}|~{3,})\s*[\w-]*\s*$/.test(text)) return lineOfWords(number, [], null)
  const line = textLine(number, text)
  const visible = line.words.map(withoutInvisible).filter(isFilled)
  const keyword = keywordOf(visible[0])
  // Before the server of a request, `//` can be a key or a value.
  const from = isRequest(keyword) ? visible.findIndex((word) => word.text.startsWith('@')) : 0
  const slashes = visible.find((word, i) => i >= from && word.text.startsWith('//'))
  const comment = slashes
    ? { column: slashes.column, text: text.slice(slashes.column + 1).trimEnd() }
    : line.comment
  const spoken = slashes ? visible.slice(0, visible.indexOf(slashes)) : visible
  const ended = spoken
    .map((word, i) => (i === spoken.length - 1 ? trimEnd(word, /;$/) : word))
    .filter(isFilled)
  const [first, ...rest] = isRequest(keyword) ? ended : joinPhrases(ended)
  if (first === undefined) return lineOfWords(number, [], comment)
  const words = isRequest(keyword) ? requestWords(rest) : argumentWords(keyword, rest)
  return lineOfWords(number, [trimEnd(first, /(?<=.):$/), ...words], comment)
}

/** The keyword that a first word stands for, if there is such a keyword. */
export function keywordOf(word: Word | undefined): string {
  const text = (word?.text ?? '').toLowerCase().replaceAll(/(?<=[a-z])([-_](?=[a-z])|:$)/g, '')
  return Object.hasOwn(keywordAliases, text) ? (keywordAliases[text] ?? text) : text
}

/** `x = 1 @ S1`. Commas stay, because they can be part of a value. */
function requestWords(words: readonly Word[]): readonly Word[] {
  return joinWhere(
    words,
    (a, b) =>
      a === '@' ||
      (b.startsWith('=') && !a.includes('=')) ||
      (/^[^=]+=$/.test(a) && !b.startsWith('@')),
  )
}

function argumentWords(keyword: string, words: readonly Word[]): readonly Word[] {
  if (keyword === 'goal' || keyword === 'lost') return words
  if (traitsOf(keyword).hasText)
    return joinWhere(
      words,
      (a, b) => (/^S\d\W*$/i.test(a) && isAroundOperator(a, b, '')) || continuesLogAnswer(a, b),
    )
  const joined = joinWhere(words, isAroundOperator)
  if (['cluster', 'spare', 'timeout', 'crash', 'opt', 'show', 'hide'].includes(keyword))
    return joined.flatMap((word) => split(word, /,(?!\d)/)).filter(isArgument)
  const lists = joinWhere(joined, continuesList).map((word, i, all) =>
    i < all.length - 1 ? trimEnd(word, /[,;]$/) : word,
  )
  return lists.filter(keyword === 'expect' ? isArgument : isFilled)
}

const operator = /[=<>≠≤≥→↔]/

function isAroundOperator(a: string, b: string, next: string): boolean {
  if (/^([=<>≠≤≥→↔|~+,\]}]|!=|[-–—]+>)/.test(b)) return true
  if (/(^|[=<>≤≥])[\d.]+$/.test(a) && /^(ms|s|sec|seconds?|milliseconds?),?$/i.test(b)) return true
  // An empty log has nothing behind its `=`.
  if (a.endsWith('=')) return !operator.test(b) && !/^[=!<>≠≤≥]/.test(next)
  return /[<>≠≤≥→↔|]$/.test(a) || (/[~+:[{]$/.test(a) && !operator.test(b))
}

/** `log = [1, 2]` */
function continuesLogAnswer(a: string, b: string): boolean {
  return /^log(=(.*[[,])?)?$/i.test(a) && /^[=[\]\d]/.test(b)
}

/** Whether a comma stands inside a list, as in `log=1, 2`, and not between two arguments. */
function continuesList(a: string, b: string): boolean {
  if (!a.endsWith(',') || /^and$/i.test(b)) return false
  if (/S\d,$/i.test(a) !== /^(S\d|\*)/i.test(b)) return false
  if (operator.test(a)) return !operator.test(b)
  return !b.includes('=')
}

/** The names with spaces that the page prints, longest first. */
const phrases = [
  ...Object.keys({ ...optionAliases, ...messageAliases, ...scenarioNames }),
  'one term',
  'one entry',
  'through the log',
]
  .filter((name) => name.includes(' '))
  .toSorted((a, b) => b.length - a.length)
const phrase = new RegExp(String.raw`\b(${phrases.join('|')})\b`, 'gi')

function joinPhrases(words: readonly Word[]): readonly Word[] {
  const text = words.map((word) => (word.text.includes(' ') ? '"' : word.text)).join(' ')
  if (text.search(phrase) < 0) return words
  const groups = text.replace(phrase, (name) => name.replaceAll(' ', '\n')).split(' ')
  let taken = 0
  return groups.flatMap((group) => {
    const parts = words.slice(taken, (taken += group.split('\n').length))
    return parts.length > 1 ? parts.reduce((a, b) => concat(trimEnd(a, /,$/), b)) : parts
  })
}

function joinWhere(
  words: readonly Word[],
  isJoined: (a: string, b: string, next: string) => boolean,
): readonly Word[] {
  const groups: Word[][] = []
  let text = ''
  for (const [i, word] of words.entries()) {
    if (i === 0 || !isJoined(text, word.text, words[i + 1]?.text ?? '')) {
      groups.push([])
      text = ''
    }
    groups.at(-1)?.push(word)
    text += word.text
  }
  return groups.map((group) => concat(...group))
}

function concat(...parts: readonly Word[]): Word {
  const last = parts.at(-1) ?? { text: '', column: 1 }
  if (parts.length <= 1) return last
  const columns = parts.flatMap((word) =>
    Array.from({ length: word.text.length }, (_, i) => columnAt(word, i)),
  )
  columns.push(columnAt(last, last.text.length))
  return { text: parts.map(({ text }) => text).join(''), column: columns[0] ?? 1, columns }
}

/** A text in quotation marks stays as it is. */
function withoutInvisible(word: Word): Word {
  return word.text.search(invisible) < 0 || /^".*"$/s.test(word.text)
    ? word
    : concat(...split(word, invisible))
}

function trimEnd(word: Word, lastCharacter: RegExp): Word {
  return lastCharacter.test(word.text) ? part(word, 0, word.text.length - 1) : word
}

const isFilled = ({ text }: Word): boolean => text !== ''
const isArgument = ({ text }: Word): boolean => !/^(and|&&|)$/i.test(text)
