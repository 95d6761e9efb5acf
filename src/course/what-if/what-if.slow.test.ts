import { describe, expect, it } from 'vitest'

import { createDice } from '../../core/lib/dice'
import { evaluatePredicate } from '../../core/world/predicate/predicate-holds'
import { parsePredicate } from '../../core/world/predicate/predicate-parse'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { startScenario } from '../../runtime/scenario/run/run'
import { fileText, readLesson } from '../lesson/course'
import { ruleSets } from '../testing/break-it-claims'
import { harms, watchedChanges } from '../testing/watched-changes'

const seeds = Number(process.env['BREAK_IT_SEEDS'] ?? 1)

describe.each(watchedChanges)('$name', ({ text, right, wrong }) => {
  it('offers two harms, getting stuck and nothing', () => {
    const kinds = [right, ...wrong].map((each) => (harms.includes(each) ? 'harm' : each))
    expect(kinds.toSorted()).toEqual(['harm', 'harm', 'nothing', 'progress'])
  })

  it('asks about safety first, because an unsafe change may get stuck too', () => {
    expect(readLesson({ name: 'run', text }).steps[0]?.question?.text).toMatch(
      /^Is Raft still safe\?/u,
    )
  })

  it('has a run that ends as its right answer says', async () => {
    expect(await play(text)).toEqual({ outcome: right, failures: [] })
  })
})

it.each(watchedChanges.filter(({ right }) => right !== 'nothing'))(
  'the run of $name ends well without the change',
  async ({ text, right }) => {
    // A run that led to harm may now end in a lost election, so the cluster gets time for another.
    const calm = right === 'progress' ? '' : 'heal\nrun 1s\nsettle'
    expect((await play(withoutChange(text) + calm)).outcome).toBe('nothing')
  },
)

// `workshop/figure-2/changed-lines.slow.test.ts` does this for the changes that are shown as code.
describe.each(Object.values(ruleSets))('with %s', (rules) => {
  const inWords = watchedChanges.filter(({ code }) => code.length === 0)

  it.each(inWords)('the run of $name ends in the same way', async ({ text, right }) => {
    expect((await play(under(rules, text))).outcome).toBe(right)
  })

  it('replying first loses a write, and writing first doesn’t', async () => {
    const text = under(rules, fileText('reply-first') ?? '')
    expect((await play(text)).outcome).toBe('Leader Completeness')
    expect((await play(withoutChange(text))).outcome).toBe('nothing')
  })

  it.each(inWords.filter(({ text }) => /^opt .* # the change$/mu.test(text)))(
    'random runs of $name do nothing that a wrong answer names',
    async ({ text, right, wrong }) => {
      for (let seed = 1; seed <= seeds; seed++) {
        const { outcome } = await play(under(rules, randomRun(text, seed)))
        if (right === 'nothing') expect(outcome, `seed ${seed}`).toBe('nothing')
        else
          expect(
            wrong.filter((each) => harms.includes(each)),
            `seed ${seed}`,
          ).not.toContain(outcome)
      }
    },
  )
})

it('random runs find that two copies are too few among five servers', async () => {
  const text = 'cluster S1 S2 S3 S4 S5\nseed 1\nopt majorityCommits=false\nsay "Go."'
  let outcome = 'nothing'
  for (let seed = 1; seed <= 50 && outcome === 'nothing'; seed++)
    ({ outcome } = await play(randomRun(text, seed)))
  expect(outcome).toBe('Leader Completeness')
})

function withoutChange(text: string): string {
  return text.replaceAll(/^.* # the change(?:, instead of: (.*))?$/gmu, '$1')
}

/** Voters that have just heard from a leader may ignore a candidate, so time passes before each timeout. */
function under(rules: string, text: string): string {
  return text
    .replace(/^cluster .*$/mu, `$&\nopt ${rules}`)
    .replaceAll(/^timeout /gmu, 'wait 150\n$&')
}

/** The first harm in a run, `progress` or `nothing`. Lines that can't be carried out are reported and left out. */
async function play(text: string): Promise<{ outcome: string; failures: string[] }> {
  const { scenario } = readLesson({ name: 'run', text: `${text}\nexpect lin!=false` })
  const run = startScenario(scenario, openSimulatedCluster(scenarioHeader))
  const failures: string[] = []
  let harm: string | undefined
  for (const line of scenario.lines) {
    const failed = (await run.take(line)).failures
    harm ??= run
      .observer()
      ?.observed()
      .broken.find((each) => harms.includes(each))
    if (line !== scenario.lines.at(-1)) failures.push(...failed.map(({ sentence }) => sentence))
    else if (failed.length > 0) harm ??= 'linearizability'
  }
  const world = run.world() ?? expect.fail('the run has begun')
  run.end()
  const holds = (condition: string): boolean => {
    const parsed = parsePredicate(condition)
    return parsed.type === 'parsed'
      ? evaluatePredicate(parsed.predicate, world).holds
      : expect.fail(condition)
  }
  // The checker can't know that requests of two sessions are one. No run means to add more than 1 to n.
  if (holds('any(S.kv.n == 2)')) harm ??= 'Exactly Once'
  const works = holds('any(S.role == leader and (S.commit == S.last or S.lastTerm < S.term))')
  return { outcome: harm ?? (works ? 'nothing' : 'progress'), failures }
}

/** The opening of a text, then random partitions, crashes, snapshots, reads and writes, and then a time without faults. */
function randomRun(text: string, seed: number): string {
  const dice = createDice(seed, 'what if')
  const servers = /^cluster (.*)$/mu.exec(text)?.[1]?.split(' ') ?? []
  const rounds = Array.from({ length: 20 }, (_, round) => {
    const [server, other] = [dice.oneOf(servers) ?? '', dice.oneOf(servers) ?? '']
    const apart = servers.filter((each) => each !== server && dice.chance(45))
    const near = servers.filter((each) => !apart.includes(each))
    const faults = [
      `crash ${other}\nrestart ${other}`,
      `snapshot ${other}`,
      `hold * *>${other}`,
      'release',
      'dup *',
    ]
    return [
      apart.length > 0 ? `part ${near.join(',')}|${apart.join(',')}` : 'heal',
      dice.chance(50) ? `timeout ${server}\nsettle` : `hb ${server}`,
      ...servers.map((each) => `put w${round}${each} x=${round}${each} @${each}`),
      dice.oneOf(faults) ?? '',
      'settle',
      `get r${round} x @${other} mode=readindex`,
      'settle',
    ]
  })
  const calm = [
    'heal',
    'release',
    'run 1s',
    ...servers.map((each) => `put last${each} y=1 @${each}`),
    'settle',
  ]
  return [text.slice(0, text.indexOf('\nsay ')), 'say "Go."', ...rounds.flat(), ...calm].join('\n')
}
