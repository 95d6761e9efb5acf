import { queueOf } from '../../cluster/paused'
import { get } from '../../../core/lib/persistent-map'
import { serverId } from '../../../core/raft/index'
import type { MessageId } from '../../../core/server/messages'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { InFlight, World } from '../../../core/world/world'
import { unmatchedIn } from './rename'

/**
 * The messages that the server of a recorded step has in flight in a scenario, but not in the recording. A real server
 * answers a batch of inputs at once: a command and a heartbeat timeout make one message for each follower. A scenario
 * gives it the inputs one by one, so it sends more, and no line would ever deliver those. `taken` are the messages that
 * arrive or are discarded in the recording.
 */
export function surplusIn(
  scenario: World,
  { record, applied }: RecordedStep,
  taken: ReadonlySet<MessageId>,
): readonly InFlight[] {
  if (record.type !== 'step' && record.type !== 'crash') return []
  const { servers } = applied.world
  // A scenario's writes take no time, so it has already sent what the recorded server sends after its write.
  if (servers[record.server]?.server?.writing != null) return []
  // The messages to a server that is down are dropped when it starts.
  const isCompared = ({ from, to }: InFlight) =>
    from === record.server && servers[serverId(to)]?.server != null
  const canArrive = ({ id, isStray }: InFlight) => !isStray || taken.has(id)
  const recorded = byKind(queueOf(applied.world).filter(isCompared).filter(canArrive))
  return [...byKind(queueOf(scenario).filter(isCompared))].flatMap(([kind, messages]) => {
    const meant = recorded.get(kind) ?? []
    if (messages.length <= meant.length) return []
    const unmatched = unmatchedIn(scenario, meant)
    return messages.filter(({ id }) => get(unmatched, id) !== undefined)
  })
}

/** Groups messages by their type and their link, and keeps their order. */
function byKind(messages: readonly InFlight[]): ReadonlyMap<string, readonly InFlight[]> {
  const groups = new Map<string, InFlight[]>()
  for (const flying of messages) {
    const kind = `${flying.message.type} ${flying.from}>${flying.to}`
    const group = groups.get(kind) ?? []
    group.push(flying)
    groups.set(kind, group)
  }
  return groups
}
