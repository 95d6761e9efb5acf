import { definitionOf, type Operation } from '../../../core/kv/operation'
import type { ClientResult } from '../../../core/client/client'
import { allRules, defaultRaftOptions, type ServerId } from '../../../core/raft/index'
import { defaultLinks, type LinkRules } from '../../../core/server/links'
import type { World } from '../../../core/world/world'
import type {
  Command,
  Counted,
  Counts,
  Episode,
  Facts,
  MinorityCommit,
  Settings,
  ViolationCause,
} from './episode'

/** The episodes of a run so far, and what must be remembered to continue them. Its size is bounded. */
export interface Plot {
  /** Sorted by event. */
  readonly episodes: readonly Episode[]
  /** The commands that are told one by one and have not ended. */
  readonly commands: readonly OpenCommand[]
  readonly streak: Streak
  /** Whether there have been commands that are only counted. */
  readonly isCounting: boolean
  /** The place of the write that the sandbox's load would send next; null if that is not known. */
  readonly nextInLoad: number | null
  /** The index of the last write that any server has executed. Each is counted once. */
  readonly lastExecuted: number
  /** Servers that are known to reach too few voters. Their further elections are no news. */
  readonly stuck: readonly ServerId[]
  /** Servers that came back without some committed writes, or restarted in an old term. */
  readonly behind: readonly Behind[]
  /** For each of the latest terms, the last entry that was committed. */
  readonly committed: Readonly<Record<number, number>>
  /** The index of the last committed command. */
  readonly lastWrite: number
  /** The highest term that had a leader, and that server while it leads. */
  readonly ledTerm: number
  readonly leader: ServerId | null
  /** The successor in each server's latest handover; null if the server has given that up. */
  readonly successors: Readonly<Partial<Record<ServerId, ServerId | null>>>
  /** The highest term that began before the run, or in skipped events. Any term up to it may have had a leader. */
  readonly unseenTerm: number
  /** Whether no rule has been off so far. */
  readonly hasAllRules: boolean
  readonly minorityCommits: readonly MinorityCommit[]
  readonly causes: readonly ViolationCause[]
  /** The servers whose disks are slow or full. */
  readonly faultyDisks: readonly ServerId[]
  readonly diskMode: World['disk']
  readonly links: LinkRules
  readonly settings: Settings
}

/** The part of the log that a server lacks. It is empty if the server has only missed a term. */
interface Behind {
  readonly server: ServerId
  readonly fromIndex: number
  readonly toIndex: number
}

export interface OpenCommand extends Command {
  /** The key of its latest episode. */
  readonly key: string
}

/** The latest commands that followed each other closely. */
interface Streak {
  readonly count: number
  /** The events of the first and the last, and the world time of the last. */
  readonly from: number
  readonly event: number
  readonly at: number
  /** Whether each names its server, as the user's commands may and those of a load don't. */
  readonly isPinned: boolean
}

export const emptyPlot: Plot = {
  episodes: [],
  commands: [],
  streak: { count: 0, from: 0, event: 0, at: 0, isPinned: false },
  isCounting: false,
  nextInLoad: null,
  lastExecuted: 0,
  stuck: [],
  behind: [],
  committed: {},
  lastWrite: 0,
  ledTerm: 0,
  unseenTerm: 0,
  leader: null,
  successors: {},
  hasAllRules: true,
  minorityCommits: [],
  causes: [],
  faultyDisks: [],
  diskMode: 'auto',
  links: defaultLinks,
  settings: { options: defaultRaftOptions, rules: allRules },
}

const plotLimits = {
  /** Beyond this many episodes, the oldest are summed up so that `keptEpisodes` remain. */
  episodes: 120,
  keptEpisodes: 80,
  /** Of a longer row of episodes that the user did not cause, only both ends are told. */
  automatic: 8,
  keptFirst: 3,
  keptLast: 2,
  /** The user's changes count as one if they are at most this many events apart. */
  sameActEvents: 16,
}

/** Adds an episode that begins and ends at an event. */
export function begin(plot: Plot, event: number, facts: Facts): Plot {
  return advance(plot, { ...facts, key: `${facts.type} ${event}`, from: event, event }, event)
}

/** Adds or replaces an episode, and moves its moment to the event that has just happened. */
export function advance(plot: Plot, episode: Episode, event: number): Plot {
  const place = plot.episodes.findIndex(({ key }) => key === episode.key)
  const moved = { ...episode, event }
  if (place < 0) return { ...plot, episodes: shorten([...plot.episodes, moved]) }
  return { ...plot, episodes: [...joinSums(plot.episodes.toSpliced(place, 1)), moved] }
}

/** Makes one sum of those that follow each other, as they do once an episode between them is gone. */
export function joinSums(episodes: readonly Episode[]): readonly Episode[] {
  const at = episodes.findIndex(({ type }, i) => type === 'sum' && episodes[i + 1]?.type === 'sum')
  return at < 0 ? episodes : joinSums(summed(episodes, at, at + 2))
}

