import { median } from './closed-loop'
import { commandBytes, putsAfter, type Asked } from './commands'
import { createPump } from './pump'
import { table, type Report } from './report'

/** A replicated log whose servers all run in this process. */
export interface Replicated {
  /** Resolves once all servers have applied all commands. */
  commit(commands: readonly Asked[]): Promise<void>
  /** Throws unless all servers have applied the same `count` commands. */
  judge(count: number): void
  close(): Promise<void>
}

/** An implementation to measure, and how much work it gets. One round should take less than a minute. */
export interface Contestant {
  readonly name: string
  readonly open: (names: readonly string[]) => Promise<Replicated>
  readonly commandCount: number
  readonly rounds: number
}

const names = ['S1', 'S2', 'S3']
const batchSizes = [1, 100, 1000]
const commandCount = 10_000
const rounds = 9

const leastRatio = 10

/**
 * Measures how many commands per second three servers in one process apply, and compares that with another Raft
 * library: once as it comes, and once without its database. The rounds alternate, so that other load on the
 * machine affects all of them. The results are medians, without the first round.
 */
export async function measureCore(peer: Contestant, barePeer: Contestant): Promise<Report> {
  const core: Contestant = { name: 'this core', open: openCore, commandCount, rounds }
  const all: { readonly size: number; readonly rates: readonly number[] }[] = []
  for (const size of batchSizes) {
    all.push({ size, rates: await measureAlternately([core, peer, barePeer], size) })
  }
  const ratios = all.map(({ rates: [ours = 0, theirs = 0] }) => ours / theirs)
  return {
    lines: [
      `${names.length} servers, commands of ${commandBytes} bytes, applied on all, commands/s:`,
      ...table([
        ['per batch', core.name, peer.name, '', barePeer.name, ''],
        ...all.map(({ size, rates: [ours = 0, theirs = 0, bare = 0] }) => [
          String(size),
          rate(ours),
          rate(theirs),
          times(ours / theirs),
          rate(bare),
          times(ours / bare),
        ]),
      ]),
    ],
    findings: [
      {
        what: `beside ${peer.name}, where it does best`,
        measured: times(Math.min(...ratios)),
        aim: `at least ${leastRatio}×`,
        isMet: Math.min(...ratios) >= leastRatio,
      },
    ],
  }
}

/** The commands per second of each. */
async function measureAlternately(
  contestants: readonly Contestant[],
  size: number,
): Promise<readonly number[]> {
  const rates = contestants.map((): number[] => [])
  for (let round = 0; round <= rounds; round++) {
    for (const [i, contestant] of contestants.entries()) {
      if (round <= contestant.rounds) rates[i]?.push(await measureRound(contestant, size))
    }
  }
  return rates.map((all) => median(all.slice(1)))
}

/** The commands per second of one run that starts with an empty log. */
async function measureRound({ open, commandCount: count }: Contestant, size: number) {
  const servers = await open(names)
  const batches = Array.from({ length: count / size }, (_, i) => putsAfter(i * size, size))
  const from = performance.now()
  for (const batch of batches) await servers.commit(batch)
  const seconds = (performance.now() - from) / 1000
  servers.judge(count)
  await servers.close()
  return count / seconds
}

async function openCore(): Promise<Replicated> {
  const { commit, judge } = createPump(names)
  return { commit: async (commands) => commit(commands), judge, close: async () => {} }
}

function rate(perSecond: number): string {
  return Math.round(perSecond).toLocaleString('en')
}

function times(ratio: number): string {
  return `${ratio.toFixed(ratio < 10 ? 1 : 0)}×`
}
