import { readFileSync } from 'node:fs'

import { describe, expect, it } from 'vitest'

import { practiceText } from '../practice/practice-text'
import { measureLesson, median, minutesOf } from '../testing/lesson-length'
import { lessons, puzzles } from '../../runtime/scenario/testing/scenario-files'
import { chapters, lessonFiles, readLesson, type Chapter } from './course'
import {
  chapterAfter,
  kindOf,
  lessonAfter,
  progressName,
  requiredPart,
  shortLesson,
} from './outline'
import { isBreakIt } from './puzzle'
import { courseText } from './course-text'
import { answerWords, type Lesson, type Question } from '../../deck/lesson'
import { picturePartNames, type PicturePart } from '../../runtime/scenario/language/picture-parts'
import { sourceLinks } from './source-links'

const course = lessonFiles.map(readLesson)
const core = chapters.filter(({ isCore }) => isCore)
const questionsOf = ({ steps }: Lesson) =>
  steps.flatMap(({ question }) => (question?.isBuilt === false ? question : []))

/** The names through which Next leads, with one question of each practice. */
function namesFrom(name: string | undefined): string[] {
  if (name === undefined) return []
  const next = name.startsWith('practice') ? chapterAfter(name) : lessonAfter(name)
  return [name, ...namesFrom(next?.name)]
}

const pathFrom = (name: string | undefined) => namesFrom(name).map(progressName)

it.each(['bad-mesh', 'cloudflare-2020'])(
  '%s names the rule under which its leader would stay',
  async (name) => {
    const text = courseText(name) ?? ''
    const opening = text.slice(0, text.indexOf('\nask '))
    expect(opening).toContain('never ignore RequestVote')
    const calm =
      'opt sticky=true\nhb S3\nsettle\nrun 1s\nexpect leader=S3 S3.term=1\nsay "S3 stays."'
    await expect(
      measureLesson(readLesson({ name, text: `${opening}\n${calm}` })),
    ).resolves.not.toEqual([])
  },
)

it('the 15 minutes explains each word where it first matters, and consensus by a majority', () => {
  const { steps } = readLesson({ name: shortLesson, text: courseText(shortLesson) ?? '' })
  const firstWith = (words: RegExp) => steps.find(({ say }) => words.test(say.text))?.name
  const firstShowing = (part: PicturePart) => steps.find(({ parts }) => parts.has(part))?.name
  expect(firstWith(/called consensus.*Kubernetes/u)).toBe(steps[0]?.name)
  expect(firstWith(/called an index/u)).toBe(firstShowing('logs'))
  expect(firstWith(/colour/u)).toBe(firstShowing('terms'))
  expect(firstWith(/“done”/u)).toBe('committed')
  expect(firstWith(/pale/u)).toBe('crash')
  expect(firstWith(/consensus needs only a majority/u)).toBe(steps.at(-1)?.name)
})

it('without the shortcut of `sessions`, a retry after another client’s command gets the stored answer', async () => {
  const text = (courseText('sessions') ?? '').replace(
    /^.* # the change, instead of: (.*)\nexpect .*$/mu,
    '$1\nsettle\nexpect op.B=ok:3 op.A.lost=ok:2 S2.kv.n=3 broken=none',
  )
  expect(text).toContain('op.A.lost=ok:2')
  await expect(measureLesson(readLesson({ name: 'sessions', text }))).resolves.not.toEqual([])
})

