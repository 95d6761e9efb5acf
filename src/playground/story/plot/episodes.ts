import { definitionOf } from '../../../core/kv/operation'
import type { ServerId } from '../../../core/raft/index'
import { countOf } from '../facts/clients'
import { commitOf } from '../facts/command-kinds'
import type {
  Campaign,
  Candidacy,
  Command,
  CommandStage,
  Counted,
  Counts,
  ElectionNews,
  Fact,
  FactOf,
  Incident,
  Successors,
} from '../facts/fact'

/** The facts that make one step of the story. They describe the world at `event`. */
export type Episode = Span & Content
export type EpisodeOf<Type extends Content['type']> = Extract<Episode, { readonly type: Type }>
/** Sorted by event. Their number is bounded. */
export type Episodes = readonly Episode[]

interface Span {
  /** Stays the same while the episode grows. */
  readonly key: string
  readonly from: number
  readonly event: number
  /** The event of the user's act with which it begins, or null. */
  readonly act: number | null
  /** The latest facts about it, oldest first, also from after its moment. Its substeps are chosen from them. */
  readonly trail: readonly Fact[]
}

type Content =
  | Incident
  | Election
  | {
      readonly type: 'command'
      /** The stage at which the episode begins. */
      readonly stage: CommandStage
      readonly command: Command
    }

interface Election {
  readonly type: 'election'
  /** The term that the step is about. Those from `firstTerm` on have led to it without a result. */
  readonly term: number
  readonly firstTerm: number
  /** The highest term that had a leader before, or may have had one. A server that is behind may ask for votes in it. */
  readonly ledTerm: number
  /** The highest term that is known to stem from a candidate that could reach no majority, or 0. */
  readonly stuckTerm: number
  /** The latest ones, oldest first. */
  readonly candidacies: readonly Candidacy[]
  /** The same at the episode's moment, without the answers that came later. */
  readonly shown: readonly Candidacy[]
  /** The campaigns whose timeouts an earlier step has told. */
  readonly timedOut?: readonly Campaign[]
  /** The terms that had a candidate at the latest candidacy. At a win, only the winner's term counts. */
  readonly openTerms?: readonly number[]
  readonly successors: Successors
  /** The leader that stepped down for the term. */
  readonly deposed: ServerId | null
  /** The handover with which the episode begins, if that has no step of its own. */
  readonly handOver?: Pick<FactOf<'handOver'>, 'event' | 'server' | 'to'> | undefined
  /** The first four answers that came after their term, at most two of each term. */
  readonly lateAnswers: readonly { readonly event: number; readonly term: number }[]
  /** Null while it goes on. It has `failed` if another has taken its place, and is `continued` if its term has a later step. */
  readonly end:
    Extract<ElectionNews, { type: 'won' | 'needless' }> | { type: 'failed' | 'continued' } | null
}

const limits = {
  /** Beyond this many episodes, the oldest are summed up so that `keptEpisodes` remain. */
  episodes: 120,
  keptEpisodes: 80,
  /** Of a longer row of episodes that the user did not cause, only both ends are told. */
  automatic: 8,
  keptFirst: 3,
  keptLast: 2,
  /** The user's acts count as one if they are at most this many events apart. */
  sameActEvents: 16,
}

export function isSameAct(earlier: number, later: number): boolean {
  return later - earlier <= limits.sameActEvents
}

/** Adds an episode that begins and ends at a fact. */
export function begin(episodes: Episodes, { event, isAct }: Fact, content: Content): Episodes {
  const { length } = episodes.filter(({ from }) => from === event)
  const key = `${content.type} ${event}.${length}`
  const act = isAct ? event : null
  return shorten([...episodes, { ...content, key, from: event, event, act, trail: [] }])
}

/** Puts a later state of an episode in its place, and moves its moment to a fact. */
export function grow(
  episodes: Episodes,
  { event }: Fact,
  episode: Episode,
  content: Content,
): Episodes {
  const { key, from, act, trail } = episode
  const grown = { ...content, key, from, event, act, trail }
  return [...without(episodes, [episode]), grown]
}

