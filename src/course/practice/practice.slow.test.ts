import { describe, expect, it } from 'vitest'

import { searchSize } from '../../core/lib/testing/search-size'
import { listed } from '../../core/explain/words'
import { queueOf } from '../../runtime/cluster/paused'
import { digestText } from '../../core/lib/digest'
import { entriesBetween, firstIndex, lastIndex, type RaftNode } from '../../core/raft/index'
import type { World } from '../../core/world/world'
import { readLesson } from '../lesson/course'
import { answerWords, type Answer, type Question } from '../../deck/lesson'
import { lessonMoments } from '../../runtime/scenario/testing/lesson-moments'
import { measureLesson } from '../testing/lesson-length'
import { practiceName, practiceOf } from './practice'
import { practiceText } from './practice-text'

/** `PRACTICE_SEEDS=1000` checks more questions of each kind. */
const seeds = Number(process.env['PRACTICE_SEEDS'] ?? searchSize({ usual: 8, nightly: 16 }))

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

const openingOf = (text: string) => text.slice(0, text.indexOf('\nsay '))
/** The worlds after each of these tries, all from the question's first picture. */
const tried = (text: string, tries: readonly string[]) =>
  momentsOf(
    [openingOf(text), 'mark m', ...tries.map((lines) => `fork m\n${lines}\nsay "."`)].join('\n'),
  )
const holds = (text: string, lines: string) =>
  tried(text, [lines]).then(
    () => true,
    () => false,
  )

/** Reads the true answers off a run on whole simulated servers, without the generator's help. */
type Oracle = (
  worlds: readonly World[],
  text: string,
  question: Question,
) => readonly string[] | Promise<readonly string[]>

const oracles = {
  async majority([first], text) {
    const down = Object.values(first?.servers ?? {}).filter(({ server }) => server === null)
    const write = `put A x=1 @${leadersOf(first)[0]?.id}\nsettle`
    const restarts = down.map(({ id }) => `restart ${id}\n`)
    const worlds = await tried(
      text,
      [0, 1, 2, 3].map((n) => restarts.slice(0, n).join('') + write),
    )
    return [String(worlds.findIndex((world) => leadersOf(world)[0]?.commitIndex === 1))]
  },
  vote(worlds) {
    const grants = messagesOf(worlds.at(-1)).filter(
      (reply) => 'voteGranted' in reply && reply.voteGranted,
    )
    return [String(grants.length), ...grants.map(({ from }) => from)]
  },
  append([first, , last]) {
    const [reply] = messagesOf(last)
    if (reply?.type !== 'AppendEntriesResponse') return []
    const [before = [], after = []] = [first, last].map((world) =>
      nodesOf(world)
        .filter(({ id }) => id === reply.from)
        .flatMap(termsOf),
    )
    if (!reply.success)
      return [
        `Refuses: ${before.length < reply.prevLogIndex ? 'its log is too short' : 'the terms don’t match'}`,
      ]
    return [
      `Accepts: it ${before.every((term, i) => term === after[i]) ? 'keeps all its' : 'deletes some'} entries`,
    ]
  },
  election(worlds, _, { isBuilt }) {
    expect(worlds).toHaveLength(nodesOf(worlds[0]).length + 1)
    const winners = worlds.flatMap(leadersOf).map(({ id }) => id)
    return isBuilt ? winners : [listed(winners)]
  },
  commit([before, after]) {
    const { id, commitIndex = 0, currentTerm } = leadersOf(after)[0] ?? {}
    // The question says which followers have replied.
    const holders = nodesOf(before).filter(
      (node) => node.id !== id && termsOf(node).at(-1) === currentTerm,
    )
    expect(
      messagesOf(before)
        .map(({ from }) => from)
        .toSorted(),
    ).toEqual(holders.map((node) => node.id))
    return [
      `Up to entry ${commitIndex}`,
      ...Array.from({ length: commitIndex }, (_, i) => `Entry ${i + 1} of ${id}`),
    ]
  },
  // A log that ends in the next term is a prefix of its leader's log, so trying every candidate finds them all.
  async logs(worlds, text) {
    const shown = leadersOf(worlds.at(-1)).flatMap(termsOf)
    expect(text).toContain(`right log=${shown.join(',')} `)
    const elections = nodesOf(worlds[0]).map(({ id }) => `timeout ${id}\ndeliver RV\ndeliver RVR`)
    return (await tried(text, elections))
      .flatMap(leadersOf)
      .map((leader) => shown.map((_, i) => termsOf(leader)[i] ?? leader.currentTerm).join(' '))
  },
  async retry(_, text, { text: asked, answers }) {
    const [, n, serial, saved] = /say "n is (\d+)\D+(\d+)\D+(\d+)/u.exec(text) ?? []
    expect(
      await holds(
        text,
        `expect S1.kv.n=${n}\nincr A.same n=1 @S1 seq=${serial}\nsettle\nexpect op.A.same=ok:${saved}`,
      ),
    ).toBe(true)
    const [by, seq] = asked.match(/\d+/gu) ?? []
    return those(answers, (words) => {
      const [value, told] = words.match(/\d+/gu) ?? []
      return holds(
        text,
        `incr A.q n=${by} @S1 seq=${seq}\nsettle\nexpect S1.kv.n=${value} op.A.q=ok:${told}`,
      )
    })
  },
  // A read that waits is told apart by what ends its wait.
  read([first], text, { text: asked, answers }) {
    const leader = leadersOf(first)[0]?.id
    const get = `get B x @${/S\d/u.exec(asked)?.[0]} mode=readindex\nsettle`
    const waits = `${get}\nexpect op.B=pending`
    const proofs: Record<string, string> = {
      'Answers, after a round of heartbeats': `${get}\nexpect op.B!=pending op.B!=redirect:${leader} lin=true`,
      'Waits: it can’t reach a majority': `${waits}\nheal\nhb ${leader}\nsettle\nexpect op.B!=pending`,
      'Waits for a commit in its own term': `${waits}\nput A y=1 @${leader}\nsettle\nexpect op.B!=pending`,
      'Sends the client on to the leader': `${get}\nexpect op.B=redirect:${leader}`,
    }
    return those(answers, (words) => holds(text, proofs[words] ?? expect.fail(words)))
  },
  members([first], text, { answers }) {
    const ids = nodesOf(first).map(({ id }) => id)
    return those(answers, (group) => {
      const crashes = ids.filter((id) => !group.includes(id)).map((id) => `crash ${id}\n`)
      return holds(text, `${crashes.join('')}settle\nexpect ${leadersOf(first)[0]?.id}.commit=2`)
    })
  },
  snapshot: (worlds) =>
    nodesOf(worlds.at(-1)).flatMap(({ id, log }) => (log.baseIndex > 0 ? id : [])),
  // The run is judged after each read. A further read of each value tells which put came last.
  async history(_, text) {
    const lines = openingOf(text).split('\n')
    const isLegal = (run: readonly string[]) => holds(`${run.join('\n')}\nsay `, 'expect lin=true')
    const reads = lines.filter((line) => line.includes('mode=local'))
    for (const read of reads) {
      if (await isLegal(lines.slice(0, lines.indexOf(read) + 1))) continue
      const client = read.charAt('get '.length)
      const own = reads.filter((line) => line.startsWith(`get ${client}`))
      const nth = own.length === 1 ? '' : ['first ', 'second ', 'third '][own.indexOf(read)]
      return [`No: it first fails at ${client}’s ${nth}read`]
    }
    const found: string[] = []
    for (const server of ['S2', 'S5'])
      for (const last of [1, 2])
        if (await holds(text, `get C x @${server} mode=local\nexpect op.C=ok:${last} lin=true`))
          found.push(`Yes: the value is 0, then ${3 - last}, then ${last}`)
    return found
  },
} satisfies Record<string, Oracle>

