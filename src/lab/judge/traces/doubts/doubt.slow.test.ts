import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { CannotJudge } from '../../../../core/lib/cannot-judge'
import { judgeTrace } from '../judge'
import { parseMapping } from '../importer/mapping'
import { TraceBuilder } from '../testing/trace-builder'
import { anyEdit, type Edit, type Lines, oneView } from '../testing/trace-edits'
import { isObject, type JsonObject } from '../trace'
import type { RuleName, Verdict } from '../verdict'

/** Two leaders, pre-votes for two servers, a restart and a repaired log. `mistake` comes at the end. */
function run(mistake: (t: TraceBuilder) => unknown = () => {}): Lines {
  const t = new TraceBuilder({ compacts: false })
  for (const voter of ['b', 'c']) t.elect('a', voter, 1)
  t.accept(t.append('a', 'b', 1, [0, 0], [1]))
  t.accept(t.append('a', 'b', 1, [1, 1], [{ term: 1, command: 'y' }], 1))
  t.apply('a', 1)
  t.restart('a')
  t.apply('a', 1)
  for (const server of ['a', 'b'])
    t.grant(t.send(server, 'c', { term: 2, lastLogIndex: 2, lastLogTerm: 1, preVote: true }))
  t.grant(t.stand('b', 'c', 2, [2, 1]))
  t.undelivered(t.stand('b', 'a', 2, [2, 1]))
  t.refuse(t.append('b', 'c', 2, [2, 1], [2], 1))
  t.accept(t.append('b', 'c', 2, [0, 0], [1, { term: 1, command: 'y' }, 2], 1))
  t.accept(t.append('b', 'a', 2, [2, 1], [2], 3))
  t.accept(t.append('b', 'c', 2, [3, 2], [], 3))
  mistake(t)
  return t.lines.map(({ body, ...line }, at) => ({
    ...line,
    t: at,
    ...(isObject(body) && { body: { type: typeOf(body), ...body } }),
  }))
}

const typeOf = (body: JsonObject): string =>
  ('lastLogIndex' in body || 'voteGranted' in body ? 'RequestVote' : 'AppendEntries') +
  ('voteGranted' in body || 'success' in body ? 'Reply' : '')

const mistakes: readonly (readonly [RuleName, (t: TraceBuilder) => unknown])[] = [
  ['two-votes', (t) => t.grant(t.stand('a', 'c', 2, [3, 2]))],
  ['two-leaders', (t) => t.append('a', 'c', 2, [3, 2], [], 3)],
  ['commit-without-majority', (t) => t.append('b', 'c', 2, [3, 2], [2], 4)],
  [
    'accepts-mismatch',
    (t) => [
      t.undelivered(t.append('b', 'c', 2, [3, 2], [2], 3)),
      t.accept(t.append('b', 'c', 2, [4, 2], [], 3)),
    ],
  ],
  [
    'vote-for-stale-log',
    (t) => [t.accept(t.append('b', 'c', 2, [3, 2], [2], 3)), t.grant(t.stand('a', 'c', 3, [3, 2]))],
  ],
  ['forgets-entries', (t) => t.refuse(t.append('b', 'c', 2, [3, 2], [], 3))],
  ['term-falls', (t) => t.accept(t.append('b', 'c', 2, [3, 2], [], 3), { term: 1 })],
]

function verdictOf(lines: Lines, edits: readonly Edit[], omitsZero: boolean): Verdict | null {
  const edited = edits.reduce((each, { apply }) => apply(each), lines)
  try {
    return judgeTrace(
      edited.map((line) => JSON.stringify(line)).join('\n'),
      parseMapping({ omitsZero }),
    )
  } catch (error) {
    if (error instanceof CannotJudge) return null
    throw error
  }
}

/** What a verdict says was not read or not checked. */
const caveatsOf = ({ remarks, notApplied, skipped }: Verdict): string[] => [
  ...remarks.map(({ name }) => name),
  ...notApplied.map(({ reason }) => reason),
  ...Object.entries(skipped).map((each) => each.join()),
]

describe('a verdict rests only on what was read', () => {
  const correct = run()
  const options = { seed: 1, numRuns: 400 }

  it('the runs are what they claim to be', () => {
    expect(verdictOf(correct, [], false)?.result).toBe('nothing forbidden')
    for (const [rule, mistake] of mistakes)
      expect(verdictOf(run(mistake), [], false)?.finding?.rule).toBe(rule)
  })

  it('a correct run is never accused, however it is written', async () => {
    const edits = fc.array(fc.oneof({ arbitrary: anyEdit, weight: 10 }, oneView), {
      minLength: 1,
      maxLength: 2,
    })
    const property = fc.property(edits, fc.boolean(), (drawn, omitsZero) => {
      expect(verdictOf(correct, drawn, omitsZero)?.finding ?? null).toBeNull()
    })
    await fc.assert(property, options)
  })

  it('a correct run without any set of its lines is never accused without an assumption', async () => {
    const withoutRe = correct.map((line) => ({ ...line, re: undefined }))
    let accused = 0
    const property = fc.property(
      fc.oneof(fc.subarray([...correct]), fc.subarray(withoutRe)),
      (lines) => {
        const finding = verdictOf(lines, [], false)?.finding
        if (!finding) return
        accused++
        expect(finding.assumes).toContain('no-missing-lines')
      },
    )
    await fc.assert(property, { ...options, numRuns: 3000 })
    expect(accused, 'runs in which the missing lines led to a finding').toBeGreaterThan(0)
  })

  it('a numbered run that its recorder vouches for is never accused if lines are removed later', async () => {
    const [start, ...rest] = correct.map((line, seq) => ({ ...line, seq }))
    const property = fc.property(fc.subarray(rest), (lines) => {
      expect(verdictOf([{ ...start, complete: true }, ...lines], [], false)?.finding).toBeNull()
    })
    await fc.assert(property, options)
  })

  it('a wrong run never passes without a word about what was left unread', async () => {
    const usual = caveatsOf(judgeTrace(correct.map((line) => JSON.stringify(line)).join('\n')))
    const edits = fc.array(anyEdit, { minLength: 1, maxLength: 2 })
    const property = fc.property(
      fc.constantFrom(...mistakes),
      edits,
      fc.boolean(),
      ([, mistake], drawn, omitsZero) => {
        const verdict = verdictOf(run(mistake), drawn, omitsZero)
        if (verdict?.result === 'nothing forbidden')
          expect(caveatsOf(verdict).filter((caveat) => !usual.includes(caveat))).not.toEqual([])
      },
    )
    await fc.assert(property, options)
  })
})
