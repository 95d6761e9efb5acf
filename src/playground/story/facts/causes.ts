import { votersOf, type ServerId } from '../../../core/raft/index'
import { defaultLinks, isCut, ruleOf } from '../../../core/server/links'
import { configurationIn } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import type { Command, Detail, ElectionNews, Happening } from './fact'

/**
 * For each topic, the event of its latest fact. `role S1` is a candidacy, a win or a step-down of S1, `status S1` its
 * crash, freeze or return, and `link S1>S2` the cut or the repair of that link.
 */
export type Latest = Readonly<Partial<Record<string, number>>>

/** What a fact's causes are looked up in: the world after its event, and what was known before the fact. */
interface Past {
  readonly world: World
  readonly latest: Latest
  readonly commands: readonly Command[]
}

/** The event of a fact, or its topic. */
type Cause = number | string | null

/** The events of the facts that have caused one which is no act. It has none if they are from before the story. */
export function causesOf(happening: Happening, past: Past): readonly number[] {
  const events = directCauses(happening, past).flatMap((cause) =>
    typeof cause === 'string' ? (past.latest[cause] ?? []) : (cause ?? []),
  )
  return [...new Set(events)].toSorted((a, b) => a - b)
}

/** The topics of which a fact is the latest news. */
export function topicsOf(happening: Happening): readonly string[] {
  switch (happening.type) {
    case 'crash':
    case 'restart':
      return happening.servers.map((id) => `status ${id}`)
    case 'record':
      return happening.record.type === 'clock' ? [] : [`status ${happening.record.server}`]
    case 'links': {
      const [before, after] = [happening.before.cuts, happening.after.cuts]
      const changed = [...before, ...after].filter(
        (link) => before.includes(link) !== after.includes(link),
      )
      return changed.length === 0 ? ['link rules'] : changed.map((link) => `link ${link}`)
    }
    case 'stepDown':
      return [`role ${happening.server}`]
    case 'stuck':
      return happening.servers.map((id) => `role ${id}`)
    case 'handOver':
      return [`handover ${happening.server}`]
    case 'members':
      return happening.stage === 'appended' ? ['members'] : []
    case 'vote':
      return topicsOfVote(happening.news)
    default:
      return []
  }
}

function topicsOfVote(news: ElectionNews): readonly string[] {
  if (news.type === 'candidacy') return [`role ${news.candidacy.server}`]
  if (news.type === 'timeoutNow') return [`role ${news.to}`]
  if (news.type === 'won') return [`role ${news.server}`]
  return news.type === 'ballot' && news.ballot.type === 'granted' ? [`vote ${news.voter}`] : []
}

function directCauses(happening: Happening, past: Past): readonly Cause[] {
  const { world } = past
  switch (happening.type) {
    case 'vote':
      return causesOfVote(happening.news, world)
    case 'stuck':
      return happening.servers.flatMap((id) => faultsAround(world, id))
    case 'stepDown':
      if (happening.because === 'quorumLost') return faultsAround(world, happening.server)
      return happening.because === 'removed' ? ['members'] : candidatesOf(world, happening.term)
    case 'handOverGivenUp':
      return [`handover ${happening.server}`, ...faultsOn(world, happening.server, happening.to)]
    case 'command':
      return causesOfStage(happening.command, world)
    case 'detail':
      return causesOfDetail(happening, past)
    case 'members':
      return ['members']
    case 'commitWaits':
      return [`role ${happening.server}`]
    case 'catchUp':
      return [`role ${happening.leader}`]
    case 'snapshot':
      return happening.sender === null ? [] : [`role ${happening.sender}`]
    case 'replacement':
      return happening.servers.flatMap((id) => leaderKnownTo(world, id))
    default:
      return []
  }
}

function causesOfVote(news: ElectionNews, world: World): readonly Cause[] {
  switch (news.type) {
    case 'candidacy': {
      const { server } = news.candidacy
      if (!news.isTimeout) return [`role ${server}`]
      const { lastLeader } = news
      if (lastLeader === null) return []
      const role = world.servers[lastLeader]?.server?.raft.role.type
      const hasSteppedDown = role === 'follower' && lastLeader !== server
      const faults = faultsOn(world, lastLeader, server)
      return faults.length === 0 && hasSteppedDown ? [`role ${lastLeader}`] : faults
    }
    case 'ballot':
      return [news.ballot.type === 'counted' ? `vote ${news.voter}` : `role ${news.server}`]
    case 'timeoutNow':
      return [`handover ${news.from}`]
    case 'won': {
      const voters = news.electors.filter((id) => id !== news.server)
      return voters.length === 0 ? [`role ${news.server}`] : voters.map((id) => `vote ${id}`)
    }
    default:
      return []
  }
}

/** The stage before the one that a command has reached at this event, and the faults that make it wait. */
function causesOfStage(command: Command, world: World): readonly Cause[] {
  const { from, appendedAt, committedAt, obstacle, forwardedTo, asked } = command
  const before = [from, appendedAt, committedAt].findLast((at) => at !== null && at < world.count)
  const server = command.server ?? asked
  if (obstacle === null || server === null) return [before ?? null]
  if (obstacle === 'ownTerm') return [before ?? null, `role ${forwardedTo ?? server}`]
  if (obstacle === 'noMajority') return faultsAround(world, forwardedTo ?? server)
  return faultsOn(world, server, forwardedTo ?? server)
}

function causesOfDetail(
  fact: { readonly subject: string; readonly server: ServerId; readonly detail: Detail },
  { world, commands }: Past,
): readonly Cause[] {
  const { subject, server, detail } = fact
  const command = commands.find(({ id }) => id === subject)
  if (command !== undefined) return [command.appendedAt ?? command.from]
  if (detail.type === 'changeCopied') return ['members']
  if (detail.type === 'answerSent') return candidatesOf(world, detail.term)
  return 'follower' in detail || detail.type === 'requestsSent'
    ? [`role ${server}`]
    : leaderKnownTo(world, server)
}

function candidatesOf({ servers }: World, term: number): readonly string[] {
  return Object.values(servers).flatMap(({ id, server }) =>
    server?.raft.currentTerm === term && server.raft.votedFor === id ? `role ${id}` : [],
  )
}

function leaderKnownTo({ servers }: World, id: ServerId): readonly string[] {
  const role = servers[id]?.server?.raft.role
  return role?.type === 'follower' && role.leaderId !== null ? [`role ${role.leaderId}`] : []
}

/** The faults in force between a server and any voter. */
function faultsAround(world: World, server: ServerId): readonly string[] {
  return votersOf(configurationIn(world)).flatMap((voter) => [
    ...faultsOn(world, server, voter),
    ...faultsOn(world, voter, server),
  ])
}

/** The faults in force that keep one server's messages from another. */
function faultsOn({ servers, links }: World, from: ServerId, to: ServerId): readonly string[] {
  const stopped = [from, to].filter((id) => servers[id]?.status !== 'up')
  if (stopped.length > 0) return stopped.map((id) => `status ${id}`)
  if (isCut(links, from, to)) return [`link ${from}>${to}`]
  const { lossPercent, delayMaxMs } = ruleOf(links, from, to)
  const isFaulty = lossPercent > 0 || delayMaxMs > defaultLinks.servers.delayMaxMs
  return isFaulty && from !== to ? ['link rules'] : []
}
