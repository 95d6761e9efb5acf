import { defaultClientOptions } from '../client/client'
import { assert } from '../lib/assert'
import { allRules, defaultRaftOptions, micros, serverId } from '../raft/index'
import type { Micros } from '../raft/index'
import { defaultLinks } from '../server/links'
import { newCoverage } from '../sim/coverage'
import { drawPlan } from '../sim/draw-plan'
import { runPlan } from '../sim/run-plan'
import { createSimulation, headerOf } from '../sim/simulation'
import type { Simulation } from '../sim/simulation'
import type { WorldRecord } from '../world/record'
import { median } from './closed-loop'
import { table } from './report'
import type { Report } from './report'
import { measureStepsAlone } from './steps-alone'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const rounds = 9
/** The simulated time of one round. */
const idleMs = 200_000
/** The number of rounds after which the engine has compiled the hot code. */
const coldRounds = 3
const seedsPerRound = 40

/**
 * Measures how many seconds the simulator simulates in one real second, beside the servers' steps alone. The idle
 * cluster has five servers that send heartbeats, and each record is folded, without checkers. The fuzz mix is what
 * `npm run fuzz` runs: random clusters, load and faults, with all checkers and a second fold of some recordings.
 */
export function measureSimulator(): Report {
  const idle = measureIdle()
  const found: string[] = []
  const fuzz = measureFuzz((sentence) => found.push(sentence))
  const rows = table([
    ['', 'simulated s per s', 'its steps alone', '', 'records/s'],
    rowOf('five servers, idle, no checkers', idle),
    rowOf('fuzz mix, all checkers', fuzz),
  ])
  return { lines: [...rows, ...found], findings: [] }
}

function rowOf(what: string, { speed, floor, records }: Speed): readonly string[] {
  return [what, round(speed), round(floor), `${(speed / floor).toFixed(2)}×`, round(records)]
}

interface Speed {
  /** Simulated seconds per real second. */
  readonly speed: number
  /** The same if only the servers' steps took time. */
  readonly floor: number
  readonly records: number
}

function measureIdle(): Speed {
  return medianOf(rounds + coldRounds, coldRounds, (i) => {
    const records: WorldRecord[] = []
    const simulation = startIdle(i + 1, (record) => records.push(record))
    const [before, count] = [simulation.world().at, simulation.world().count]
    const from = performance.now()
    simulation.run(idleMs)
    const seconds = (performance.now() - from) / 1000
    assert(simulation.finding() === null, simulation.finding()?.detail ?? '')
    const world = simulation.world()
    const floor = measureStepsAlone(world.header, records)
    return speedOf(seconds, floor, micros(world.at - before), world.count - count)
  })
}

/** A cluster that has just elected its leader. */
function startIdle(seed: number, onRecord: (record: WorldRecord) => void): Simulation {
  const simulation = createSimulation({
    seed,
    servers,
    clients: [],
    options: defaultRaftOptions,
    rules: allRules,
    links: defaultLinks,
    clientOptions: defaultClientOptions,
    diskMinMs: 1,
    diskMaxMs: 5,
    isJudged: false,
    watch: ({ record }) => onRecord(record),
  })
  const isLed = simulation.runUntil(
    () =>
      Object.values(simulation.world().servers).some(
        ({ server }) => server?.raft.role.type === 'leader',
      ),
    10_000,
  )
  assert(isLed, 'somebody leads')
  return simulation
}

function measureFuzz(onFound: (sentence: string) => void): Speed {
  return medianOf(rounds, 1, (i) => {
    let [seconds, floor, at, records] = [0, 0, 0, 0]
    for (let k = 1; k <= seedsPerRound; k++) {
      const seed = i * seedsPerRound + k
      const from = performance.now()
      const plan = drawPlan(seed)
      const run = runPlan(plan, newCoverage())
      seconds += (performance.now() - from) / 1000
      if (run.finding !== null) {
        onFound(`Seed ${seed} found ${run.finding.what}: ${run.finding.detail}`)
      }
      floor += measureStepsAlone(headerOf(plan), run.records)
      at += run.at
      records += run.records.length
    }
    return speedOf(seconds, floor, micros(at), records)
  })
}

function speedOf(seconds: number, floor: number, simulated: Micros, records: number): Speed {
  const all = simulated / 1e6
  return { speed: all / seconds, floor: all / floor, records: records / seconds }
}

function medianOf(count: number, cold: number, measure: (i: number) => Speed): Speed {
  const all = Array.from({ length: count }, (_, i) => measure(i)).slice(cold)
  return {
    speed: median(all.map(({ speed }) => speed)),
    floor: median(all.map(({ floor }) => floor)),
    records: median(all.map(({ records }) => records)),
  }
}

function round(value: number): string {
  return Math.round(value).toLocaleString('en')
}
