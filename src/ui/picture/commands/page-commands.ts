import type { Debugger } from '../../../playground/debug/debugger'
import type { World } from '../../../core/world/world'
import type { CommandState } from './command-card'
import { committedIndexOf, isInSomeLog } from './command-entries'
import { commandReader, type SentCommand } from './command-history'
import { whyNoAnswer } from './command-obstacle'

/** How many of the last commands can still matter after they have ended, and how many of a client's oldest are read. */
const searched = 4

/** Returns a function that reads the commands of the page's clients that matter in a world of the shown branch. */
export function pageCommandReader(cluster: Debugger) {
  const read = commandReader(cluster)
  return async (world: World): Promise<readonly CommandState[]> =>
    fewOf(commandsThatMatter(await read(cluster.state().shown, world, searched), world))
}

/**
 * Oldest first: the commands that wait, the newest one, and of the other recent ones those that ended after the
 * newest was sent, or whose entry was lost or is still open. `recent` has the newest first.
 */
function commandsThatMatter(recent: readonly SentCommand[], world: World): readonly CommandState[] {
  const newestAt = recent[0]?.submittedAt ?? 0
  const matters = ({ id, end }: SentCommand, i: number) =>
    i === 0 ||
    end === null ||
    end.at > newestAt ||
    (end.result.type === 'unknown' && committedIndexOf(world, id) === null)
  return recent
    .filter(matters)
    .toReversed()
    .map((each) => stateOf(each, world))
}

/**
 * The commands that get a card, in the order of their sending, which an answer does not change.
 * A server has the command that it answered last, and two of its open ones, or only the oldest if it has more.
 * A waiting command is chosen before a replaced one. At most two answered commands have a card.
 */
function fewOf(commands: readonly CommandState[]): readonly CommandState[] {
  const isOpen = ({ result }: CommandState) => result === null || result.type === 'unknown'
  const open = commands.filter(isOpen)
  const answered = commands
    .filter((command) => !isOpen(command))
    .toSorted((a, b) => (a.endEvent ?? 0) - (b.endEvent ?? 0))
  const keptOpen = open.filter((command) => {
    const atServer = open.filter(({ server }) => server === command.server)
    const oldest = atServer.find(({ isReplaced }) => !isReplaced) ?? atServer[0]
    return atServer.length <= 2 || command === oldest
  })
  const keptAnswered = answered.filter(
    (command) => command === answered.findLast(({ server }) => server === command.server),
  )
  const kept = new Set([...keptOpen, ...keptAnswered.slice(-2)])
  return commands.filter((command) => kept.has(command))
}

function stateOf(command: SentCommand, world: World): CommandState {
  const { id, client, serial, pinned, firstAsked, end, replaced } = command
  const index = committedIndexOf(world, id) ?? end?.index ?? null
  const isOpen = index === null && (end === null || end.result.type === 'unknown')
  const isReplaced = isOpen && replaced !== null && !isInSomeLog(world, id)
  const { pending = [], registration } = world.clients[client] ?? {}
  // A client tries other servers while a leader holds its read, but the read waits at that leader.
  const holder = Object.values(world.servers).find(
    ({ server }) =>
      server?.raft.role.type === 'leader' &&
      server.reads.some((read) => read.client === client && read.serial === serial),
  )
  const asked = holder?.id ?? pending.find((one) => one.serial === serial)?.lastAsked
  const server = end?.server ?? asked ?? pinned ?? firstAsked ?? registration?.lastAsked ?? null
  return {
    ...command,
    obstacle: whyNoAnswer(command, server, world, 'brief'),
    server: isReplaced ? replaced.server : server,
    result: end?.result ?? null,
    index,
    isReplaced,
    event: null,
    endEvent: end?.event ?? null,
  }
}
