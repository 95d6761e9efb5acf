import type { Debugger } from '../../../playground/debug/debugger'
import { logOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { CommandState } from './command-card'
import { commandsIn, committedIndexOf } from './command-entries'
import { commandReader, waitingOf, type SentCommand } from './command-history'

/** How many of the last commands can still matter after they have ended. */
const searched = 4

/** Returns a function that reads the commands of the page's clients that matter in a world of the shown branch. */
export function pageCommandReader(cluster: Debugger) {
  const read = commandReader(cluster)
  return async (world: World): Promise<readonly CommandState[]> =>
    commandsThatMatter(await read(cluster.state().shown, world, searched), world)
}

/**
 * Oldest first: every command that waits, the newest one, and of the other recent ones those that ended after the
 * newest was sent, or whose entry was lost or is still open. `recent` has the newest first.
 */
function commandsThatMatter(recent: readonly SentCommand[], world: World): readonly CommandState[] {
  const older = Object.values(world.clients)
    .flatMap((client) => waitingOf(client).slice(0, searched))
    .filter(({ id }) => !recent.some((each) => each.id === id))
    .map((command): SentCommand => ({ ...command, firstAsked: null, replaced: null }))
  const newestAt = recent[0]?.submittedAt ?? 0
  const matters = ({ id, end }: SentCommand, i: number) =>
    i === 0 ||
    end === null ||
    end.at > newestAt ||
    (end.result.type === 'unknown' && committedIndexOf(world, id) === null)
  return [...older, ...recent.filter(matters).toReversed()].map((each) => stateOf(each, world))
}

function stateOf(command: SentCommand, world: World): CommandState {
  const { id, client, serial, operation, pinned, firstAsked, end, replaced } = command
  const index = committedIndexOf(world, id) ?? end?.index ?? null
  const isStored = Object.values(world.servers).some((slot) => commandsIn(logOf(slot)).has(id))
  const isOpen = index === null && (end === null || end.result.type === 'unknown')
  const isReplaced = isOpen && replaced !== null && !isStored
  const { pending = [], registration } = world.clients[client] ?? {}
  const asked = pending.find((one) => one.serial === serial)?.lastAsked
  const server = end?.server ?? asked ?? pinned ?? firstAsked ?? registration?.lastAsked ?? null
  return {
    client,
    serial,
    operation,
    server: isReplaced ? replaced.server : server,
    result: end?.result ?? null,
    index,
    isReplaced,
    event: null,
  }
}
