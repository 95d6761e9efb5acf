import { describe, expect, it } from 'vitest'

import { createDice } from '../../core/lib/dice'
import { evaluatePredicate } from '../../core/world/predicate/predicate-holds'
import { parsePredicate } from '../../core/world/predicate/predicate-parse'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { scenarioHeader } from '../../runtime/scenario/run/first-world'
import { startScenario } from '../../runtime/scenario/run/start-scenario'
import { fileText, readLesson } from '../lesson/course'
import { ruleSets } from '../testing/break-it-claims'
import { harms, watchedChanges } from '../testing/watched-changes'
import { whatIfTexts } from './what-if'

const seeds = Number(process.env['BREAK_IT_SEEDS'] ?? 1)

/** What a reason says would happen, where the lesson's own run doesn't show it. The lines follow the first picture. */
// prettier-ignore
const sideRuns: readonly (readonly [name: string, words: string, lines: string])[] = [
  ['follower-reads', 'may miss a write that was done after the read began',
    'get B x @S3 mode=readindex; deliver RI; deliver AE; deliver AER; hold RIR; put A x=2 @S1; drop AE S1>S3; settle; expect op.A=ok op.B=pending; release; settle; expect op.B=ok:1 lin=true'],
  ['follower-reads', 'confirmed as in ReadIndex',
    'hb S1; deliver AE; hold AER; get B x @S3 mode=readindex; deliver RI; drop AE; release; settle; expect op.B=pending; hb S1; settle; expect op.B=ok:1'],
  ['half-commits', 'the old leader finds no partner',
    'part S1|S2,S3,S4; timeout S2; settle; heal; put A x=2 @S1; settle; expect leader=S2 op.A=pending S1.commit=1 S2.last=1 S3.last=1 S4.last=1'],
  ['half-elects', 'Any two voters include one of the three servers with the entry',
    'timeout S1; settle; put A x=2 @S1; drop AE S1>S4; settle; timeout S4; settle; expect op.A=ok leader=none S4.votes=1'],
  ['late-heartbeat-reply', 'reads are answered sooner',
    'hb S1; deliver AE; get B x @S1 mode=readindex; deliver AER; expect op.B=ok:1'],
  ['new-session', 'they all treat each command alike',
    'incr A.first n @S1; settle; register B @S1 limit=1; incr A.second n @S1; settle; hb S1; settle; expect op.A.second=fail:expired S2.applied=3 S3.applied=3 S1.kv.n=1 S2.kv.n=1 S3.kv.n=1'],
  ['new-session', 'so the client gets an answer',
    'incr A.first n @S1; register B @S1 limit=1; settle; register A @S1; settle; incr A.again n @S1; settle; expect op.A.again=ok:2'],
  ['send-first', 'another entry at that index only in a later term',
    'put A x=2 @S1; drop AE S1>S3; deliver AE; complete S2; crash S1; opt disk=auto; settle; restart S1; expect S1.role=follower S2.log=1,1; timeout S1; settle; put B x=3 @S1; settle; expect S1.log=1,2 S2.log=1,2 op.A=pending violation=none'],
  ['silent-repeat', 'A repeated AppendEntries adds no entry',
    'incr A n @S1; dup AE; settle; hb S1; settle; expect S2.last=2 S2.kv.n=1'],
  ['silent-repeat', 'Unless another write',
    'put A x=2 @S1; deliver AE; drop AER; put B x=3 @S1; settle; expect op.A=ok'],
  ['snapshot-without-members', 'every server recognizes a retry',
    'incr A.first n @S1; drop AE S1>S3; settle; snapshot S1; hb S1; settle; timeout S3; settle; incr A.retry n @S3 seq=1; settle; expect S3.snapshot=2 op.A.retry=ok:1 S3.kv.n=1'],
  // The members become S1, S3 and S4. Only S3 is up-to-date, and it doesn't know that it may ask S4.
  ['snapshot-without-members', 'Raft may get stuck too',
    'cut S1>S3; conf S1 S1,S2,S3,S4; settle; conf S1 S1,S3,S4; settle; crash S2; snapshot S1; heal; hb S1; settle; put A x=2 @S1; drop AE S1>S4; settle; crash S1; run 3s; expect op.A=ok S4.voters=S1S3S4 leader=none'],
  ['snapshot-without-sessions', 'the logs still agree',
    'put A.first x=2 @S1; drop AE S1>S3; settle; snapshot S1; hb S1; settle; crash S2; put A.second x=3 @S1; settle; expect op.A.second=ok S3.snapshot=2 S3.log=1 S1.log=1 violation=none'],
  ['term-first', 'No candidate counts the old vote unless it asks again',
    'crash S3; timeout S1; expect S1.term=2 S1.votes=1; settle; expect leader=S1 S1.votes=2 broken=none'],
]

/** The changes that are no option of the servers, as the lines that a round of a random run gets. */
const changedMoves: Readonly<Record<string, (server: string, round: number) => string>> = {
  'what-if-new-session': (server, round) =>
    `put A.${round} z=${round} @${server}\nregister ${round % 2 === 0 ? 'B' : 'A'} @${server} limit=1`,
  'what-if-switch-off-early': (server) => `conf ${server} S1,S2,S3\ncrash S4`,
}

it.each(sideRuns)('%s: a run shows “%s”', async (name, words, lines) => {
  const text = whatIfTexts.get(`what-if-${name}`) ?? ''
  expect(text).toContain(words)
  expect((await play([openingOf(text), ...lines.split('; ')].join('\n'))).failures).toEqual([])
})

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

// `lab/workshop/figure-2/changed-lines.slow.test.ts` does this for the changes that are shown as code.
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

  it.each(inWords)(
    'random runs of $name do nothing that a wrong answer names',
    async ({ name, text, right, wrong }) => {
      for (let seed = 1; seed <= seeds; seed++) {
        const { outcome } = await play(under(rules, randomRun(text, seed, changedMoves[name])))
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
  const world = run.world()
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
function randomRun(
  text: string,
  seed: number,
  change?: (server: string, round: number) => string,
): string {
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
      change?.(server, round) ?? '',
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
  return [openingOf(text), ...rounds.flat(), ...calm].join('\n')
}

function openingOf(text: string): string {
  return `${text.slice(0, text.indexOf('\nsay '))}\nsay "Go."`
}