/** Removes episodes, and makes one sum of those that then follow each other. */
export function without(episodes: Episodes, gone: Episodes): Episodes {
  let rest: Episodes = episodes.filter((each) => !gone.includes(each))
  for (let at = rest.length - 2; at >= 0; at--)
    if (rest[at]?.type === 'sum' && rest[at + 1]?.type === 'sum') rest = summed(rest, at, at + 2)
  return rest
}

/** The latest episode that is no sum. Only this one may grow by more of the same, or the order would change. */
export function lastTold(episodes: Episodes): Episode | undefined {
  return episodes.findLast(({ type }) => type !== 'sum')
}

/** Adds to the latest sum, or begins one if something else has been told since. */
export function tally(episodes: Episodes, fact: Fact, counts: Counts): Episodes {
  const last = episodes.findLast((each) => each.type !== 'election' || each.end !== null)
  return last?.type === 'sum'
    ? grow(episodes, fact, last, { ...last, counts: total([last.counts, counts]) })
    : begin(episodes, fact, { type: 'sum', counts })
}

export function total(all: readonly Counts[]): Counts {
  const sum: { [What in Counted]?: number } = {}
  for (const counts of all)
    for (const what of Object.keys(counts) as Counted[])
      sum[what] = (sum[what] ?? 0) + (counts[what] ?? 0)
  return sum
}

/** Whether a step tells of its command's commit. A retry or an end may follow at the same event. */
export function tellsCommit({ stage, command, from }: EpisodeOf<'command'>): boolean {
  return stage !== 'repeated' && stage !== 'ended' && (commitOf(command) ?? -1) >= from
}

/** What an episode adds to a sum that replaces it. */
export function countsOf(episode: Episode): Counts {
  switch (episode.type) {
    case 'sum':
      return episode.counts
    case 'command': {
      const { command } = episode
      const { operation, result } = command
      const isNew = command.kind === 'write' && command.repeat !== 'only'
      if (tellsCommit(episode) && isNew && !definitionOf(operation).isRead) return { writes: 1 }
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
      return episode.stage === 'appended' ? {} : { changes: 1 }
    case 'options':
      return { changes: 1 }
    default:
      return {}
  }
}

/** Keeps the story short under endless elections, and in a long run. */
function shorten(episodes: Episodes): Episodes {
  const { length } = episodes
  const { automatic, keptFirst, keptLast, keptEpisodes } = limits
  const start = episodes.findLastIndex((each) => !isAutomatic(each)) + 1
  if (length - start > automatic) return summed(episodes, start + keptFirst, length - keptLast)
  return length > limits.episodes ? summed(episodes, 0, length - keptEpisodes + 1) : episodes
}

/** Whether an episode follows from others, as opposed to an act of the user. */
function isAutomatic(episode: Episode): boolean {
  if (episode.act !== null) return false
  if (episode.type === 'election') return episode.shown.every(({ askedBy }) => askedBy === null)
  const types = [
    'sum',
    'stuck',
    'stepDown',
    'replacement',
    'catchUp',
    'commitWaits',
    'snapshot',
    'lateEntries',
  ]
  return types.includes(episode.type)
}

/** Replaces the episodes from `start` to before `end` by their sum. */
function summed(episodes: Episodes, start: number, end: number): Episodes {
  const part = episodes.slice(start, end)
  const [first, last] = [part[0], part.at(-1)]
  if (first === undefined || last === undefined) return episodes
  const key = first.type === 'sum' ? first.key : `sum of ${first.key}`
  const counts = total(part.map(countsOf))
  const sum: Episode = {
    type: 'sum',
    key,
    from: first.from,
    event: last.event,
    act: null,
    trail: [],
    counts,
    deposed: [...new Set(part.flatMap((each) => deposedIn(each, episodes)))],
  }
  return episodes.toSpliced(start, end - start, sum)
}

/** The leaders whose end an episode is the first to tell. */
function deposedIn(episode: Episode, all: Episodes): readonly ServerId[] {
  if (episode.type === 'sum') return episode.deposed ?? []
  if (episode.type === 'stepDown') return [episode.server]
  if (episode.type !== 'election' || episode.deposed === null) return []
  const { term, deposed } = episode
  const isSame = (each: Episode) =>
    each.type === 'election' && each.term === term && each.deposed === deposed
  return all.find(isSame) === episode ? [deposed] : []
}
