import type { Debugger } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { plotAt } from '../../../playground/story/timeline/plot-versions'
import type { World } from '../../../core/world/world'
import { committedIndexOf } from '../../picture/commands/command-entries'
import {
  commandReader,
  finalReplacement,
  type SentCommand,
} from '../../controls/commands/command-history'
import { whyNoAnswer } from '../../picture/commands/command-obstacle'
import type { CommandState } from '../../picture/scene/run-reader'

/** How many of the last commands can still matter after they have ended, and how many of a client's oldest are read. */
const searched = 4
const maxPerServer = 3

/** Returns a function that reads the commands of the page's clients that matter in a world of the shown branch. */
export function pageCommandReader(cluster: Debugger) {
  const read = commandReader(cluster)
  return async (world: World): Promise<readonly CommandState[]> => {
    const { known } = plotAt(shownBranch(cluster.state()).timeline.plot, world.count)
    const recent = await read(cluster.state().shown, world, searched)
    const reads = known.commands.filter((each) => each.kind === 'read')
    const states = commandsThatMatter(recent, world).map((command) => ({
      ...stateOf(command, world),
      ordinal: reads.find(({ id }) => id === command.id)?.ordinal ?? 1,
    }))
    return limitPerServer(states)
  }
}

/**
 * Oldest first: the commands that wait, the newest one, and of the other recent ones those that ended after the
 * newest was sent, or whose entry was lost or is still open. `recent` has the newest first.
 */
function commandsThatMatter(recent: readonly SentCommand[], world: World): readonly SentCommand[] {
  const newestAt = recent[0]?.submittedAt ?? 0
  const matters = ({ id, end }: SentCommand, i: number) =>
    i === 0 ||
    end === null ||
    end.at > newestAt ||
    (end.result.type === 'unknown' && committedIndexOf(world, id) === null)
  return recent.filter(matters).toReversed()
}

/** A server keeps the command that ended last, its oldest waiting ones, and then those that ended before. Their order stays. */
function limitPerServer(commands: readonly CommandState[]): readonly CommandState[] {
  return commands.filter((command) => {
    const atServer = commands.filter(({ server }) => server === command.server)
    const waiting = atServer.filter(({ endEvent }) => endEvent === null)
    const ended = atServer
      .filter(({ endEvent }) => endEvent !== null)
      .toSorted((a, b) => (b.endEvent ?? 0) - (a.endEvent ?? 0))
    const ranked = [...ended.slice(0, 1), ...waiting, ...ended.slice(1)]
    return ranked.indexOf(command) < maxPerServer
  })
}

function stateOf(command: SentCommand, world: World): CommandState {
  const { id, client, serial, pinned, firstAsked, end } = command
  const index = committedIndexOf(world, id) ?? end?.index ?? null
  const replaced = finalReplacement(command, world)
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
    server: replaced?.server ?? server,
    result: end?.result ?? null,
    index,
    isReplaced: replaced !== null,
    isRetryRefused: end?.result.type === 'unknown' && end.server !== null,
    event: null,
    endEvent: end?.event ?? null,
  }
}