/** Replaces an episode and leaves its moment. */
export function amend(plot: Plot, episode: Episode): Plot {
  const episodes = plot.episodes.map((each) => (each.key === episode.key ? episode : each))
  return { ...plot, episodes }
}

/** The latest episode that is no sum. Only this one may grow by more of the same, or the order would change. */
export function lastTold({ episodes }: Plot): Episode | undefined {
  return episodes.findLast(({ type }) => type !== 'sum')
}

/** The latest episode if it happened just now, so that a change of the same kind belongs to it. */
export function sameAct(plot: Plot, event: number): Episode | undefined {
  const last = lastTold(plot)
  return last !== undefined && event - last.event <= plotLimits.sameActEvents ? last : undefined
}

/** Adds to the latest sum, or begins one if something else has been told since. */
export function tally(plot: Plot, event: number, counts: Counts): Plot {
  if (Object.keys(counts).length === 0) return plot
  const last = plot.episodes.findLast((each) => each.type !== 'election' || each.end !== null)
  if (last?.type !== 'sum') return begin(plot, event, { type: 'sum', counts })
  return advance(plot, { ...last, counts: total([last.counts, counts]) }, event)
}

/** How an operation that has ended is counted. A write is counted when it is committed, not when it is answered. */
export function countOf(operation: Operation, { type }: ClientResult): Counts {
  if (type !== 'done') return { failed: 1 }
  return definitionOf(operation).isRead ? { reads: 1 } : {}
}

export function total(all: readonly Counts[]): Counts {
  const sum: { [What in Counted]?: number } = {}
  for (const counts of all)
    for (const what of Object.keys(counts) as Counted[])
      sum[what] = (sum[what] ?? 0) + (counts[what] ?? 0)
  return sum
}

/** What an episode adds to a sum that replaces it. */
export function countsOf(episode: Episode): Counts {
  switch (episode.type) {
    case 'sum':
      return episode.counts
    case 'command': {
      const { operation, result, committedAt, isRepeat } = episode.command
      const tellsCommit = committedAt !== null && committedAt >= episode.from
      if (tellsCommit && !isRepeat && !definitionOf(operation).isRead) return { writes: 1 }
      return result === null ? {} : countOf(operation, result)
    }
    case 'election': {
      const isOver = episode.end?.type === 'won' || episode.end?.type === 'failed'
      const earlier = (episode.candidacies[0]?.tries ?? 1) - 1
      const elections = isOver ? earlier + 1 : earlier
      return elections === 0 ? {} : { elections }
    }
    case 'replacement':
      return { replacements: 1 }
    case 'snapshot':
      return { snapshots: episode.servers.length }
    case 'crash':
      return { faults: episode.servers.length }
    case 'byHand':
      return episode.action === 'release' ? {} : { faults: episode.count }
    case 'links':
      return episode.after.cuts.length > episode.before.cuts.length ? { faults: 1 } : {}
    case 'record':
      return episode.record.type === 'freeze' ? { faults: 1 } : {}
    case 'disk':
      return episode.isFull || episode.delayMs > 0 ? { faults: 1 } : {}
    case 'diskMode':
      return episode.mode === 'hand' ? { faults: 1 } : {}
    case 'members':
      // A change that waits is counted by the episode of its commit.
      return episode.obstacle === null ? { changes: 1 } : {}
    case 'options':
      return { changes: 1 }
    default:
      return {}
  }
}

/** Keeps the story short under endless elections, and in a long run. */
function shorten(episodes: readonly Episode[]): readonly Episode[] {
  const { length } = episodes
  const { automatic, keptFirst, keptLast, keptEpisodes } = plotLimits
  const start = episodes.findLastIndex((each) => !isAutomatic(each)) + 1
  if (length - start > automatic) return summed(episodes, start + keptFirst, length - keptLast)
  return length > plotLimits.episodes ? summed(episodes, 0, length - keptEpisodes + 1) : episodes
}

/** Whether an episode follows from others, as opposed to an act of the user. */
export function isAutomatic(episode: Episode): boolean {
  if (episode.type === 'snapshot') return !episode.isByHand
  if (episode.type === 'election') return episode.handOvers.length === 0
  return ['sum', 'stuck', 'stepDown', 'replacement', 'catchUp'].includes(episode.type)
}

/** Replaces the episodes from `start` to before `end` by their sum. */
function summed(episodes: readonly Episode[], start: number, end: number): readonly Episode[] {
  const part = episodes.slice(start, end)
  const [first, last] = [part[0], part.at(-1)]
  if (first === undefined || last === undefined) return episodes
  const key = first.type === 'sum' ? first.key : `sum of ${first.key}`
  const counts = total(part.map(countsOf))
  const sum: Episode = { type: 'sum', key, from: first.from, event: last.event, counts }
  return episodes.toSpliced(start, end - start, sum)
}
