import { describe, expect, it } from 'vitest'

import { brokenIn } from '../../core/invariants/scenario-names'
import { evaluatePredicate } from '../../core/world/predicate/predicate-holds'
import type { ScenarioLine } from '../../runtime/scenario/language/syntax'
import { puzzles } from '../../runtime/scenario/testing/scenario-files'
import { chapters, fileText, readLesson } from './course'
import { parseLesson } from '../../deck/lesson'
import { boardMoves, numberWrite } from './puzzle-moves'
import { progressIn } from './puzzle'
import { startAttempt } from './simulated-attempt'

/** Begins a puzzle. `play` carries out lines and returns how far they lead. */
async function begin(text: string) {
  const lesson = parseLesson(text)
  if (!('steps' in lesson) || lesson.goal === null) throw new Error(JSON.stringify(lesson))
  const { goal, steps } = lesson
  const { run, world, progress } = await startAttempt(lesson, goal)
  const play = async (lines: readonly ScenarioLine[]) => {
    for (const line of lines) expect((await run.take(line)).failures).toEqual([])
    return progress()
  }
  const lines = steps.flatMap((step) => step.lines).filter(({ statement }) => statement !== null)
  return { goal, steps, run, now: world, play, lines }
}

describe('the solution in each puzzle', () => {
  it('there are at least ten', () => expect(puzzles.length).toBeGreaterThanOrEqual(10))

  it('those on the path take an hour at most', () => {
    const onPath = chapters.flatMap(({ files }) => files.map(readLesson))
    const minutes = onPath.reduce(
      (sum, { goal, minutes }) => sum + (goal === null ? 0 : minutes),
      0,
    )
    expect(minutes).toBeLessThanOrEqual(60)
  })

  it.each(puzzles)('$name reaches the goal at its end', async ({ text }) => {
    const { goal, steps, run, now, play, lines } = await begin(text)
    expect(await play(lines.slice(0, -1))).toMatchObject({ isReached: false, lost: null })
    expect(await play(lines.slice(-1))).toMatchObject({ isReached: true })
    // Whoever watches the solution sees the goal, and not only a moment on the way.
    const violated = brokenIn('violation', run.observer()?.observed().broken ?? []).split(',')
    expect(evaluatePredicate(goal.condition, now(), violated).holds).toBe(true)
    expect(goal.mostMoves).toBe(Infinity)
    expect(steps.at(-1)?.say.values).toEqual([])
  })
})

async function progressAfter(name: string, moves: string) {
  const { text = '' } = puzzles.find((each) => each.name === `${name}.raft`) ?? {}
  const opening = text.slice(0, text.indexOf('\nsay '))
  const { play, lines } = await begin([opening, 'say "Go."', ...moves.split(', ')].join('\n'))
  return play(lines)
}

/** S2 has stored x=2, and its reply waits. S1 hears nothing from S3. */
const lateReply =
  'timeout S1, deliver RV, deliver RVR, deliver AE, deliver AER, deliver AE, hold AER, restart S3, cut S3>S1'

