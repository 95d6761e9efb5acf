import { describe, expect, it } from 'vitest'

import { searchSize } from '../../core/lib/testing/search-size'
import { chapters, lessonFiles, readLesson, type LessonFile } from '../lesson/course'
import { answerWords, type Answer } from '../../deck/lesson'
import { isBreakIt } from '../lesson/puzzle'
import {
  faultsIn,
  playAdapted,
  playRandomly,
  predictions,
  recovers,
  restartAll,
  ruleSets,
  startTrial,
  type Trial,
} from '../testing/break-it-claims'

/*
 * Every exercise is checked under each set of rules, from its first picture on. Comments in its file tell the test:
 *   opt …  # the change                       the one line that is changed
 *   # under figure-2: nothing                 the answer under a set, if it is not the exercise's own
 *   # run under chapter-7 production: a; b    the lines that show it there, if the solution doesn't
 */

const seeds = Number(process.env['BREAK_IT_SEEDS'] ?? searchSize({ usual: 1, nightly: 2 }))
const theChange = /^opt .* # the change$/mu

const isSafety = (outcome: string) => outcome !== 'progress' && outcome !== 'nothing'
const outcomeOf = (answer: Answer) =>
  predictions[answerWords(answer)] ?? expect.fail(`no check for “${answerWords(answer)}”`)
/** A second vote does no harm by itself, as `vote-back` shows. */
const harmIn = (trial: Trial) => faultsIn(trial).filter((fault) => fault !== 'Terms and Votes')

function exercisesIn(files: readonly LessonFile[]) {
  return files.flatMap((file) => {
    const lesson = readLesson(file)
    if (!isBreakIt(lesson)) return []
    const answers = lesson.steps[0]?.question?.answers ?? []
    const [right = ''] = answers.filter(({ isRight }) => isRight).map(outcomeOf)
    const texts = file.text.split('\n')
    const solution = lesson.steps.flatMap(({ lines }) =>
      lines.map(({ number }) => texts[number - 1] ?? ''),
    )
    return { ...file, lesson, right, solution, offered: answers.map(outcomeOf) }
  })
}

const exercises = exercisesIn(lessonFiles)
const named = (name: string) => exercises.find((each) => each.name === name) ?? expect.fail(name)
const unchanged = ({ name, text }: LessonFile) => ({ name, text: text.replace(theChange, '') })

async function startUnder(file: LessonFile, settings: string): Promise<Trial> {
  const trial = await startTrial(file)
  await trial.play(`opt ${settings}`, ...(theChange.exec(file.text) ?? []))
  return trial
}

it('there are at least twelve, in each of chapters 2 to 7', () => {
  expect(exercises.length).toBeGreaterThanOrEqual(12)
  const onPath = chapters.map(({ files }) => exercisesIn(files).length)
  expect(Math.min(...onPath.slice(1, 7))).toBeGreaterThan(0)
  expect(exercises.filter(({ right }) => right === 'nothing').length).toBeGreaterThanOrEqual(3)
})

describe.each([
  { name: 'all', some: exercises },
  { name: 'those on the path', some: exercisesIn(chapters.flatMap(({ files }) => files)) },
])('in $name, no guess is safe', ({ some }) => {
  it.each(Object.values(predictions))(
    'always choosing “%s” is right half the time at most',
    (guess) => {
      const offering = some.filter(({ offered }) => offered.includes(guess))
      expect(offering.filter(({ right }) => right === guess).length).toBeLessThanOrEqual(
        offering.length / 2,
      )
    },
  )

  it('choosing either safety property scores about chance', () => {
    const score = some.filter(({ right }) => isSafety(right)).length / some.length / 2
    expect(Math.abs(score - 1 / 4)).toBeLessThan(0.1)
  })
})

