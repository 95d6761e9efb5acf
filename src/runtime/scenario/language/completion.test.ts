import { describe, expect, it } from 'vitest'

import { completionsOf } from './completion'
import { parseScenario, statementParsers } from './parse'

const servers = 'cluster S1 S2 S3\nput A x=1 @S1\nmark before\n'

/** The choices for the word at the end, as a line shows them. */
function choicesFor(line: string, before = servers): readonly string[] {
  return completionsOf(before, line).flatMap(({ column, choices }) =>
    choices.map(({ text }) => line.slice(0, column - 1) + text),
  )
}

describe('the end of a line can be', () => {
  it.each([
    ['deliver R', 'deliver RV'],
    ['deliver RV|', 'deliver RV|RVR'],
    ['deliver RV ', 'deliver RV S1>'],
    ['deliver RV S1>', 'deliver RV S1>S2'],
    ['deliver RV S1>S2,', 'deliver RV S1>S2,S3'],
    ['crash ', 'crash S3'],
    ['crash S1 ', 'crash S1 losevote'],
    ['put B y=2 ', 'put B y=2 @S2'],
    ['put B y=2 @', 'put B y=2 @S2'],
    ['get B y @S1 ', 'get B y @S1 mode='],
    ['get B y @S1 mode=', 'get B y @S1 mode=lease'],
    ['opt ', 'opt prevote='],
    ['opt noop=true ', 'opt noop=true prevote='],
    ['opt backtrack=', 'opt backtrack=fast'],
    ['add ', 'add S4'],
    ['fork ', 'fork before'],
    ['expect ', 'expect S1.'],
    ['expect ', 'expect leader='],
    ['expect S1.', 'expect S1.term'],
    ['expect S1.role=', 'expect S1.role=leader'],
    ['expect S1.next.', 'expect S1.next.S2'],
    ['expect op.', 'expect op.A'],
    ['expect op.A=', 'expect op.A=ok'],
    ['expect inflight.', 'expect inflight.AE'],
    ['goal "Two" lea', 'goal "Two" leaders'],
    ['goal "Two" any(S.', 'goal "Two" any(S.role'],
  ])('%j: %j', (line, expected) => {
    expect(choicesFor(line)).toContain(expected)
  })

  it.each(['crash S1 # ', 'settle ', 'crash S1 S', 'opt noop=true noop', 'put ', 'put B'])(
    'nothing that is known: %j',
    (line) => {
      expect(
        choicesFor(line).filter((choice) => choice !== line && choice.startsWith(line)),
      ).toEqual([])
    },
  )

  it('only a keyword that can stand there', () => {
    const heads = [
      'title',
      'about',
      'source',
      'level',
      'minutes',
      'pace',
      'par',
      'moves',
      'show',
      'hide',
    ]
    expect(choicesFor('', '')).toEqual(['cluster', ...heads])
    expect(choicesFor('', 'cluster S1 S2 S3\n')).toContain('node')
    expect(choicesFor('', `${servers}settle\n`)).not.toContain('node')
    expect(choicesFor('')).toEqual(
      [...statementParsers.keys()].filter((word) => {
        const parsed = parseScenario(`${servers}${word}`)
        const sentences = parsed.type === 'bad' ? parsed.errors.map(({ column }) => column) : []
        return !sentences.includes(1)
      }),
    )
  })
})

it('choices are explained in the words of the description', () => {
  const meaning = (line: string, text: string) =>
    completionsOf(servers, line)
      .flatMap(({ choices }) => choices)
      .find((choice) => choice.text === text)?.means
  expect(meaning('', 'deliver')).toMatch(/^RV S2>S1: /)
  expect(meaning('deliver ', 'AE')).toBe('AppendEntries')
  expect(meaning('opt ', 'flow=')).toMatch(/\(false\)$/)
  expect(meaning('expect S1.', 'si')).toMatch(/snapshot/)
})