it.each([
  ['04-no-winner', 'timeout S1, settle', 'timeout S2 S3 S4, settle'],
  ['05-stored-everywhere', 'put a x=2 @S1, drop AE S1>S3, settle', 'put b x=3 @S1, deliver AE'],
  ['07-shorter-log', 'hb S1, settle', 'put a x=3 @S1, deliver AE S1>S2, drop AE, restart S5, timeout S3, settle'],
  ['09-better-log', 'crash S1, timeout S3', 'settle'],
  ['09-better-log', 'timeout S2, settle', 'crash S1'],
  ['09-better-log', 'timeout S2, settle', 'timeout S1, settle, timeout S3, settle'],
  ['17-no-refusal', 'crash S3, timeout S2, settle, put a x=2 @S1', 'settle'],
  ['17-no-refusal', 'crash S3, put a x=2 @S1, drop AE, timeout S2', 'settle'],
  ['18-two-at-once', 'deliver AE S1>S4,S5, deliver AER, timeout S2, deliver RV S2>S3, timeout S4, deliver RV S4>S1,S5, deliver RVR S1>S4, deliver RVR S5>S4, drop RV S4>S3, deliver AE S4>S3, deliver AER S3>S4, deliver AE S4>S3', 'deliver RVR S3>S2'],
  ['15-forget-term', 'put a x=5 @S2, drop AE', 'crash S3, restart S3, put b x=2 @S1, deliver AE S1>S3, deliver AER'],
  ['01-many-votes', 'timeout S1, deliver RV S1>S2, deliver RVR, drop *, crash S1', 'timeout S3, settle'],
  ['03-old-votes', 'timeout S1 S3, deliver RVR, crash S1', 'deliver RV S3>S2, deliver RVR'],
  ['14-forget-vote', 'crash S1, restart S1', 'timeout S3, settle'],
  ['12-same-term', 'timeout S1, deliver RV S1>S3, deliver RVR, drop *, crash S1 losevote, restart S1', 'timeout S2, settle'],
  ['15-forget-term', 'crash S3, restart S3, crash S2', 'put a x=2 @S1, settle'],
  ['15-forget-term', 'put a x=2 @S2, drop AE S2>S1, settle, crash S3, restart S3, crash S2, restart S2', 'put b x=3 @S1, settle'],
  ['18-two-at-once', 'timeout S2, deliver RV S2>S3, deliver RVR, crash S2', 'deliver AE S1>S4,S5, deliver AER'],
  ['18-two-at-once', 'deliver AE S1>S4, deliver AER, drop *, timeout S2, deliver RV S2>S3, deliver RVR, drop *, timeout S4 S4, part S1,S5|S2,S3,S4, settle', 'hb S1, settle'],
  ['04-fewer-copies', 'put a x=2 @S1, timeout S3, deliver RV S3>S4,S5, deliver RVR, crash S3', 'deliver AE S1>S2, deliver AER'],
  ['08-any-log', 'put a x=2 @S1, deliver AE S1>S2, timeout S3, deliver RV S3>S2, deliver RVR, timeout S2', 'deliver AER'],
  ['06-always-delete', 'put a x=2 @S1, deliver AE S1>S2 nth=2, deliver AE S1>S2, timeout S3, deliver RV S3>S2, deliver RVR, crash S3', 'deliver AER'],
  ['11-count-old-copies', 'timeout S1, settle, restart S3, timeout S3 S3, deliver RV, hold RVR *>S3, timeout S1, cut S1>S3, settle, put a x=4 @S1, settle', 'release, deliver RVR S2>S3'],
  ['19-whole-log', 'settle, put a x=2 @S1, drop AE, crash S1, timeout S3, settle', 'put b x=3 @S3, settle'],
  ['19-whole-log', 'timeout S3, settle', 'put a x=3 @S3, drop AE, timeout S1, settle, put b x=4 @S1, drop AE, crash S1, timeout S3, settle, put c x=5 @S3, settle'],
  ['05-no-check', 'timeout S1, settle, put a x=3 @S1, put b x=4 @S1', 'deliver AE S1>S3 nth=1'],
  ['07-trust-commit', 'settle, hb S1, hold AE S1>S3, put a x=4 @S1, cut S1>S3, settle', 'heal, release, deliver AE S1>S3'],
  ['02-vote-back', 'deliver RV S1>*, deliver RVR, deliver AE S1>S2, deliver RV S3>S2, timeout S2', 'deliver RVR'],
  ['12-no-noop', 'timeout S2, deliver RV, deliver RVR, drop AE, put you x=3 @S2, deliver AE, drop AER', 'timeout S3, settle'],
  ['13-one-by-one', `${lateReply}, timeout S3 S3, deliver RV S3>S2`, 'deliver RVR S2>S3'],
  ['13-one-by-one', 'restart S3, timeout S3, deliver RV S3>S2, deliver RVR, drop *, cut S1>S3, timeout S1 S1, deliver RV, deliver RVR, deliver AE, deliver AER, deliver AE', 'drop *, heal, timeout S2, deliver RV S2>S3, drop *, timeout S3, deliver RV S3>S2, deliver RVR'],
  ['05-stored-everywhere', 'put a x=2 @S1, deliver AE S1>S2, timeout S2, deliver RV S2>S3, deliver RVR, put b x=3 @S2, cut S2>S1', 'drop AER, settle'],
  ['05-stored-everywhere', 'put c x=1 @S1, deliver AE S1>S2, deliver AER, settle, put a x=2 @S1, deliver AE S1>S2, timeout S2, deliver RV S2>S3, deliver RVR, put b x=3 @S2, cut S2>S1', 'drop AER, settle'],
  ['05-stored-everywhere', 'put a x=2 @S1, deliver AE S1>S2, deliver AER, settle, put b x=3 @S1, deliver AE S1>S2, deliver AER, settle, put c x=4 @S1, deliver AE S1>S2, drop *, timeout S2, deliver RV S2>S3, deliver RVR, put d x=5 @S2, cut S2>S1', 'settle'],
  ['05-stored-everywhere', 'put a x=2 @S1, drop AE, cut S2>S1, timeout S2, settle, put b x=3 @S2, deliver AE S2>S3', 'heal, hb S2, deliver AE S2>S1'],
  ['09-better-log', 'timeout S2, deliver RV S2>S1, drop *, timeout S1 S1, drop *, crash S1', 'timeout S2, settle'],
  ['11-count-old-copies', `${lateReply}, timeout S3 S3, settle`, 'release, deliver AER'],
  ['11-count-old-copies', `${lateReply}, timeout S3 S3, deliver RV, deliver RVR, drop AE`, 'release, deliver AER'],
  ['02-depose', 'crash S3', 'timeout S2, settle'],
  ['20-late-snapshot', 'deliver AE, deliver IS, drop ISR, timeout S3, deliver RV S3>S2, deliver RVR, crash S3', 'deliver AER'],
])('%s stays open after %s, and is solved by %s', async (name, detour, rest) => {
  expect(await progressAfter(name, detour)).toMatchObject({ isReached: false, lost: null })
  expect(await progressAfter(name, `${detour}, ${rest}`)).toMatchObject({ isReached: true })
}) // prettier-ignore

