import type { Debugger } from '../debug/debugger'
import type { Operation } from '../../core/kv/operation'
import { createDice } from '../../core/lib/dice'
import { clientId, type ClientId } from '../../core/server/messages'
import { drawOperation, type Names } from '../../runtime/sim/draw-operations'
import { watchWorkload, type Workload } from '../../runtime/sim/workload'

export const chaosClients: readonly ClientId[] = [1, 2, 3].map((n) => clientId(`C${n}.chaos`))

const keys = ['a', 'b', 'c']
/** Each client sends a command this often, in microseconds, unless `maxPending` of them are waiting. */
const interval = 120_000
const maxPending = 4

/** The commands of chaos's clients, drawn as the fuzzer draws them. */
export interface Load {
  readonly workload: Workload
  /** Sends the commands that are due. */
  sendDue(): void
  /** Reads the shared keys, so that a lost write shows in the history. */
  readAll(): void
  counts(): { readonly sent: number; readonly acknowledged: number; readonly pending: number }
  /** The longest that a command has waited since the last call, answered or not, in milliseconds. */
  takeLatency(): number
}

/**
 * Keys and values that can be read in the logs: `a=1`. Each stands for one of the fuzzer's, so a seed draws the
 * same commands under either name. The brackets keep the word `(7)` from being found in `(17)`.
 */
export const plainNames: Names = {
  value: (client, count) => String((count - 1) * chaosClients.length + numberOf(client)),
  word: (value) => `(${value})`,
  keyOfWords: (client) => `w${numberOf(client)}`,
  keyOfNumber: 'n',
}

function numberOf(client: ClientId): number {
  return chaosClients.indexOf(client) + 1
}

export function createLoad(cluster: Debugger, seed: number, now: () => number): Load {
  const workload = watchWorkload()
  const pending = new Set<{ readonly client: ClientId; readonly at: number }>()
  const senders = chaosClients.map((id) => ({ id, dice: createDice(seed, id), count: 0, due: 0 }))
  let [sent, acknowledged, slowest] = [0, 0, 0]

  async function send(client: ClientId, operation: Operation): Promise<void> {
    const call = { client, at: now() }
    const route = { client, server: null, mode: null }
    pending.add(call)
    sent++
    // A request is refused once the run has ended.
    const result = await cluster.requestLive({ ...operation, ...route, as: null }).catch(() => null)
    pending.delete(call)
    if (result === null || result.type === 'accepted') return
    slowest = Math.max(slowest, now() - call.at)
    if (result.type === 'done') acknowledged++
    workload.onSettled(operation, result)
  }

  return {
    workload,
    sendDue() {
      for (const sender of senders) {
        const { id, dice, due } = sender
        const waiting = [...pending].filter(({ client }) => client === id)
        if (now() < due || waiting.length >= maxPending) continue
        sender.due = Math.max(due + interval, now())
        void send(id, drawOperation(dice, id, ++sender.count, keys, plainNames))
      }
    },
    readAll() {
      for (const client of chaosClients)
        for (const key of [...keys, plainNames.keyOfNumber]) void send(client, { type: 'get', key })
    },
    counts: () => ({ sent, acknowledged, pending: pending.size }),
    takeLatency() {
      const latency = Math.max(slowest, ...[...pending].map(({ at }) => now() - at))
      slowest = 0
      return Math.round(latency / 1000)
    },
  }
}
