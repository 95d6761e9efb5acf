// The part of a load that runs at the cluster.
import type { Scope } from './connection'

export const kinds = ['put', 'append', 'increment', 'cas', 'get'] as const
export type Kind = (typeof kinds)[number]

/** A command of the load that was sent. */
export interface Asked {
  readonly number: number
  readonly kind: Kind
  isAcknowledged: boolean
  /** The value that a `cas` is known to have replaced. */
  replaced?: string | null
}

/** A load at its cluster. */
interface RunningLoad {
  readonly asked: Asked[]
  /** Resolves with the reason if the load was cut short, as by a fork or a breakpoint. */
  readonly finished: Promise<string | null>
  acknowledged(): number
  stop(): void
}

export interface Plan {
  readonly id: string
  readonly commands: number
  readonly inFlight: number
  readonly clients: number
  readonly prefix: string
  /** The commands take these kinds in turn. */
  readonly turns: readonly Kind[]
}

type LoadScope = Scope & { raftKitLoads?: Map<string, RunningLoad> }

export function startInScope(
  scope: LoadScope,
  { id, prefix, turns, clients, ...plan }: Plan,
): void {
  const { raft } = scope
  const { live, branches } = raft.debug.state()
  const run = branches.find((each) => each.id === live)?.header.run ?? live
  const asked: Asked[] = []
  let [most, acknowledged, reads, writes] = [plan.commands, 0, 0, 0]
  let lastWritten = `${prefix}counter`
  let register: string | null = null

  function commandOf({ kind, number }: Asked) {
    const value = `value-${number}`
    if (kind === 'put') return { type: kind, key: `${prefix}key-${number}`, value }
    if (kind === 'append') return { type: kind, key: `${prefix}journal`, value: `[${number}]` }
    if (kind === 'increment') return { type: kind, key: `${prefix}counter` }
    if (kind === 'cas') return { type: kind, key: `${prefix}register`, expected: register, value }
    return { type: kind, key: lastWritten }
  }

  async function send(number: number): Promise<void> {
    const kind = turns[number % turns.length] ?? 'get'
    const sent: Asked = { number, kind, isAcknowledged: false }
    asked.push(sent)
    const command = commandOf(sent)
    // A write that fails sends its client to the new leader. So the last client only reads, and stays where it gets answers.
    const turn =
      kind === 'get' ? clients - 1 - (reads++ % clients) : writes++ % Math.max(1, clients - 1)
    const client = `C${turn + 1}.${run.replaceAll(/[^\w-]/g, '-').slice(-40)}`
    const outcome = await raft.request({ ...command, ...(turn > 0 && { client }) })
    if (outcome.type !== 'done') return
    const { reply } = outcome
    if (reply.type !== 'ok' && reply.type !== 'mismatch') return
    sent.isAcknowledged = true
    acknowledged++
    if (command.type === 'cas' && reply.type === 'ok') sent.replaced = command.expected
    if (kind === 'cas') register = reply.type === 'ok' ? reply.value : reply.actual
    if (kind !== 'get' && reply.type === 'ok') lastWritten = command.key
  }

  const stop = () => void (most = 0)
  const senders = Array.from({ length: plan.inFlight }, async () => {
    while (asked.length < most) await send(asked.length)
  })
  const finished = Promise.all(senders).then(
    () => null,
    (error: Error) => {
      stop()
      return error.message
    },
  )
  scope.raftKitLoads ??= new Map()
  scope.raftKitLoads.set(id, { asked, finished, stop, acknowledged: () => acknowledged })
}

/** A number waits for so many more acknowledgements. */
export type Order = 'look' | 'interrupt' | 'stop' | 'finish' | number

export interface Reading {
  readonly asked: readonly Asked[]
  readonly problem: string | null
}

export async function readInScope(
  { raft, raftKitLoads }: LoadScope,
  { id, order }: { readonly id: string; readonly order: Order },
): Promise<Reading | null> {
  const load = raftKitLoads?.get(id)
  if (load === undefined) return null
  if (typeof order === 'number') {
    const before = load.acknowledged()
    const more = () => load.acknowledged() - before
    const problem = await raft
      .until(() => more() >= order)
      .then(
        () => null,
        (error: Error) =>
          `Only ${more()} of ${order} more commands were acknowledged. ${error.message}`,
      )
    return { asked: [], problem }
  }
  if (order === 'interrupt' || order === 'stop') load.stop()
  const problem = order === 'stop' || order === 'finish' ? await load.finished : null
  return { asked: load.asked, problem }
}