const goals = new Map(
  puzzles.map((file) => [file.name.replace('.raft', ''), readLesson(file).goal ?? expect.fail()]),
)

it.each([
  ['04-no-winner', 'timeout S1, deliver RV, drop RVR', 'no more than two of them for the same candidate', 'timeout S1 S2 S3 S4'],
  ['04-no-winner', 'timeout S1 S2, deliver RV S1>S3,S4, drop RVR S3>S1, settle', 'no more than two of them for the same candidate', 'timeout S1 S2 S3 S4'],
  ['08-any-log', 'put a x=2 @S1, drop AE S1>S3, deliver AE, crash S1, timeout S3, settle', 'learn from a reply', 'put b x=3 @S3, settle, restart S1, timeout S1 S1, settle'],
  ['08-two-crashed', 'timeout S3, settle, put a x=2 @S3, deliver AE', 'learn from replies', 'deliver AER'],
  ['09-stale-leader', 'cut S2>S1, timeout S2, settle, put a x=2 @S2, deliver AE', 'learn from a reply', 'deliver AER'],
  ['04-fewer-copies', 'put a x=2 @S1, deliver AE S1>S2, timeout S3, deliver RV S3>S4,S5, deliver RVR', 'conclude from a reply', 'deliver AER'],
  ['06-always-delete', 'put a x=2 @S1, deliver AE S1>S2 nth=2, deliver AE S1>S2, timeout S2, deliver RV S2>S3, deliver RVR', 'learn from a reply', 'deliver AER'],
  ['15-forget-term', 'crash S3, restart S3, put a x=2 @S1, deliver AE S1>S3', 'conclude from a reply', 'deliver AER'],
  ['18-two-at-once', 'deliver AE S1>S4,S5, timeout S2, deliver RV S2>S3, deliver RVR', 'conclude from replies', 'deliver AER'],
  ['15-forget-term', 'crash S2, restart S2, put a x=2 @S1, deliver AE S1>S2', 'was elected in a later term without', 'deliver AER'],
  ['16-no-serials', 'timeout S2, settle, incr client.again n @S2 seq=1, deliver AE', 'apply', 'deliver AER'],
  ['09-better-log', 'crash S1, timeout S3, drop RV', 'a candidate that was refused', 'timeout S3, settle'],
  ['09-better-log', 'crash S1, timeout S3, deliver RV S3>S2, deliver RVR', 'no message on its way', 'drop RV'],
  ['09-better-log', 'timeout S2, settle', 'S1 could still win', 'crash S1'],
  ['09-better-log', 'hb S1, settle, timeout S3, drop RV S3>S1, settle', 'no leader', 'crash S1'],
  ['17-no-refusal', 'crash S3, put a x=2 @S1, drop AE', 'however many heartbeats follow', 'timeout S2, settle'],
  ['17-no-refusal', 'timeout S2 S3, put a x=2 @S1, settle', 'exactly two running servers', 'crash S3'],
])('%s is nearly solved by %s, and its goal or a hint names what is missing: %s', async (name, moves, words, rest) => {
  expect(await progressAfter(name, moves)).toMatchObject({ isReached: false, lost: null })
  const { text, hints } = goals.get(name) ?? expect.fail(name)
  expect([text, ...hints].join(' ')).toContain(words)
  expect(await progressAfter(name, `${moves}, ${rest}`)).toMatchObject({ isReached: true })
}) // prettier-ignore

