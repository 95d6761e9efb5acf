import { describe, expect, it } from 'vitest'

import { judgeTrace } from '../judge'
import { replicated } from '../testing/trace-builder'

const json = (node: string, command: string) =>
  JSON.stringify({ ev: 'apply', node, index: 1, command })
const dict = (node: string, command: string) => json(node, command).replaceAll('"', "'")

describe.each([
  ['in a logger’s JSON', (text: string) => JSON.stringify({ level: 'INFO', msg: text })],
  ['in plain text', (text: string) => `DEBUG wrote ${text}`],
])('a dict %s', (_, logged) => {
  function verdictOf(...lines: string[]) {
    const t = replicated({ complete: true })
    t.commit()
    return judgeTrace([t.text().trimEnd(), ...lines].join('\n'))
  }

  it('that repeats a near event counts once', () => {
    const [a, b] = [json('a', 'x'), json('b', 'x')]
    const [echoA, echoB] = [logged(dict('a', 'x')), logged(dict('b', 'x'))]
    for (const lines of [
      [echoA, a, echoB, b],
      [a, echoA, b, echoB],
      [a, echoB, b],
      [a, b, echoA, echoB],
      [echoA, echoB, a, b],
    ])
      expect(verdictOf(...lines)).toMatchObject({
        result: 'nothing forbidden',
        read: { applies: 2 },
      })
  })

  it.each(['APPLY', 'applied'])('named %s is not taken for other output', (name) => {
    const lines = [dict('a', 'x'), dict('b', 'y')].map((each) =>
      logged(each.replace('apply', name)),
    )
    expect(verdictOf(...lines).result).not.toBe('nothing forbidden')
  })

  it('named applied is not taken for other output if it can’t be parsed', () => {
    const line = logged("{'ev': 'applied', 'node': 'a', 'index': 1, 'command': <Put>}")
    expect(verdictOf(line).result).toBe('cannot be judged')
  })

  it('that repeats nothing keeps the trace from passing', () => {
    expect(verdictOf(json('a', 'x'), logged(dict('b', 'y')))).toMatchObject({
      result: 'cannot be judged',
      problems: [expect.stringContaining('both as JSON and as a dict')],
    })
  })
})
