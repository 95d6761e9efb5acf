import { describe, expect, it } from 'vitest'

import { queueOf } from '../../cluster/paused'
import { entriesBetween, firstIndex, lastIndex, type RaftNode } from '../../raft/index'
import type { World } from '../../world/world'
import { readLesson } from '../lesson/course'
import { answerWords } from '../lesson/lesson'
import { lessonMoments } from '../run/lesson-moments'
import { listOf } from './exercise'
import { practiceName, practiceOf, practiceText } from './practice'

/** `PRACTICE_SEEDS=1000` checks more questions of each kind. */
const seeds = Number(process.env['PRACTICE_SEEDS'] ?? 16)

const nodesOf = (world: World | undefined) =>
  Object.values(world?.servers ?? {}).flatMap(({ server }) =>
    server === null ? [] : [server.raft],
  )
const leadersOf = (world: World | undefined) =>
  nodesOf(world).filter(({ role }) => role.type === 'leader')
const termsOf = ({ log }: RaftNode) =>
  entriesBetween(log, firstIndex(log), lastIndex(log)).map(({ term }) => term)
const messagesOf = (world: World | undefined) =>
  world === undefined ? [] : queueOf(world).map(({ message }) => message)
const momentsOf = (text: string) => lessonMoments(readLesson({ name: 'practice', text }).scenario)

/** Reads the true answers off a run on whole simulated servers, without the generator's help. */
type Oracle = (worlds: readonly World[], text: string) => string | Promise<readonly string[]>

const oracles = {
  async majority(shown, text) {
    expect(shown).toHaveLength(2)
    const worlds = await momentsOf(text.replaceAll('\nsettle', '\nsettle\nsay "."'))
    const committed = worlds.find((world) => leadersOf(world)[0]?.commitIndex === 1)
    return [String(nodesOf(committed).length - nodesOf(worlds[0]).length)]
  },
  vote: ([, after]) =>
    String(messagesOf(after).filter((reply) => 'voteGranted' in reply && reply.voteGranted).length),
  append(worlds) {
    const [reply] = messagesOf(worlds[1])
    if (reply?.type !== 'AppendEntriesResponse') return 'no reply'
    const [before = [], after = []] = worlds.map((world) =>
      nodesOf(world)
        .filter(({ id }) => id === reply.from)
        .flatMap(termsOf),
    )
    if (!reply.success)
      return `Refuses: ${before.length < reply.prevLogIndex ? 'its log is too short' : 'the terms don’t match'}`
    return `Accepts: it ${before.every((term, i) => term === after[i]) ? 'keeps all its' : 'deletes some'} entries`
  },
  election(worlds) {
    expect(worlds).toHaveLength(nodesOf(worlds[0]).length + 1)
    return listOf(worlds.flatMap(leadersOf).map(({ id }) => id))
  },
  commit: ([, after]) => `Up to entry ${leadersOf(after)[0]?.commitIndex}`,
  // A log that ends in the next term is a prefix of its leader's log, so trying every candidate finds them all.
  async logs(worlds, text) {
    const shown = leadersOf(worlds.at(-1)).flatMap(termsOf)
    expect(text).toContain(`right "${shown.join(' ')}"`)
    const elections = nodesOf(worlds[0]).map(
      ({ id }) => `fork m\ntimeout ${id}\ndeliver RV\ndeliver RVR\nsay "."`,
    )
    const tried = await momentsOf(
      `${text.slice(0, text.indexOf('say '))}mark m\n${elections.join('\n')}`,
    )
    return tried
      .flatMap(leadersOf)
      .map((leader) => shown.map((_, i) => termsOf(leader)[i] ?? leader.currentTerm).join(' '))
  },
} satisfies Record<string, Oracle>

describe.each(Object.keys(oracles) as (keyof typeof oracles)[])('practice of kind %s', (kind) => {
  it(`agrees with a run for ${seeds} seeds`, { timeout: 600_000 }, async () => {
    const rightAnswers = new Set<string>()
    for (let seed = 1; seed <= seeds; seed++) {
      const text = practiceText({ kind, seed })
      const answers = readLesson({ name: kind, text }).steps[0]?.question?.answers ?? []
      const worlds = await momentsOf(`${text}expect violation=none broken=none`)
      const observed = [await oracles[kind](worlds, text)].flat()
      expect(new Set(answers.map(answerWords)).size, text).toBe(4)
      expect(text).not.toMatch(/undefined|NaN/u)
      for (const answer of answers) {
        expect(observed.includes(answerWords(answer)), text).toBe(answer.isRight)
        if (answer.isRight) rightAnswers.add(answerWords(answer))
      }
    }
    expect(rightAnswers.size).toBeGreaterThan(2)
  })
})

describe('the name of a question', () => {
  it('holds its kind and seed', () => {
    expect(practiceOf(practiceName({ kind: 'logs', seed: 42 }))).toEqual({ kind: 'logs', seed: 42 })
    expect(practiceOf('practice-mixed')).toEqual({ kind: 'mixed', seed: 1 })
    expect(practiceOf(practiceName({ kind: 'vote', seed: 1e9 }))?.seed).toBe(0)
  })

  it.each(['practice', 'practice-constructor-1', 'practice-vote-x', 'practice-vote-1234567890'])(
    'is not %s',
    (name) => expect(practiceOf(name)).toBeNull(),
  )

  // Links and printed sheets name only the seed. Words may change here, but situations and answers may not.
  it('keeps giving the same question', async () => {
    const texts = [1, 2, 3, 4, 5, 6].map((seed) => practiceText({ kind: 'mixed', seed }))
    await expect(texts.join('\n')).toMatchFileSnapshot('../testing/practice-questions.txt')
  })
})