describe.each(exercises)('$name', (exercise) => {
  const { name, text, lesson, right, offered, solution } = exercise
  const closing = lesson.steps.at(-1)?.say.text

  it('offers two faults, progress and nothing, and its card names none', () => {
    expect(offered).toEqual(expect.arrayContaining(['nothing', 'progress']))
    expect(offered.filter(isSafety)).toHaveLength(2)
    const giveaway = /safe|harm|break|broke|lose|stuck|progress|twice|two leaders|wrong/iu
    expect(`${name} ${lesson.title} ${lesson.about}`).not.toMatch(giveaway)
  })

  it('shows the old rule above the new one', () => {
    expect(lesson.steps[0]?.code.map((line) => line[0])).toEqual(['-', '+'])
  })

  it('argues from a promise, and its reasons name no server of the run', () => {
    const answers = lesson.steps[0]?.question?.answers ?? []
    expect(answers.find(({ isRight }) => isRight)?.why).toMatch(/promise.* rel(y|ies) /u)
    expect(answers.map(({ why }) => why).join(' ')).not.toMatch(/\bS\d/u)
    expect(closing).toContain('promise')
  })

  async function expectOutcome(trial: Trial, outcome: string, promisesNoop: boolean) {
    if (isSafety(outcome))
      return expect(faultsIn(trial).filter((each) => offered.includes(each))).toEqual([outcome])
    expect(await recovers(trial, promisesNoop), 'recovers').toBe(outcome === 'nothing')
    expect(harmIn(trial)).toEqual([])
  }

  it('its solution shows the right answer, and fails without the change', async () => {
    const [changed, control] = [await startTrial(exercise), await startTrial(unchanged(exercise))]
    await changed.play(...solution)
    await control.play(...solution)
    expect([changed, control].map((each) => each.progress().isReached)).toEqual([true, false])
    await expectOutcome(changed, right, control.start.options.noop)
    expect(faultsIn(control)).toEqual([])
  })

  describe.each(Object.entries(ruleSets))('under %s', (set, settings) => {
    const noted = (start: string) =>
      new RegExp(`^# ${start} [^:]*${set}[^:]*: (.*)$`, 'mu').exec(text)?.[1]
    const outcome = noted('under') ?? right
    const lines = noted('run under')?.split('; ') ?? solution
    // A leader in the first picture may have been elected without a no-op.
    const promisesNoop = ({ start }: Trial) =>
      settings.includes('noop=true') &&
      Object.values(start.servers).every(({ server }) => server?.raft.role.type !== 'leader')

    it(`a run shows “${outcome}”, and does no harm without the change`, async () => {
      const changed = await startUnder(exercise, settings)
      await playAdapted(changed, lines)
      await expectOutcome(changed, outcome, promisesNoop(changed))
      const control = await startUnder(unchanged(exercise), settings)
      await playAdapted(control, lines)
      await expectOutcome(control, 'nothing', promisesNoop(control))
    })

    if (outcome !== right)
      it('its closing words name the rules that give another answer', () => {
        expect(closing?.toLowerCase()).toContain(set.replace('-', ' '))
      })

    // A fault that only other rules allow may bring the faults of the wrong answers with it.
    if (outcome !== right && isSafety(outcome)) return

    it('random play shows nothing that a wrong answer names', async () => {
      const ruledOut = offered.filter((each) => each !== right)
      for (let seed = 1; seed <= seeds; seed++) {
        const trial = await startUnder(exercise, settings)
        await playRandomly(trial, { seed, draws: 200, isWild: true })
        await restartAll(trial)
        if (outcome === 'nothing')
          expect(await recovers(trial, promisesNoop(trial)), `seed ${seed}`).toBe(true)
        const found = isSafety(outcome)
          ? faultsIn(trial).filter((each) => ruledOut.includes(each))
          : harmIn(trial)
        expect(found, `seed ${seed}`).toEqual([])
      }
    })
  })
})

it.each([
  ['many-votes', 'noop=false', 'Election Safety'],
  ['many-votes', 'noop=false', 'Terms and Votes'],
  ['many-votes', 'majorityElects=false', 'minority wins'],
  ['any-log', ruleSets.production, 'Leader Completeness'],
  ['no-check', 'noop=false', 'Log Matching'],
  ['forget-term', 'noop=false', 'term falls'],
  ['better-log', 'noop=false', 'progress'],
  ['no-refusal', ruleSets['chapter-7'], 'progress'],
])('random play of %s with %s finds “%s”', async (name, settings, outcome) => {
  let isFound = false
  for (let seed = 1; seed <= 100 && !isFound; seed++) {
    const trial = await startUnder(named(name), settings)
    await playRandomly(trial, { seed, draws: 200, isWild: true })
    await restartAll(trial)
    isFound = isSafety(outcome)
      ? faultsIn(trial).includes(outcome)
      : !(await recovers(trial, false))
  }
  expect(isFound).toBe(true)
})

it.each([
  ['no-refusal', 'checkQuorum=true'],
  ['count-old-copies', 'noop=true'],
])('the solution of %s does no harm with %s', async (name, settings) => {
  const trial = await startUnder(named(name), settings)
  await trial.play(...named(name).solution)
  expect(await recovers(trial, false)).toBe(true)
  expect(faultsIn(trial)).toEqual([])
})