it.each([
  ['stored-everywhere', 'put a x=2 @S1, settle', false],
  ['one-by-one', `${lateReply}, timeout S3 S3, settle`, false],
  ['count-old-copies', 'timeout S1, settle, restart S3, timeout S3 S3, settle', true],
])(
  '%s passes its goal in %s; judged at the end, it is solved: %s',
  async (name, moves, isSolved) => {
    const opening = fileText(name)?.split('\nsay ')[0]
    const lesson = readLesson({
      name: 'puzzle',
      text: [opening, 'say "Go."', ...moves.split(', ')].join('\n'),
    })
    const goal = lesson.goal ?? expect.fail()
    const { run, start, steps, progress } = await startAttempt(lesson, goal)
    for (const line of lesson.steps.flatMap(({ lines }) => lines)) await run.take(line)
    expect(progress().isReached).toBe(true)
    expect(progressIn(goal, start, steps, steps.length - 1).isReached).toBe(isSolved)
  },
)

it('one-by-one is not solved on the way by delivering the messages in their order', async () => {
  expect(await progressAfter('13-one-by-one', 'timeout S1, settle')).toMatchObject({
    isReached: false,
    lost: expect.stringContaining('holds a no-op after x=2'),
  })
})

it('a goal is one sentence', () => {
  expect([...goals.values()].map(({ text }) => text).filter((text) => text.includes('. '))).toEqual(
    [],
  )
})

it('forget-term asks for a later term, so a second leader of the same term is not enough', async () => {
  const moves =
    'crash S3, restart S3, crash S1, restart S1, cut S1>S2, timeout S1 S1, settle, put a x=2 @S1, settle'
  expect(goals.get('15-forget-term')?.text).toContain('later term')
  expect(await progressAfter('15-forget-term', moves)).toMatchObject({ isReached: false })
})

it('two-at-once is also solved by the two leaders of Figure 10', async () => {
  const moves =
    'deliver AE S1>S4,S5, drop *, crash S1, restart S1, part S1,S4,S5|S2,S3, timeout S1 S2, settle'
  expect(await progressAfter('18-two-at-once', moves)).toMatchObject({ isReached: true })
  expect(goals.get('18-two-at-once')?.text).toContain('one term two leaders')
})

