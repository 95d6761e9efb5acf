import { changesNothing, leadingCounts } from './command-words'
import { askersOf, handOverTo, isSplitVote } from './election-words'
import { hasEntry } from './facts/command-kinds'
import type { Command } from './facts/fact'
import type { Episode, EpisodeOf } from './plot/episodes'
import { failedVoteOf } from './plot/tell-elections'

type Stage = readonly (string | number | boolean | null | undefined)[]

/**
 * How far an episode has come. Next stops at a step that has grown only if this has changed, so one more vote or copy
 * is no new stage.
 */
export function stageOf(episode: Episode): string {
  return partsOf(episode).join()
}

/** What an episode has to tell within its stage. That followers learn of a commit adds nothing, but another copy does. */
export function extentOf(episode: Episode): string {
  if (episode.type === 'members') return String(episode.isSuperseded)
  if (episode.type !== 'command') return String(episode.event)
  if (episode.command.kind === 'read') return String(episode.command.result !== null)
  const { operation, copies, result, reply, repeat, waiting } = episode.command
  if (reply !== null && changesNothing(operation, reply)) return String(repeat)
  const isPlainReply = operation.type === 'put' && result?.type === 'done'
  const hasReply = result !== null && !isPlainReply
  return [copies?.voters.length, copies?.isWritten, repeat, hasReply, waiting !== null].join()
}

function partsOf(episode: Episode): Stage {
  switch (episode.type) {
    case 'command':
      return commandStage(episode)
    case 'election':
      return electionStage({ ...episode, candidacies: episode.shown })
    case 'members':
      return [episode.stage === 'learned' ? 'committed' : episode.stage]
    case 'sum':
      return [(episode.counts.skipped ?? 0) > 0, ...leadingCounts(episode.counts).flat()]
    case 'lateEntries':
      return ['refused']
    default:
      return 'servers' in episode ? episode.servers : [episode.event]
  }
}

function commandStage({ command, stage }: EpisodeOf<'command'>): Stage {
  if (command.kind === 'read') return command.result === null ? openStage(command) : ['ended']
  const { operation, committedAt, copies, result, reply, repeat } = command
  if (result?.type === 'done' && operation.type === 'get') return ['ended']
  if (stage === 'repeated' || (repeat === 'only' && stage !== 'ended'))
    return ['retry', repeat === 'executed']
  if (stage === 'ended' && result !== null) return ['ended']
  if (committedAt !== null && copies !== null) {
    const isVain = reply !== null && (reply.type === 'expired' || changesNothing(operation, reply))
    return ['committed', isVain]
  }
  return result === null ? openStage(command) : ['ended']
}

function openStage(command: Command): Stage {
  const { obstacle, server, asked } = command
  const to = server ?? asked
  const isInLog = command.kind === 'write' && command.copies?.inDoubt.length === 0
  if (obstacle === null)
    return !isInLog && asked === null && !hasEntry(command) ? ['noSession'] : ['sent', to]
  if (!isInLog && obstacle === 'noLeader') return [obstacle]
  return [!isInLog && (obstacle === 'down' || obstacle === 'frozen') ? obstacle : 'waits', to]
}

function electionStage(election: EpisodeOf<'election'>): Stage {
  const { term, end, deposed } = election
  if (end?.type === 'won') return [end.type]
  const askers = askersOf(election)
  const servers = askers.map(({ server }) => server)
  const asking = [term, askers[0]?.tries, askers[0]?.isPreVote, ...servers]
  if (end?.type === 'needless') return [end.type, ...asking]
  const losers = failedVoteOf(election)
  if (losers.length > 1) return ['failed', term, isSplitVote(losers), deposed]
  if (losers[0] !== undefined) return ['lost', term, losers[0].server, losers[0].tries, deposed]
  return ['asking', handOverTo(election, servers)?.isLate, ...asking]
}
