import { describe, expect, it } from 'vitest'

import { parseCommand } from './parse-command'

describe('a command line', () => {
  it.each([
    ['put x 7', { type: 'put', key: 'x', value: '7' }],
    ['  PUT   x   7  ', { type: 'put', key: 'x', value: '7' }],
    ['put x=7', { type: 'put', key: 'x', value: '7' }],
    ['put x= 7', { type: 'put', key: 'x', value: '7' }],
    ['put "x=" 7', { type: 'put', key: 'x=', value: '7' }],
    ['put x = 7', { type: 'put', key: 'x', value: '7' }],
    ['put x="a b"', { type: 'put', key: 'x', value: 'a b' }],
    ["put x='a b'", { type: 'put', key: 'x', value: 'a b' }],
    ['put x =7', { type: 'put', key: 'x', value: '7' }],
    ['put "my key"=7', { type: 'put', key: 'my key', value: '7' }],
    ["put q name='bob'", { type: 'put', key: 'q', value: "name='bob'" }],
    ['put "a=b" "="', { type: 'put', key: 'a=b', value: '=' }],
    ['put “my key” ‘it’s so’', { type: 'put', key: 'my key', value: 'it’s so' }],
    ['\u200bput x\u200b "\u200b" \u200b', { type: 'put', key: 'x', value: '\u200b' }],
    ['cas x=1 2', { type: 'cas', key: 'x', expected: '1', value: '2' }],
    ['incr x=5', { type: 'increment', key: 'x', by: 5 }],
    ['get x', { type: 'get', key: 'x' }],
    ['append x y', { type: 'append', key: 'x', value: 'y' }],
    ['del x', { type: 'delete', key: 'x' }],
    ['exists x', { type: 'exists', key: 'x' }],
    ['cas x 1 2', { type: 'cas', key: 'x', expected: '1', value: '2' }],
    ['cas x - 2', { type: 'cas', key: 'x', expected: null, value: '2' }],
    ['cas x "-" 2', { type: 'cas', key: 'x', expected: '-', value: '2' }],
    ['incr x', { type: 'increment', key: 'x', by: 1 }],
    ['incr x -3', { type: 'increment', key: 'x', by: -3 }],
    ['put "my key" \'two words\'', { type: 'put', key: 'my key', value: 'two words' }],
    ['put x "a \\"quoted\\" word"', { type: 'put', key: 'x', value: 'a "quoted" word' }],
    ['put x ""', { type: 'put', key: 'x', value: '' }],
    ['put x=""', { type: 'put', key: 'x', value: '' }],
    ["put x it's", { type: 'put', key: 'x', value: "it's" }],
    ['put x "@S2"', { type: 'put', key: 'x', value: '@S2' }],
    ['put x＝1', { type: 'put', key: 'x', value: '1' }],
    ['ｐｕｔ\u3000ｘ\u3000＝\u3000１', { type: 'put', key: 'x', value: '1' }],
    ['put 名前＝太郎！', { type: 'put', key: '名前', value: '太郎！' }],
    ['incr n ５', { type: 'increment', key: 'n', by: 5 }],
    ['incr n ー５', { type: 'increment', key: 'n', by: -5 }],
    ['put z «a b»', { type: 'put', key: 'z', value: 'a b' }],
    ['put z＝「１\u3000"２" \\」', { type: 'put', key: 'z', value: '１\u3000"２" \\' }],
    ['put ＂a b＂ ”c d”', { type: 'put', key: 'a b', value: 'c d' }],
    ['put x＝"１＝«a b»"', { type: 'put', key: 'x', value: '１＝«a b»' }],
    // These are commands as they stand.
    ['put x １', { type: 'put', key: 'x', value: '１' }],
    ['put a＝b «c»', { type: 'put', key: 'a＝b', value: '«c»' }],
  ])('%s', (line, operation) => {
    expect(parseCommand(line)).toEqual({ type: 'command', operation, server: null, mode: null })
  })

  it.each([
    ['get x local', 'local'],
    ['get x LEASE', 'lease'],
    ['get x readindex @S2', 'readIndex'],
    ['get x mode=read-index', 'readIndex'],
    ['get x log', 'log'],
  ])('%s says how it is answered', (line, mode) => {
    expect(parseCommand(line)).toMatchObject({ operation: { type: 'get', key: 'x' }, mode })
  })

  it('finds the key after a server', () => {
    expect(parseCommand('put @S2 x=1')).toEqual(parseCommand('put x 1 @S2'))
  })

  it('reads a server after a full-width equals sign as a server', () => {
    expect(parseCommand('put x＝1 ＠S2')).toEqual(parseCommand('put x=1 @S2'))
  })

  it.each(['get x @s2', 'get x ＠Ｓ２'])('%s asks the server that is named', (line) => {
    expect(parseCommand(line)).toEqual({
      type: 'command',
      operation: { type: 'get', key: 'x' },
      server: 'S2',
      mode: null,
    })
  })

  it.each([
    ['', 'Type a command: '],
    ['fly x', 'Unknown command “fly”.'],
    ['ptu x 1', 'Unknown command “ptu”. Did you mean put'],
    ['put x', 'put takes a key and a value'],
    [
      'put x two words',
      'put takes a key and a value: put x 7. Put quotes around spaces, as in "two words".',
    ],
    ['del x=1', 'del takes one key: del x. Put quotes around a key that contains =.'],
    ['del x=', 'del takes one key: del x. Put quotes around a key that contains =.'],
    ['get leader=S1', 'get takes one key: .* Put quotes around a key that contains =.'],
    ['get', 'get takes one key'],
    ['get x y', 'The read mode is'],
    ['get x constructor', 'The read mode is'],
    ['get x local y', 'get takes one key'],
    ['cas x 1', 'cas takes a key'],
    ['exists', 'exists takes one key: exists x'],
    ['exists x local', 'exists takes one key'],
    ['incr x 1.5', 'incr needs a whole number'],
    ['put x "open', 'A closing quote is missing.'],
    ['get x @S1 @S2', 'Name only one server'],
  ])('%s is answered with a sentence', (line, start) => {
    const parsed = parseCommand(line)
    expect(parsed.type === 'problem' && parsed.text).toMatch(new RegExp(`^${start}`))
  })

  it.each(['put e=', 'append e= @S2', 'put e＝', 'put e =', 'incr e='])(
    '%s is told that its value is missing',
    (line) => {
      const parsed = parseCommand(line)
      expect(parsed.type === 'problem' && parsed.text).toBe('A value is missing after “e=”.')
    },
  )

  it.each([
    ['put x two words', true],
    ['put x=two words', true],
    ['put x', false],
    ['cas x 1', false],
  ])('%s is told about quotes only if it has too many words', (line, isTold) => {
    const parsed = parseCommand(line)
    expect(parsed.type === 'problem' && parsed.text.includes('quotes')).toBe(isTold)
  })

  it.each(['fly x', 'put x 1 S2', 'put x 1 to s2', 'put x 1 @ S2', 'put x 1 @2', 'get x S2'])(
    '%s is told how to name a server',
    (line) => {
      const parsed = parseCommand(line)
      expect(parsed.type === 'problem' && parsed.text).toContain('@S1')
    },
  )
})