// By the glossary, an entry is committed before any server knows it. A condition sees only what servers know.
it('a goal that speaks of a commit says who must know of it', () => {
  const vague = [...goals.values()]
    .map(({ text }) => text)
    .filter(
      (text) => /commit/iu.test(text) && !/(leader|server) (learn|conclude|hear|know)/u.test(text),
    )
  expect(vague).toEqual([])
})

describe('a puzzle that can’t be solved any more says why', () => {
  const runs = [
    { name: '03-two-leaders', moves: 'moves 4, crash S1, restart S1, crash S1', lost: null },
    { name: '03-two-leaders', moves: 'moves 4, crash S1, restart S1, crash S1, restart S1', lost: 'All 4 moves are used.' },
    { name: '03-two-leaders', moves: 'timeout S2, crash S3, restart S3, deliver RV S2>S3', lost: null },
    { name: '02-vote-back', moves: 'deliver RV S3>S2', lost: 'only request is gone' },
    { name: '02-vote-back', moves: 'drop RV S1>S4', lost: 'never hear from a winner' },
    { name: '02-vote-back', moves: 'crash S2', lost: 'without clearing its vote' },
    { name: '02-vote-back', moves: 'timeout S2', lost: 'has left term 1' },
    { name: '11-count-old-copies', moves: 'restart S3, timeout S3, settle', lost: 'replaced in every log' },
    { name: '11-count-old-copies', moves: 'timeout S1, settle, put you x=4 @S1, settle', lost: 'A majority holds x=2' },
    { name: '13-one-by-one', moves: 'restart S3, timeout S3, settle', lost: 'replaced in every log' },
    { name: '18-two-at-once', moves: 'deliver AE S1>S2', lost: 'At least two of the three old members' },
    { name: '18-two-at-once', moves: 'drop AE, timeout S2, settle, put you x=2 @S2, settle', lost: 'replaced in every log' },
    { name: '02-vote-back', moves: 'timeout S4', lost: 'four servers have voted for themselves' },
    { name: '02-vote-back', moves: 'timeout S1', lost: 'given up term 1' },
    { name: '13-one-by-one', moves: 'crash S1, restart S3, timeout S3, settle', lost: 'A majority holds another entry 2' },
    { name: '11-count-old-copies', moves: 'timeout S1, settle, put you x=4 @S1, deliver AE S1>S2', lost: 'A majority holds x=2' },
    { name: '10-three-histories', moves: 'timeout S1 S1, deliver RV, deliver RVR, deliver AE S1>S2', lost: 'you need two' },
    { name: '11-majority-undone', moves: 'put you x=2 @S1, timeout S2, deliver AE', lost: 'every later leader holds both' },
    { name: '20-late-snapshot', moves: 'crash S1, drop *, timeout S2, settle', lost: 'stopped leading' },
    { name: '20-late-snapshot', moves: 'deliver IS', lost: 'lacks no entry' },
    { name: '20-late-snapshot', moves: 'drop AE', lost: 'entries for S3 are lost' },
    { name: '20-late-snapshot', moves: 'timeout S3', lost: 'has left term 1' },
    { name: '20-late-snapshot', moves: 'deliver AE, deliver IS, drop AER', lost: 'lacks no entry' },
    { name: '20-late-snapshot', moves: 'settle, hb S1, deliver AE S1>S2', lost: 'the other two servers hold' },
    { name: '20-late-snapshot', moves: 'drop IS, settle', lost: 'won’t get another' },
    { name: '12-no-noop', moves: 'timeout S2, deliver RV, deliver RVR, drop AE, put you x=3 @S2, settle', lost: 'A new write is committed' },
    { name: '02-depose', moves: 'crash S1, restart S1, timeout S2, settle', lost: 'S1 has crashed' },
    { name: '08-two-crashed', moves: 'restart S1, crash S5, timeout S3, settle, put you x=2 @S3, settle, crash S1', lost: 'had to stay crashed' },
    { name: '06-lost-write', moves: 'settle', lost: 'A majority has stored the write' },
    { name: '10-three-histories', moves: 'timeout S1, settle', lost: 'Too few logs' },
    { name: '11-majority-undone', moves: 'put you x=2 @S1, settle', lost: 'every later leader holds both' },
    { name: '11-majority-undone', moves: 'restart S5, hb S1, settle', lost: 'has been replaced' },
    { name: '02-vote-back', moves: 'timeout S3', lost: 'no longer a candidate' },
    { name: '13-one-by-one', moves: 'timeout S1, deliver RV, deliver RVR, hb S1, deliver AE S1>S2 nth=1, deliver AER, deliver AE S1>S2 nth=2, deliver AE S1>S2, deliver AER nth=2', lost: 'holds a no-op after x=2' },
    { name: '10-three-histories', moves: 'timeout S1, deliver RV, deliver RVR, drop AE, timeout S2, deliver RV, deliver RVR, deliver AE S2>S3', lost: 'with empty logs elect.' },
    { name: '11-count-old-copies', moves: 'crash S1, restart S3, timeout S3, settle', lost: 'A majority holds another entry 2' },
    { name: '11-count-old-copies', moves: 'timeout S1 S1, settle, put you x=4 @S1, deliver AE S1>S2', lost: 'every later leader holds both' },
  ] // prettier-ignore

  it.each(runs)('$name after $moves: $lost', async ({ name, moves, lost }) => {
    const progress = await progressAfter(name, moves)
    expect(progress.lost).toEqual(lost === null ? null : expect.stringContaining(lost))
  })

  it.each([...goals].filter(([, { lost }]) => lost.length > 0))(
    'these runs reach every `lost` line of %s',
    async (name, goal) => {
      const own = runs.filter((run) => run.name === name)
      const ends = await Promise.all(own.map(({ moves }) => progressAfter(name, moves)))
      const reasons = new Set(ends.map(({ lost }) => lost))
      expect(reasons).toEqual(new Set(goal.lost.map(({ text }) => text)))
    },
  )
})

