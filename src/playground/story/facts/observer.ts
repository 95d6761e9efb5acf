import {
  allRules,
  defaultRaftOptions,
  type Position,
  type RaftNode,
  type ServerId,
} from '../../../core/raft/index'
import { defaultLinks, type LinkRules } from '../../../core/server/links'
import type { MessageId } from '../../../core/server/messages'
import type { Applied } from '../../../core/world/applied'
import type { World } from '../../../core/world/world'
import { causesOf, withLatest, type Latest } from './causes'
import type {
  Command,
  Counts,
  Crash,
  Fact,
  Happening,
  MembersChange,
  SelfStop,
  Settings,
  Successors,
} from './fact'

/** Collects the facts of one event. It sees the servers, and never the steps of the story. */
export interface Observer {
  /** The world after the event. */
  readonly world: World
  readonly facts: Fact[]
  known: Known
}

/** The observer of a server's step. */
export interface StepObserver extends Observer, Pick<Applied, 'decisions' | 'sent' | 'lost'> {
  /** The server after its step. */
  readonly raft: RaftNode
}

/** What must be remembered from one event to the next. Its size is bounded. */
export interface Known {
  /** The commands that are followed one by one, and a few that have ended. */
  readonly commands: readonly Command[]
  readonly latest: Latest
  readonly streak: Streak
  /** The event of the user's last act that was no command. */
  readonly lastAct: number
  /** Whether there have been commands that are only counted. */
  readonly isCounting: boolean
  /** The place of the write that the sandbox's load would send next; null if that is not known. */
  readonly nextInLoad: number | null
  /** The index of the last write that any server has executed. Each is counted once. */
  readonly lastExecuted: number
  /** The latest changes of members that a leader has appended. */
  readonly changes: readonly AppendedChange[]
  /** Servers that are known to reach too few voters. Their further elections are no news. */
  readonly stuck: readonly ServerId[]
  /** Servers that came back without some committed writes, or restarted in an old term. */
  readonly behind: Readonly<Partial<Record<ServerId, Behind | null>>>
  /** For each follower that has not answered its repair yet, the last index that was sent. */
  readonly repairs: Readonly<Partial<Record<ServerId, number | null>>>
  /** For each of the latest terms, the last entry that was committed. */
  readonly committed: Readonly<Record<number, number>>
  /** The index of the last committed command. */
  readonly lastWrite: number
  /** The latest term whose leader was seen to wait for an entry of its own. */
  readonly waitingTerm: number
  /** The highest term that had a leader, its winner, and that server while it leads. */
  readonly ledTerm: number
  readonly lastLeader: ServerId | null
  readonly leader: ServerId | null
  /** The world time of that win. */
  readonly lastWinAt: number
  readonly successors: Successors
  /** The ids of the latest messages that the user has released. */
  readonly released: readonly MessageId[]
  /** Why each server's latest step has thrown, until its crash is told. */
  readonly selfStops: Readonly<Partial<Record<ServerId, SelfStop | null>>>
  /** The highest term that began before the run, or in skipped events. Any term up to it may have had a leader. */
  readonly unseenTerm: number
  /** Whether no rule has been off so far. */
  readonly hasAllRules: boolean
  /** Whether a crash has damaged any disk so far. */
  readonly hasDiskDamage: boolean
  /** The last crash of each server. */
  readonly crashes: Readonly<Partial<Record<ServerId, Crash>>>
  /** The servers whose disks are slow or full. */
  readonly faultyDisks: readonly ServerId[]
  readonly diskMode: World['disk']
  readonly links: LinkRules
  readonly settings: Settings
}

interface AppendedChange extends MembersChange {
  readonly entry: Position
  readonly isCommitted: boolean
}

/** The part of the log that a server lacks. It is empty if the server has only missed a term. */
export interface Behind {
  readonly fromIndex: number
  readonly toIndex: number
  /** A later entry that waits for a majority, or whose copy was dropped. It counts only if it is not replaced. */
  readonly waiting?: Position | undefined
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

export const nothingKnown: Known = {
  commands: [],
  latest: {},
  streak: { count: 0, from: 0, event: 0, at: 0, isPinned: false },
  lastAct: 0,
  isCounting: false,
  nextInLoad: null,
  lastExecuted: 0,
  changes: [],
  stuck: [],
  behind: {},
  repairs: {},
  committed: {},
  lastWrite: 0,
  waitingTerm: 0,
  ledTerm: 0,
  unseenTerm: 0,
  lastLeader: null,
  leader: null,
  lastWinAt: 0,
  successors: {},
  released: [],
  selfStops: {},
  hasAllRules: true,
  hasDiskDamage: false,
  crashes: {},
  faultyDisks: [],
  diskMode: 'auto',
  links: defaultLinks,
  settings: { options: defaultRaftOptions, rules: allRules },
}

export function remember(observer: Observer, change: Partial<Known>): void {
  observer.known = { ...observer.known, ...change }
}

/** Appends a fact that follows from others. Set `isAct` for a timeout by hand, and for the sending of a command. */
export function note(observer: Observer, happening: Happening, isAct = false): void {
  const { world, known } = observer
  const causes = causesOf(happening, { world, latest: known.latest, commands: known.commands })
  append(observer, { ...happening, event: world.count, isAct, causes })
}

/** Appends any other act of the user, or a fault. */
export function noteAct(observer: Observer, happening: Happening): void {
  const { count: event } = observer.world
  append(observer, { ...happening, event, isAct: true, causes: [] })
  remember(observer, { lastAct: event })
}

function append(observer: Observer, fact: Fact): void {
  observer.facts.push(fact)
  const latest = withLatest(observer.known.latest, fact)
  if (latest !== observer.known.latest) remember(observer, { latest })
}

export function noteCounts(observer: Observer, counts: Counts): void {
  if (Object.keys(counts).length > 0) note(observer, { type: 'sum', counts })
}
