import { measureLoop, median, type Measured, type Subject } from './closed-loop'
import { openFloor } from './floor'
import { openRaft } from './raft-subject'
import { inMs, table, type Report } from './report'

/** Latency is measured with one command in flight, throughput with 64. */
interface Round {
  readonly one: Measured
  readonly many: Measured
}

const rounds = 4
const many = 64
const measuredMs = 2500
const warmUpMs = 300
/**
 * How long the engine compiles the code of a cluster under load. It does so in every thread, and meanwhile takes up to a
 * quarter of two cores.
 */
const compilingMs = 25_000

/** The highest acceptable latency, relative to the floor. */
const mostLatencyRatio = 1.4

/**
 * Compares a cluster with the floor, on the same disk. The result is the median of the rounds' ratios.
 */
export async function measureCommits(servers: number): Promise<Report> {
  const pairs = await measurePairs(servers)
  const latencyRatio = median(
    pairs.map(({ floor, raft }) => raft.one.medianMs / floor.one.medianMs),
  )
  const rateRatio = median(
    pairs.map(({ floor, raft }) => raft.many.perSecond / floor.many.perSecond),
  )
  return {
    lines: [
      `${servers} servers, 64 B values, no link delay, ${rounds} alternating rounds of ${measuredMs / 1000} s each:`,
      ...table([
        ['', '1 in flight: median', 'p95', 'puts/s', `${many} in flight: median`, 'p95', 'puts/s'],
        ...pairs.flatMap(({ floor, raft }, i) => [
          [`floor, round ${i + 1}`, ...cells(floor)],
          [`raft,  round ${i + 1}`, ...cells(raft)],
        ]),
      ]),
      `Commands/s with ${many} in flight: ${rateRatio.toFixed(2)}× the floor's`,
    ],
    findings: [
      {
        what: `${servers} servers, median latency with 1 in flight`,
        measured: `${latencyRatio.toFixed(2)}× the floor's`,
        aim: `at most ${mostLatencyRatio}×`,
        isMet: latencyRatio <= mostLatencyRatio,
      },
    ],
  }
}

/**
 * Both stay open until the end, so that neither pays for the start of the other, or for the deletion of its data. The
 * rounds alternate, so that other load on the machine affects both.
 */
async function measurePairs(
  servers: number,
): Promise<readonly { readonly floor: Round; readonly raft: Round }[]> {
  const floor = await openFloor(servers)
  const cluster = await openRaft(servers)
  const pairs: { readonly floor: Round; readonly raft: Round }[] = []
  try {
    await measureLoop(cluster, { inFlight: many, warmUpMs: compilingMs, measuredMs: 0 })
    for (let i = 0; i < rounds; i++) {
      await cluster.raft.pause()
      // Waits until its recorder has nothing left to do, either.
      await cluster.raft.verify()
      const beside = await measureRound(floor)
      await cluster.raft.play()
      pairs.push({ floor: beside, raft: await measureRound(cluster) })
    }
    return pairs
  } finally {
    await cluster.close()
    await floor.close()
  }
}

async function measureRound(subject: Subject): Promise<Round> {
  return {
    one: await measureLoop(subject, { inFlight: 1, warmUpMs, measuredMs }),
    many: await measureLoop(subject, { inFlight: many, warmUpMs, measuredMs }),
  }
}

function cells({ one, many: load }: Round): readonly string[] {
  return [one, load].flatMap(({ medianMs, p95Ms, perSecond }) => [
    inMs(medianMs),
    inMs(p95Ms),
    perSecond.toFixed(0),
  ])
}