/** The learner's writes in a run of the board's moves, as `x=2 #1`. */
async function writesAfter(text: string, codes: string) {
  const lesson = readLesson({ name: 'puzzle', text })
  const attempt = await startAttempt(lesson, lesson.goal ?? expect.fail())
  const writes: string[] = []
  for (const code of codes.split(' ')) {
    const move = boardMoves(attempt.world(), lesson).find((each) => each.code === code)
    const request = numberWrite(move?.request ?? expect.fail(code), lesson, attempt)
    if (request.type === 'put') writes.push(`x=${request.value} #${request.as?.serial}`)
    await attempt.make(request)
  }
  return writes
}

describe('the learner’s writes count from 1, and each has its own value', () => {
  it.each([
    ['no-serials', 't2 d23 d32 a2 p2', ['x=4 #1']],
    ['forget-term', 'p2 p1', ['x=2 #1', 'x=3 #2']],
    ['lost-write', 'p1 t2 d23 d32 d21.2 p2', ['x=3 #1', 'x=4 #2']],
  ])('%s after %s: %j', async (name, codes, writes) => {
    expect(await writesAfter(fileText(name) ?? '', codes)).toEqual(writes)
  })

  it('but the value stays the index if the goal asks for a value', async () => {
    const text = (fileText('forget-term') ?? '').replace(/^goal .*/mu, 'goal "Two." S1.kv.x == 2')
    expect(await writesAfter(text, 'p2 p1')).toEqual(['x=2 #1', 'x=2 #2'])
  })

  it('a serial number that only a snapshot remembers is not used again', async () => {
    const text =
      'cluster S1\ngoal "Write." committed > 1\ntimeout S1\nput you x=1 @S1\nsnapshot S1\nsay "Go."'
    expect(await writesAfter(text, 'p1')).toEqual(['x=2 #2'])
  })
})
