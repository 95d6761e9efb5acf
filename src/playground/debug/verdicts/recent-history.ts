import type { World } from '../../../core/world/world'
import {
  clientHistoryFrom,
  foldClients,
  type ClientHistory,
} from '../../../linearizability/client-history'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { at } from '../../../core/lib/persistent-list'
import { newWorld } from '../../../core/world/new-world'
import { versionOf, type Branch, type Debugger } from '../debugger'
import { firstEventOf } from '../../../runtime/recording/shared-run'
import { countThrough } from '../../story/timeline/event-list'

/** The client history around one event of a branch. */
export interface RecentHistory {
  /** The branch's version. */
  readonly version: string
  /** The last event that was read. */
  readonly cursor: number
  readonly history: ClientHistory
  /** Begins later, and replaces `history` once it has enough operations. That bounds the size. */
  readonly successor: ClientHistory
  readonly successorSize: number
}

type Source = Pick<Debugger, 'events'>

const maxEvents = 50_000
const readSlice = 1000

/** The event after which it begins. */
export function startOf({ history }: RecentHistory): number {
  return history.first?.count ?? 0
}

/** Reads up to `focus`, and on while there is room. Continues `known` if that covers the focus or ends near it. */
export async function readRecentHistory(
  cluster: Source,
  branch: Branch,
  focus: number,
  known: RecentHistory | null,
  size = 1000,
): Promise<RecentHistory> {
  const { asked } = branch.timeline
  const request = at(asked, countThrough(asked, focus) - size) ?? 0
  const from = Math.max(
    firstEventOf(branch.header),
    branch.earliest,
    focus - maxEvents,
    request - 1,
  )
  const isUsable =
    known?.version === versionOf(branch) && startOf(known) < focus && known.cursor >= from
  let { cursor, history, successor, successorSize } = isUsable
    ? known
    : await begin(cluster, branch, from)
  const end = Math.min(branch.length, focus + maxEvents)
  const isFull = () => cursor >= focus && successorSize >= size
  while (cursor < end && !isFull()) {
    const steps = await cluster.events(cursor + 1, Math.min(end, cursor + readSlice), branch.id)
    if (steps[0]?.event !== cursor + 1) throw new Error(notStored)
    for (const step of steps) {
      if (step.event !== cursor + 1 || isFull()) break
      cursor = step.event
      history = foldClients(history, step)
      successor = foldClients(successor, step)
      if (successor.last?.at === cursor)
        successorSize += successor.last.events.filter(({ type }) => type === 'invoked').length
      if (successorSize < size || cursor > focus) continue
      history = successor
      successor = clientHistoryFrom(step.applied.world)
      successorSize = 0
    }
    // Leaves time for drawing.
    if (cursor < end) await afterMs(0)
  }
  return { version: versionOf(branch), cursor, history, successor, successorSize }
}

const notStored = 'These events are no longer stored.'

async function begin(cluster: Source, branch: Branch, cursor: number): Promise<RecentHistory> {
  const history = clientHistoryFrom(await readWorld(cluster, branch, cursor))
  return { version: versionOf(branch), cursor, history, successor: history, successorSize: 0 }
}

/** The world after an event, in which a history can begin. Rejects if it is no longer stored. */
export async function readWorld(cluster: Source, branch: Branch, event: number): Promise<World> {
  if (event === firstEventOf(branch.header)) return newWorld(branch.header)
  const [step] = await cluster.events(event, event, branch.id)
  if (step === undefined) throw new Error(notStored)
  return step.applied.world
}
