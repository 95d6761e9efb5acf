import { createDice } from '../../../src/sim/dice'
import type { Dice } from '../../../src/sim/dice'
import type { Cluster } from './cluster'
import type { Fault } from './network'

export interface Plan {
  readonly seed: number
  readonly faults: readonly Fault[]
  /** How long the faults go on. */
  readonly seconds: number
  /** How long to wait for anything that must happen. */
  readonly timeoutSeconds: number
}

/**
 * Takes a started cluster through a run: a first write, faults, and recovery. Phases wait for acknowledged writes, so
 * they suit fast and slow nodes alike. Once the cluster has stopped, the remaining ones end at once.
 */
export async function runPhases(
  cluster: Cluster,
  plan: Plan,
  onPhase: (name: string) => void,
): Promise<void> {
  const { clients, network, nodes } = cluster
  const timeoutMs = plan.timeoutSeconds * 1000
  const within = `within ${plan.timeoutSeconds} s (--timeout)`

  async function expectNodes(done: ReadonlySet<string>, failure: string): Promise<void> {
    await cluster.waitFor(() => done.size === nodes.length, timeoutMs)
    const node = nodes.find((each) => !done.has(each))
    if (node !== undefined) cluster.failNode(node, failure)
  }

  async function expectProgress(condition: () => boolean, failure: string): Promise<void> {
    if (!(await cluster.waitFor(condition, timeoutMs)))
      cluster.stop({ kind: 'progress', text: `${failure} ${within}. ${clients.describeErrors()}` })
  }

  onPhase('waiting for init_ok')
  await expectNodes(
    cluster.initialized,
    `didn't answer init ${within}. It must read its standard input line by line, and flush its standard output after each message: most languages buffer output to a pipe.`,
  )

  onPhase('waiting for the first write')
  const hasFirstWrite = clients.watchWrites()
  clients.start()
  await expectProgress(hasFirstWrite, 'No write was acknowledged, even without faults,')

  onPhase(`testing for ${plan.seconds} s`)
  network.faults = plan.faults
  const hasFurtherWrite = clients.watchWrites()
  await injectFaults(cluster, plan)
  await expectProgress(hasFurtherWrite, 'After the first write, no other was acknowledged')

  onPhase('waiting for recovery')
  network.faults = []
  await expectProgress(
    clients.watchWrites(),
    'After the faults had ended, no write was acknowledged',
  )
  cluster.heardFrom.clear()
  await expectProgress(
    clients.startFinalReads(),
    'After the faults had ended, the keys could not be read',
  )
  await expectNodes(
    cluster.heardFrom,
    `sent nothing ${within} after the faults had ended. Is it deadlocked, or no longer reading its standard input?`,
  )
  if (!cluster.isStopped) for (const text of clients.warnings()) cluster.warnings.add(text)
}

/** Longer than an election of Maelstrom's demos, which take up to 4 s. */
const maxWaitMs = 6000

/** Partitions and pauses take turns, with time between them. Two of three hit the leader. */
async function injectFaults(cluster: Cluster, { seed, faults, seconds }: Plan): Promise<void> {
  const { clients } = cluster
  const dice = createDice(seed, 'faults')
  const end = performance.now() + seconds * 1000
  const isOver = () => cluster.isStopped || performance.now() >= end
  const kinds = faults.filter((fault) => fault === 'partition' || fault === 'pause')

  /** Returns whether a write was acknowledged. */
  async function letClientsWork(): Promise<boolean> {
    const hasWrite = clients.watchWrites()
    await cluster.waitFor(() => hasWrite() || isOver(), maxWaitMs)
    await cluster.waitFor(isOver, dice.integer(1000, 2000))
    return hasWrite()
  }

  for (let round = 0; ; round++) {
    await letClientsWork()
    if (isOver()) return
    const kind = kinds[round % kinds.length]
    if (kind === undefined) continue
    const anyNode = `n${dice.integer(1, cluster.nodes.length)}`
    const target = (round % 3 === 2 ? null : cluster.leader()) ?? anyNode
    const undo = kind === 'pause' ? pause(cluster, target) : isolate(cluster, target, dice)
    const hasMajority = cluster.nodes.length > 2
    if (!(await letClientsWork()) && !isOver() && hasMajority)
      cluster.warnings.add(
        `While ${target} was ${kind === 'pause' ? 'paused' : 'cut off'}, the majority acknowledged no write for over ${maxWaitMs / 1000} s. Can it elect a leader?`,
      )
    undo()
  }
}

function pause({ network, processes }: Cluster, node: string): () => void {
  network.pause(node)
  processes.get(node)?.signal('SIGSTOP')
  return () => {
    network.resume(node)
    processes.get(node)?.signal('SIGCONT')
  }
}

/** Cuts off a group with this node and fewer than half of the cluster, if there is such a group. */
function isolate({ network, nodes }: Cluster, node: string, dice: Dice): () => void {
  const from = nodes.indexOf(node)
  const size = dice.integer(1, Math.max(1, Math.floor((nodes.length - 1) / 2)))
  network.partition([...nodes, ...nodes].slice(from, from + size))
  return () => network.heal()
}
