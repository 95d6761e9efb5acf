import { describe, expect, it } from 'vitest'

import { edited } from '../exercise-rafts'
import type { Program } from '../protocol'
import type { WorkshopRun } from '../search/run'
import { correctRaft } from '../stages'
import { compile } from '../testing/run-code'
import { raftWith, ruleSets } from './testing/changed-rafts'
import { brokenIn, damageOf, runWithFaults } from './testing/damage'
import { StoryRun } from './testing/story-run'
import { readLesson } from '../../../course/lesson/course'
import { watchedChanges } from '../../../course/testing/watched-changes'

/*
 * On the page, the core plays these changes, mostly with a fault that leaves the same disk or the same silence.
 * Here the lines that the learner reads are applied to the workshop's Raft.
 */

const seeds = Number(process.env['BREAK_IT_SEEDS'] ?? 8)
const inCode = watchedChanges.filter(({ code }) => code.length > 0)
const led = 'cluster S1 S2 S3; timeout S1; settle'

/** For each change, the run in which it is most dangerous. */
// prettier-ignore
const runs: Readonly<Record<string, (program: Program) => WorkshopRun>> = {
  'two-saves': crashBetweenSaves,
  'what-if-term-first': crashBetweenSaves,
  'what-if-send-first': crashWhileSending,
  'answer-by-index': (program) => play(program, `${led}; put A x=2 @S1; drop AE; timeout S2; settle; get B x @S2; settle; hb S2; settle; get C x @S2; settle`),
  'what-if-followers-save': (program) => play(program, `${led}; put A x=2 @S1; drop AE S1>S3; settle; crash S1; restart S1; timeout S3; settle`),
  'what-if-save-if-longer': (program) => play(program, `${led}; put A x=2 @S1; put B x=3 @S1; drop AE; timeout S2; deliver RV; deliver RVR; drop AE; put C x=4 @S2; drop AE S2>S3; settle; crash S1; restart S1; timeout S1; settle`),
  'what-if-silent-check': (program) => play(program, `${led}; put A x=2 @S1; drop AE S1>S3; settle; crash S1; restart S1; timeout S2; settle`),
  'what-if-silent-repeat': (program) => play(program, `${led}; put A x=2 @S1; put B x=3 @S1; put C x=4 @S1; deliver AE; drop AER S3>S1; settle`),
}

it.each(inCode)('$name shows lines of the workshop’s Raft', ({ code }) => {
  expect(() => compile(patched(correctRaft, code))).not.toThrow()
})

describe.each(ruleSets)('with %s', (rules) => {
  const unchanged = compile(raftWith(rules, null))

  describe.each(inCode)('$name', ({ name, code, right, wrong }) => {
    const changed = compile(patched(raftWith(rules, null), code))

    it(`a run shows “${right}”, and does no harm without the change`, () => {
      const run = runs[name] ?? expect.fail('it has no run')
      expect(damageOf(run(changed), 'all')[0]).toBe(right)
      expect(damageOf(run(unchanged), 'all')).toEqual(['nothing'])
    })

    if (right !== 'nothing' && right !== 'progress') {
      it(`in ${seeds} runs with faults, no harm of a wrong answer comes first`, () => {
        for (let seed = 1; seed <= seeds; seed++) {
          const first = firstBrokenIn(runWithFaults(changed, seed))
          expect(
            wrong.filter((each) => first.includes(each)),
            `seed ${seed}`,
          ).toEqual([])
        }
      })
      return
    }
    it(`${seeds} runs with faults show nothing worse`, () => {
      for (let seed = 1; seed <= seeds; seed++) {
        const run = runWithFaults(changed, seed)
        expect(brokenIn(run), `seed ${seed}`).toEqual([])
        if (right === 'nothing') expect(damageOf(run, 'all'), `seed ${seed}`).toEqual(['nothing'])
      }
    })
  })
})

it('lines that our Raft doesn’t have are refused', () => {
  expect(() => patched(correctRaft, ['  votedFor = me', '- save()'])).toThrow('0 times')
})

function firstBrokenIn({ steps }: WorkshopRun): readonly string[] {
  if (brokenIn({ steps }).length === 0) return []
  for (let length = 1; ; length++) {
    const broken = brokenIn({ steps: steps.slice(0, length) })
    if (broken.length > 0) return broken
  }
}

/** Applies a diff. It ignores comments and line breaks, and `…` stands for code that is left out and stays as it is. */
function patched(source: string, diff: readonly string[]): string {
  const code = source.replaceAll(/^ *\/\/.*\n/gmu, '')
  const old = diff.filter((line) => !line.startsWith('+'))
  const patterns = old.map((line) =>
    line
      .slice(1)
      .trim()
      .replaceAll(/[$()*+.?[\\\]^{|}]/gu, '\\$&')
      .replaceAll(' … ', '([^}]*)')
      .replaceAll('…', '(.*)'),
  )
  const matches = [...code.matchAll(new RegExp(patterns.join('\\s+'), 'gu'))]
  const [whole, ...omitted] = matches[0] ?? []
  if (whole === undefined || matches.length > 1)
    throw new Error(`Our Raft has these lines ${matches.length} times.`)
  const kept = diff.filter((line) => !line.startsWith('-')).map((line) => line.slice(1))
  return edited(code, [whole, kept.join('\n').replaceAll('…', () => omitted.shift() ?? '')])
}

function play(program: Program, lines: string): WorkshopRun {
  const text = `${lines}; say "The end."`.replaceAll('; ', '\n')
  return new StoryRun(program, readLesson({ name: 'run', text }).scenario).run
}

/** S3 has elected S1. It crashes after its first save for term 2, and then gets S5's request of term 1. */
function crashBetweenSaves(program: Program): WorkshopRun {
  const run = play(
    program,
    'cluster S1 S2 S3 S4 S5; timeout S1 S5; deliver RV S1>S2,S3; deliver RV S5>S4; deliver RVR; timeout S2',
  )
  const delivery = { type: 'deliver', message: 'RequestVote', cause: 0, nth: 0 } as const
  run.perform({ ...nextMove(run), ...delivery, from: 'S2', server: 'S3', crashAfter: 1 })
  run.perform({ ...nextMove(run), ...delivery, from: 'S5', server: 'S3' })
  run.perform({
    ...nextMove(run),
    ...delivery,
    from: 'S3',
    server: 'S5',
    message: 'RequestVoteReply',
  })
  return run
}

/** S1 crashes after two calls of send or persist, and its new entry reaches S2. */
function crashWhileSending(program: Program): WorkshopRun {
  const run = play(program, led)
  run.perform({
    ...nextMove(run),
    type: 'command',
    operation: 'write',
    server: 'S1',
    crashAfter: 2,
  })
  run.perform({
    ...nextMove(run),
    type: 'deliver',
    message: 'AppendEntries',
    cause: 0,
    nth: 0,
    from: 'S1',
    server: 'S2',
  })
  return run
}

function nextMove({ moves, now }: WorkshopRun): { id: number; at: number } {
  return { id: (moves.at(-1)?.id ?? 0) + 1, at: now }
}
