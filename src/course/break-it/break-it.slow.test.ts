import { describe, expect, it } from 'vitest'

import type { Invariant } from '../../core/invariants/checker'
import { createDice } from '../../core/lib/dice'
import { serverId } from '../../core/raft/index'
import type { Request } from '../../core/world/request'
import { chapters, lessonFiles, readLesson, type LessonFile } from '../lesson/course'
import { answerWords, type Answer } from '../lesson/lesson'
import { isBreakIt } from '../lesson/puzzle'
import { boardMessages, boardMoves } from '../lesson/puzzle-moves'
import { startAttempt, type Attempt } from '../lesson/puzzle-solution'

/** Each exercise offers the last two, and two of the others. */
const predictions = {
  'Two leaders in one term (Election Safety)': 'Election Safety',
  'A leader deletes entries (Leader Append-Only)': 'Leader Append-Only',
  'Logs end alike, but differ (Log Matching)': 'Log Matching',
  'A committed entry is lost (Leader Completeness)': 'Leader Completeness',
  'Applied entries differ (State Machine Safety)': 'State Machine Safety',
  'One request takes effect twice (Exactly Once)': 'Exactly Once',
  'Only progress: some work may never finish': 'progress',
  'Nothing: the cluster stays safe and working': 'nothing',
} as Record<string, Invariant | 'progress' | 'nothing'>

const isSafety = (outcome: string | undefined) => outcome !== 'progress' && outcome !== 'nothing'
const properties = Object.values(predictions).filter(isSafety)
const outcomeOf = (answer: Answer) => predictions[answerWords(answer)]

function exercisesIn(files: readonly LessonFile[]) {
  return files.flatMap((file) => {
    const lesson = readLesson(file)
    if (!isBreakIt(lesson)) return []
    const answers = lesson.steps[0]?.question?.answers ?? []
    const [right] = answers.filter(({ isRight }) => isRight).map(outcomeOf)
    return { ...file, lesson, right, offered: answers.map(outcomeOf) }
  })
}

const exercises = exercisesIn(lessonFiles)

function start({ name, text }: LessonFile): Promise<Attempt> {
  const lesson = readLesson({ name, text })
  return startAttempt(lesson, lesson.goal ?? expect.fail('it has a goal'))
}

function brokenIn({ run }: Attempt): readonly string[] {
  return (
    run
      .observer()
      ?.observed()
      .broken.filter((name) => properties.includes(name)) ?? []
  )
}

/** Plays the lines of the solution. Messages that a line names may not exist with the rule. */
async function playSolution(file: LessonFile): Promise<Attempt> {
  const attempt = await start(file)
  for (const line of readLesson(file).steps.flatMap(({ lines }) => lines))
    await attempt.run.take(line)
  return attempt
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
  const { name, text, lesson, right, offered } = exercise

  it('offers two safety properties, progress and nothing, and its card names none', () => {
    expect(offered).toEqual(expect.arrayContaining(['nothing', 'progress']))
    expect(offered.filter((outcome) => properties.some((each) => each === outcome))).toHaveLength(2)
    const giveaway = /safe|harm|break|broke|lose|stuck|progress|twice|two leaders|wrong/iu
    expect(`${name} ${lesson.title} ${lesson.about}`).not.toMatch(giveaway)
  })

  it('its solution breaks what the right answer says', async () => {
    const attempt = await playSolution(exercise)
    expect(attempt.progress().isReached).toBe(true)
    const named = brokenIn(attempt).filter((property) => offered.some((each) => each === property))
    expect(isSafety(right) ? named : brokenIn(attempt)).toEqual(isSafety(right) ? [right] : [])
    if (right === 'nothing') expect(await recovers(attempt), 'the cluster still works').toBe(true)
  })

  it('the same moves fail with the rule on', async () => {
    const withRule = text.replace(/^opt .* # the change$/mu, '')
    const attempt = await playSolution({ name, text: withRule })
    expect(attempt.progress().isReached).toBe(false)
    expect(attempt.run.observer()?.observed().broken).toEqual([])
  })

  it('random play breaks nothing that a wrong answer names', async () => {
    const ruledOut = isSafety(right) ? offered.filter((each) => each !== right) : properties
    for (let seed = 1; seed <= seeds; seed++) {
      const attempt = await playRandomly(exercise, seed)
      if (right === 'nothing') expect(await recovers(attempt), `seed ${seed}`).toBe(true)
      const broken = brokenIn(attempt).filter((property) =>
        ruledOut.some((each) => each === property),
      )
      expect(broken, `seed ${seed}`).toEqual([])
    }
  })
})

describe('random play can find a fault', () => {
  const named = (name: string) => exercises.find((each) => each.name === name) ?? expect.fail(name)

  it.each(['many-votes', 'any-log', 'no-check'])('in %s, of safety', async (name) => {
    const exercise = named(name)
    const found = new Set<string | undefined>()
    for (let seed = 1; seed <= 100 && !found.has(exercise.right); seed++)
      for (const property of brokenIn(await playRandomly(exercise, seed))) found.add(property)
    expect(found).toContain(exercise.right)
  })

  it('in better-log, of progress', async () => {
    expect(await recovers(await playSolution(named('better-log')))).toBe(false)
  })
})

const seeds = Number(process.env['BREAK_IT_SEEDS'] ?? 2)

/**
 * Makes the board's moves, and copies messages. The fuzzers of `sim` can't stand in: they switch on extensions such as
 * pre-vote, which need rules that the paper's Raft can do without.
 */
async function playRandomly(file: LessonFile, seed: number): Promise<Attempt> {
  const [attempt, lesson, dice] = [await start(file), readLesson(file), createDice(seed, 'board')]
  // The first letters of the moves' codes, as often as each is to be drawn.
  const letters = 'dddddddddddddddddxxtthpparrrc'.split('')
  for (let made = 0; made < 200; made++) {
    const letter = dice.oneOf(letters) ?? ''
    const moves = boardMoves(attempt.world(), lesson).filter(({ code }) => code.startsWith(letter))
    const { request = null } = dice.oneOf(moves) ?? {}
    if (request?.type === 'deliver' && dice.chance(10))
      await attempt.make({ type: 'duplicate', message: request.message })
    else if (request !== null) await attempt.make(request)
  }
  return attempt
}

/** Whether a write is committed on all servers, once they all run and no message is lost. */
async function recovers({ world, make }: Attempt): Promise<boolean> {
  async function settleAfter(request: Request): Promise<void> {
    await make(request)
    for (let next; (next = boardMessages(world())[0]);)
      await make({ type: 'deliver', message: next.id })
  }
  const ids = Object.keys(world().servers).map(serverId)
  const raftOf = (id: (typeof ids)[number]) => world().servers[id]?.server?.raft
  for (const server of ids)
    if (raftOf(server) === undefined) await settleAfter({ type: 'restart', server })
  for (const server of [...ids, ...ids, ...ids]) {
    await settleAfter({ type: 'timeout', server, timer: 'election' })
    if (raftOf(server)?.role.type !== 'leader') continue
    const { index } = world().committed
    const as = { client: 'you', serial: world().count }
    await settleAfter({ type: 'put', key: 'x', value: 'last', server, mode: null, as })
    await settleAfter({ type: 'timeout', server, timer: 'heartbeat' })
    if (ids.every((id) => (raftOf(id)?.commitIndex ?? 0) > index)) return true
  }
  return false
}