describe('the course', () => {
  it('keeps each file in the folder of its kind', () => {
    const kinds = course.map((lesson) =>
      lesson.goal === null ? 'Lesson' : isBreakIt(lesson) ? 'Break it' : 'Puzzle',
    )
    expect(lessonFiles.map(({ name }) => kindOf(name))).toEqual(kinds)
  })

  it('has every lesson and puzzle once', () => {
    const texts = [...lessons, ...puzzles].map(({ text }) => text)
    expect(lessonFiles.map(({ text }) => text).toSorted()).toEqual(texts.toSorted())
  })

  it('leads through the core to the test, with practice after each chapter', () => {
    const namesOf = ({ files }: Chapter) => files.map(({ name }) => name)
    expect(pathFrom('one-server')).toEqual([
      ...core.flatMap((chapter) => [
        ...namesOf(chapter),
        ...chapter.practice.map((kind) => progressName(`practice-${kind}`)),
      ]),
      'test',
    ])
    const optional = chapters.filter(({ isCore }) => !isCore).flatMap(namesOf)
    expect(pathFrom(optional[0])).toEqual(optional)
    expect(pathFrom('depose').slice(0, 4)).toEqual([
      'depose',
      'no-winner',
      'many-votes',
      'practice-vote',
    ])
    expect(progressName('practice-service-3')).toBe('practice-mixed')
    expect(lessonAfter('practice-vote-7')?.name).toBe('practice-vote-8')
  })

  it('has a name for every step of its lessons', () => {
    const unnamed = course.filter(
      ({ goal, steps }) => goal === null && steps.some(({ name }) => name === null),
    )
    expect(unnamed.map(({ title }) => title)).toEqual([])
  })

  it('has hints for every puzzle', () => {
    for (const file of puzzles)
      expect(readLesson(file).goal?.hints.length, file.name).toBeGreaterThan(1)
  })

  // Characters only approximate the layout. On a phone on its side, long answers can still make a step scroll.
  it('has no sentence that is too long for a phone', () => {
    const tooLong = course.flatMap(({ goal, steps }) =>
      steps.filter(({ say, question }, i) => {
        // A puzzle's last sentence also gets the room of the board.
        const isMoral = goal !== null && i === steps.length - 1
        return say.text.length > (isMoral ? 400 : question === null ? 300 : 240)
      }),
    )
    expect(tooLong.map(({ say }) => say.text)).toEqual([])
  })
})

const measured = await Promise.all(
  lessonFiles
    .map((file) => ({ name: file.name, ...readLesson(file) }))
    .filter(({ goal }) => goal === null)
    .map(async (lesson) => {
      const lengths = await measureLesson(lesson)
      const required = lengths.slice(0, requiredPart(lesson.name, lesson).steps.length)
      return { ...lesson, lengths, required }
    }),
)

it.each(measured)('$title takes the minutes that it states', ({ required, minutes }) => {
  expect(Math.abs(minutes - minutesOf(required))).toBeLessThan(1)
})

/** No estimate knows how long a learner thinks about a puzzle or the test, so their stated minutes count. */
async function minutesFor(name: string): Promise<number> {
  if (name === 'test') return 20
  const lesson = readLesson({ name, text: courseText(name) ?? '' })
  if (lesson.goal !== null) return lesson.minutes
  const known = measured.find((each) => each.name === name)
  return minutesOf(known?.required ?? (await measureLesson(lesson)))
}

describe('the core', () => {
  const path = namesFrom('one-server')
  const coreLessons = measured.filter(({ name }) => path.includes(name))

  it('takes just under three hours, with its puzzles, practice and the test', async () => {
    const total = (await Promise.all(path.map(minutesFor))).reduce((sum, each) => sum + each)
    const page = readFileSync('src/ui/course/pages/LearnPage.tsx', 'utf8')
    expect(page.replaceAll(/\s+/gu, ' ')).toContain('just under three hours')
    expect(total).toBeLessThan(3 * 60)
    expect(total).toBeGreaterThan(3 * 60 - 15)
  })

  it.each(coreLessons)('$title plays few events in a step', ({ lengths }) => {
    const tooLong = lengths.filter(({ events }) => events > 16)
    expect(tooLong.map(({ step, events }) => ({ step: step.name, events }))).toEqual([])
  })

  it('has a few events in a typical step', () => {
    const steps = coreLessons.flatMap(({ lengths }) => lengths)
    expect(median(steps.map(({ events }) => events))).toBeLessThanOrEqual(4)
  })
})

