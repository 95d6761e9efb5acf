import { keywordOf } from './normalize'
import { statementParsers, typedLine } from './parse'
import { messageAliases, messageCodes } from './pattern'
import { messageVerbs } from './syntax'
import { columnAt, type Word } from './words'

/** A part of a line that an editor shows in a colour of its own. `from` and `to` count from 0. */
export interface Token {
  readonly from: number
  readonly to: number
  readonly kind: 'keyword' | 'server' | 'message' | 'key' | 'number' | 'comment'
}

/** The parts of a line that have a colour, from left to right, whether or not the line can be read. */
export function tokensOf(line: string): readonly Token[] {
  const { words, comment } = typedLine(1, line)
  const keyword = keywordOf(words[0])
  const hasMessages = [...messageVerbs, 'release', 'look', 'right', 'wrong'].includes(keyword)
  return [
    ...words.flatMap((word, i): readonly Token[] => {
      if (i > 0 && keyword === 'recording') return []
      if (i > 0) return partsOf(word, (hasMessages && i === 1) || /^inflight\./i.test(word.text))
      return statementParsers.has(keyword) ? [tokenAt(word, 0, word.text.length, 'keyword')] : []
    }),
    ...(comment === null
      ? []
      : [{ from: comment.column - 1, to: line.length, kind: 'comment' } as const]),
  ]
}

function partsOf(word: Word, hasMessages: boolean): readonly Token[] {
  const isText = /^["“„”«'‘]/.test(word.text)
  return [...word.text.matchAll(hasMessages && !isText ? partsWithMessages : parts)].flatMap(
    ({ groups = {}, index, 0: { length } }) => {
      const kind = kinds.find((each) => groups[each] !== undefined)
      return kind === undefined ? [] : [tokenAt(word, index, length, kind)]
    },
  )
}

function tokenAt(word: Word, index: number, length: number, kind: Token['kind']): Token {
  return { from: columnAt(word, index) - 1, to: columnAt(word, index + length - 1), kind }
}

const kinds = ['server', 'message', 'key', 'number'] as const

/** A key is what stands before `=` or `~`, or a field of a server. */
const parts = new RegExp(
  [
    String.raw`(?<server>(?<![a-z])S[1-9](?=S\d|\b))`,
    String.raw`(?<key>(?<=S\d\.)\w+|[^\s=~.,:|@!<>]+(?=[!<>]?=|~))`,
    String.raw`(?<number>(?<![\w.])\d+(?:\.\d+)?(?:m?s)?(?!\w))`,
  ].join('|'),
  'giu',
)

const messages = [...messageCodes, ...Object.keys(messageAliases)].join('|').replaceAll(' ', '')
const partsWithMessages = new RegExp(
  String.raw`(?<message>\b(?:${messages})\b)|${parts.source}`,
  'giu',
)
