import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../cluster/simulated/simulated-cluster'
import { evaluatePredicate } from '../../../core/world/predicate/predicate-holds'
import { parsePredicate } from '../../../core/world/predicate/predicate-parse'
import { parseScenario } from '../language/parse'
import { scenarioHeader } from './first-world'
import { complaintAbout } from './observe'
import { runScenario } from './run'
import { startScenario } from './start-scenario'

const head = 'cluster S1 S2 S3\nseed 1\ntimeout S1\nsettle\nput A x=1 @S1\nincr B n=5 @S1\nsettle\n'

async function run(text: string) {
  const parsed = parseScenario(text)
  if (parsed.type === 'bad') throw new Error(JSON.stringify(parsed.errors))
  const running = startScenario(parsed.scenario, openSimulatedCluster(scenarioHeader))
  const failures: string[] = []
  const said: string[] = []
  for (const line of parsed.scenario.lines) {
    failures.push(...(await running.take(line)).failures.map(({ sentence }) => sentence))
    if (line.statement?.type === 'say') said.push(running.say(line.statement))
  }
  running.end()
  return { failures, said, world: running.world() }
}

describe('expect', () => {
  it.each([
    'expect S1.kv.n>=3 S1.kv.n>=5 S1.kv.n<10 S1.kv.n>-1 S1.kv.x==1 S1.kv.x!==2',
    'expect S1.applied=2 S1.log=1,1 S1.logLength=2 S1.up=true leaders=1 committed=2',
    'expect S1.voters=S3S1S2 S1.learners=- S2.next.S1=- S2.next.S1>=- S2.lease=-',
    'crash S1 erase\nexpect S1.last=0 S1.term=0 S1.log= S1.leader=- S1.votes=0',
    'crash S1 lose=1 losevote\nexpect S1.last=1 S1.vote=-',
    'put C n>=a @S1\nput D y==1 @S1\nsettle\nexpect S1.kv.n>=a S1.kv.y==1',
    'opt reads=local\nget C x @S1\nexpect op.C=ok:1',
    'part S1|S2,S3\nrun 1s\nexpect S1.role=leader',
    'opt checkQuorum=on\npart S1|S2,S3\nrun 1s\nexpect S1.role!=leader',
  ])('passes %j', async (text) => {
    expect((await run(head + text)).failures).toEqual([])
  })

  it.each([
    ['expect S1.kv.n>=6', 'at least 6, saw 5'],
    ['expect S1.kv.n>5', 'more than 5, saw 5'],
    ['expect S1.kv.y<=0', 'at most 0, saw nil'],
    ['expect S1.kv.x!==1', 'anything but 1, saw 1'],
    ['expect S1.kv.x!="1"', 'anything but 1, saw 1'],
    ['expect S1.kv.x!=1, S1.term=1', 'anything but 1, saw 1'],
    ['expect S1.kv.x!=1\u200b', 'anything but 1, saw 1'],
    ['expect S1.kv."x"=nil', 'nil, saw 1'],
    ['expect S1.kv.y!=null', 'anything but nil, saw nil'],
    ['expect op.B!=ok:5;', 'anything but ok:5, saw ok:5'],
    ['expect S2.match.S1!=2', 'S2 does not lead'],
    ['expect conf!=ok', 'no membership change'],
    ['crash S1\nexpect S1.kv.x!=1', 'S1 has crashed'],
    ['crash S1\nexpect S1.kv.x=-', 'S1 has crashed'],
    ['crash S1\nexpect S1.commit!=2', 'S1 has crashed'],
    ['crash S1\nexpect S1.learners=-', 'S1 has crashed'],
    ['crash S1 erase\nexpect S1.last=2', '2, saw 0'],
    ['crash S1 tear\nexpect S1.last=2', 'damaged disk'],
    ['append C y=n @S1\nappend D y=il @S1\nsettle\nexpect S1.kv.y=nil', 'saw the text nil'],
    ['put C y=1\u200b @S1\nsettle\nexpect S1.kv.y=1', 'saw 1\\u{200b}'],
  ])('fails %j', async (text, sentence) => {
    expect((await run(head + text)).failures).toEqual([expect.stringContaining(sentence)])
  })

  it('passes only lin=unknown if the verdict is unknown', async () => {
    const { world } = await run(head)
    const observed = {
      world,
      operations: [],
      rejects: {},
      conf: null,
      transfer: null,
      queue: [],
      broken: [],
      isLinearizable: () => 'unknown' as const,
    }
    const key = { type: 'lin', text: 'lin', kind: 'lin' } as const
    const passing = (['=', '!='] as const).flatMap((operator) =>
      ['true', 'false', 'unknown']
        .filter((value) => complaintAbout({ key, operator, value }, observed) === null)
        .map((value) => operator + value),
    )
    expect(passing).toEqual(['=unknown'])
  })
})

it('refuses initial timeouts that contradict each other', async () => {
  const { failures } = await run('cluster S1\nopt electionTimeoutMin=400\nready')
  expect(failures).toEqual([expect.stringContaining('election timeout')])
})

it('loads the cluster of a scenario that only declares one', async () => {
  const parsed = parseScenario('cluster S4 S7')
  const cluster = openSimulatedCluster(scenarioHeader)
  if (parsed.type === 'ok') await runScenario(parsed.scenario, cluster)
  let servers: readonly string[] = []
  cluster.subscribe((event) => {
    if (event.type === 'world') servers = Object.keys(event.world.servers)
  })
  expect(servers).toEqual(['S4', 'S7'])
})

it('say shows the fields of expect', async () => {
  const { said } = await run(`${head}say "{S1.log} { s1.lastApplied } {S1.kv.n} {leader} {op.B}"`)
  expect(said).toEqual(['1,1 2 5 S1 ok'])
})

it.each([
  ['', 'S1.log == 2 and S1.kv.n >= 3 and S1.kv.x == "1" and S1.kv.y == nil', true],
  ['', 'S1.kv.n + 1 == 6 and S1.pr.S2 != snapshot', true],
  ['', 'S1.kv.x != 1', false],
  ['', 'not S1.kv.y > 0', 'a value is not a number'],
  ['', 'S1.leader != S7', 'there is no S7'],
  ['', 'not any(S.term > S7.term)', 'there is no S7'],
  ['', 'count(S.match.S7 > 0) == 0', 'there is no S7'],
  ['timeout S2\ncrash S2 erase', 'term == 1', true],
  ['opt disk=hand\ntimeout S2\ncrash S2', 'S2.writing', false],
  [
    'crash S1 tear',
    'S1.last == 2',
    'S1 has a damaged disk, so “last” is not known until it starts',
  ],
])('after %j, the condition %s gives: %s', async (lines, text, result) => {
  const parsed = parsePredicate(text)
  if (parsed.type === 'wrong') throw new Error(parsed.sentence)
  const { holds, unknown } = evaluatePredicate(parsed.predicate, (await run(head + lines)).world)
  expect(unknown ?? holds).toBe(result)
})