/** Words that send the learner looking for a part of the picture. */
const partWords: Partial<Record<PicturePart, RegExp>> = {
  logs: /\b[Ee]ntry \d/u,
  roles: /\bcrown|\bS\d (leads|is (a|the) (leader|follower|candidate))/u,
  terms: /\bterm [\d{]/u,
  timers: /\btimers?\b/u,
  commit: /\bdashe[ds]\b/u,
  verdict: /\bverdict\b/u,
  indexes: /\b(next|match)Index (is|at|to|of|for)\b/u,
  fields: /\b(prevLog|lastLog)(Index|Term) (is )?\d/u,
  sessions: /\bserial number \d/u,
  lease: /\b(its|’s) lease\b/u,
  futures: /\bfutures\b/u,
  timing: /\b[Dd]rag\b|\bsliders?\b/u,
}

const partOfTarget = { entry: 'logs', link: 'links', message: 'ring', server: null } as const

it('no step speaks of a part that it hides, or looks at one', () => {
  const found = course.flatMap(({ title, steps }) =>
    steps.flatMap(({ name, say, look, parts }) => {
      const spoken = picturePartNames.filter((part) => partWords[part]?.test(say.text))
      // The card of a message stands for the message.
      const isCard = look?.type === 'message' && parts.has('fields')
      const looked = look === null || isCard ? null : partOfTarget[look.type]
      const hidden = [...spoken, ...(looked === null ? [] : [looked])].filter(
        (part) => !parts.has(part),
      )
      return hidden.map((part) => `${title}, ${name}, ${part}: ${say.text}`)
    }),
  )
  expect(found).toEqual([])
})

/** Each strategy rates an answer by its form, and guesses among those that it rates highest. */
const strategies: Record<string, (text: string, place: number) => number> = {
  first: (_, place) => -place,
  second: (_, place) => Number(place === 1),
  last: (_, place) => place,
  shortest: (text) => -text.length,
  longest: (text) => text.length,
  'one without a reason': (text) => Number(!/[,:]|\b(because|since|so)\b/u.test(text)),
}

function score(
  questions: readonly Question[],
  rate: (text: string, place: number, all: string[]) => number,
): number {
  const points = questions.map(({ answers }) => {
    const ratings = answers.map(answerWords).map(rate)
    const best = answers.filter((_, i) => ratings[i] === Math.max(...ratings))
    return best.filter(({ isRight }) => isRight).length / best.length
  })
  return points.reduce((sum, each) => sum + each) / questions.length
}

const generated = Array.from({ length: 180 }, (_, seed) =>
  readLesson({ name: 'practice', text: practiceText({ kind: 'mixed', seed }) }),
)

describe.each([
  { name: 'lessons', questions: course.flatMap(questionsOf) },
  { name: 'practice', questions: generated.flatMap(questionsOf) },
])('the questions in $name', ({ questions }) => {
  const chance = score(questions, () => 0)

  it.each(Object.entries(strategies))('choosing the %s scores about chance', (_, rate) => {
    expect(Math.abs(score(questions, rate) - chance)).toBeLessThan(0.1)
  })

  it('choosing one of middle length scores about chance', () => {
    const middle = score(questions, ({ length }, _, all) =>
      Number(all.some((text) => text.length < length) && all.some((text) => text.length > length)),
    )
    expect(Math.abs(middle - chance)).toBeLessThan(0.1)
  })

  it('have at least three answers, of like length', () => {
    const uneven = questions.filter(({ answers }) => {
      const lengths = answers.map((answer) => answerWords(answer).length)
      return answers.length < 3 || Math.max(...lengths) - Math.min(...lengths) > 12
    })
    expect(uneven.map(({ answers }) => answers.map(answerWords))).toEqual([])
  })
})

describe('a source', () => {
  it('has a link in every lesson of the course', () => {
    expect(
      course.flatMap(({ source }) => sourceLinks(source)).filter(({ href }) => href === null),
    ).toEqual([])
  })

  it.each([
    [
      '§5.4.2, Figure 2',
      ['https://raft.github.io/raft.pdf#page=8', 'https://raft.github.io/raft.pdf#page=4'],
    ],
    [
      'thesis §4.1, §6',
      ['https://github.com/ongardie/dissertation', 'https://github.com/ongardie/dissertation'],
    ],
    ['Notes, week 3 https://example.org/a', ['https://example.org/a']],
    ['Our textbook, §5.2', [null]],
    ['§99', [null]],
    ['Notes javascript:alert(1)', [null]],
  ])('%s links to %j', (source, links) => {
    expect(sourceLinks(source).map(({ href }) => href)).toEqual(links)
  })
})
