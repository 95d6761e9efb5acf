import type { Cluster } from './cluster'
import { Nemesis, type Plan } from './nemesis'

/** A run with unreadable traffic can't pass. After an exception, it waits for progress only this much longer than its first write took. */
const unreadableWaitSeconds = 5

/**
 * Takes a cluster through a run: its start, a first write, faults, and recovery. Phases wait for acknowledged writes, so
 * they suit fast and slow nodes alike. Faults are left out if the traffic can't be read. Once the cluster has stopped, the remaining ones end at once.
 */
export async function runPhases(
  cluster: Cluster,
  plan: Plan,
  onPhase: (name: string) => void,
): Promise<void> {
  const { clients, network, nodes } = cluster
  const { timeoutSeconds } = cluster.options
  const timeoutMs = timeoutSeconds * 1000
  const within = `within ${timeoutSeconds} s (--timeout)`
  let waitSeconds = timeoutSeconds

  async function expectProgress(condition: () => boolean, failure: string): Promise<void> {
    if (await cluster.waitFor(condition, waitSeconds * 1000)) return
    // A short wait is no proof of a failure, unless a node has also printed an exception.
    const isShort = waitSeconds < timeoutSeconds && cluster.describeException() !== ''
    if (!isShort && (await cluster.waitFor(condition, timeoutMs - waitSeconds * 1000))) return
    const waited = isShort ? `within ${waitSeconds} s` : within
    const text = `${failure} ${waited}.${cluster.describeException()} ${clients.describeErrors()}`
    cluster.stop({ kind: 'progress', text })
  }

  onPhase('waiting for init_ok')
  await cluster.start()

  onPhase('waiting for the first write')
  const hasFirstWrite = clients.watchWrites()
  const began = performance.now()
  clients.start()
  await expectProgress(hasFirstWrite, 'No write was acknowledged, even without faults,')
  const firstWriteSeconds = Math.ceil((performance.now() - began) / 1000)

  onPhase(`testing for ${plan.seconds} s`)
  network.faults = plan.faults
  const hasFurtherWrite = clients.watchWrites()
  const nemesis = new Nemesis(cluster, plan)
  // Within a second each kind of message is sent, so a draft of a mapping is complete.
  await cluster.waitFor(() => false, 1000)
  if (!cluster.isStopped && cluster.recorder.isReadable()) await nemesis.run()
  else {
    network.faults = []
    waitSeconds = Math.min(timeoutSeconds, firstWriteSeconds + unreadableWaitSeconds)
  }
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
  await cluster.waitFor(() => cluster.heardFrom.size === nodes.length, timeoutMs)
  const silent = nodes.find((node) => !cluster.heardFrom.has(node))
  if (silent !== undefined)
    cluster.failNode(
      silent,
      `sent nothing ${within} after the faults had ended. Is it deadlocked, or no longer reading its standard input?${cluster.describeException([silent])}`,
    )
  if (!cluster.isStopped) for (const text of clients.warnings()) cluster.warnings.add(text)
}