async function those(
  answers: readonly Answer[],
  isTrue: (words: string) => Promise<boolean>,
): Promise<readonly string[]> {
  const found: string[] = []
  for (const words of answers.map(answerWords)) if (await isTrue(words)) found.push(words)
  return found
}

describe.each(Object.keys(oracles) as (keyof typeof oracles)[])('practice of kind %s', (kind) => {
  const textsOf = (seed: number) =>
    new Set([practiceText({ kind, seed }), practiceText({ kind, seed }, 'pick')])

  it(`agrees with a run for ${seeds} seeds`, { timeout: 600_000 }, async () => {
    const rightAnswers = new Set<string>()
    for (let seed = 1; seed <= seeds; seed++) {
      const worlds = await momentsOf(
        `${practiceText({ kind, seed })}expect violation=none broken=none`,
      )
      for (const text of textsOf(seed)) {
        const question = readLesson({ name: kind, text }).steps[0]?.question ?? expect.fail(text)
        const { answers, isBuilt } = question
        const observed = await (oracles[kind] as Oracle)(worlds, text, question)
        expect(new Set(answers.map(answerWords)).size, text).toBe(isBuilt ? answers.length : 4)
        expect(text).not.toMatch(/undefined|NaN|""/u)
        for (const answer of answers) {
          expect(observed.includes(answerWords(answer)), text).toBe(answer.isRight)
          if (answer.isRight) rightAnswers.add(answerWords(answer))
        }
      }
    }
    expect(rightAnswers.size).toBeGreaterThan(2)
  })

  it('has steps with few events', { timeout: 600_000 }, async () => {
    for (let seed = 1; seed <= seeds / 2; seed++) {
      const text = practiceText({ kind, seed })
      for (const { events } of await measureLesson(readLesson({ name: kind, text }))) {
        expect(events, text).toBeLessThanOrEqual(16)
      }
    }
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
    const service = [1, 2, 3, 4].map((seed) => practiceText({ kind: 'service', seed }))
    await expect([...texts, ...service].join('\n')).toMatchFileSnapshot(
      '../testing/practice-questions.txt',
    )
  })

  // These digests are of the first release of each kind. Unlike the file above, they are never updated.
  it.each([
    ['majority', 1239618043],
    ['vote', 2736792807],
    ['append', 2719987037],
    ['election', 3704675920],
    ['commit', 75139757],
    ['logs', 3073691534],
    ['history', 3484434675],
    ['mixed', 3502152473],
  ] as const)('keeps the situations and answers of kind %s', (kind, digest) => {
    const questions = Array.from({ length: 40 }, (_, seed) => {
      const text = practiceText({ kind, seed })
      const answers = readLesson({ name: kind, text }).steps[0]?.question?.answers ?? []
      const keys = answers.map((each) => `${each.isRight} ${answerWords(each)}`).toSorted()
      return [openingOf(text).slice(text.indexOf('cluster ')), ...keys].join('\n')
    })
    expect(digestText(questions.join('\n'))).toBe(digest)
  })
})

it('the reasons of a history never assert both orders of its values', () => {
  const ordersIn = (seed: number) =>
    new Set(practiceText({ kind: 'history', seed }).match(/must be \d before/gu)).size
  const counts = Array.from({ length: 40 }, (_, seed) => ordersIn(seed))
  expect(Math.max(...counts)).toBe(1)
})
