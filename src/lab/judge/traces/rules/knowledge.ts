import type { Assumption } from '../../../../core/lib/assumptions'
import type { Doubt } from '../doubt'
import type { StatedLog } from './stated-log'
import type { Command, Message, Position, RunSettings, Sent, StateChange } from '../trace'
import type { Citation, RuleName, Verdict } from '../verdict'

export type { Position }

/** A position, and the line that shows it. */
export interface Sighting extends Position {
  readonly line: number
}

/** A server had this position and everything before it. */
export interface Holding extends Sighting {
  /** The term of the leader that sent it, at `line`. */
  readonly leaderTerm: number
  /** null if the server is that leader. */
  readonly ackLine: number | null
  /** The server's best holding under the leader before. */
  readonly earlier: Holding | null
}

export interface Leader {
  readonly node: string
  readonly term: number
  readonly line: number
  /** The positions that it sent, by index. */
  readonly log: Map<number, Sighting>
  /** The same for the positions that are no entries, such as a placeholder at index 1. */
  readonly placeholders: Map<number, Sighting>
  last: Sighting | null
  /** It has sent an AppendEntries. */
  hasAppended: boolean
}

export interface KnownEntry extends Sighting {
  command: string | null
  /** Null while only its position has been named. */
  commandLine: number | null
  previousTerm: number | null
  previousLine: number
}

/** The entries of one term in a request. `term` is null if the trace gives only their number. */
export interface Span {
  readonly term: number | null
  readonly first: number
  last: number
}

interface TermAt {
  readonly term: number
  readonly line: number
}

export interface Vote {
  readonly node: string
  readonly line: number
  /** What must hold if that line is to show a vote that binds the voter. */
  readonly needs: readonly Assumption[]
}

/** A message on its way, and what its receiver had done when it first arrived. */
export interface Transit {
  readonly sent: Sent
  readonly message: Message
  /** True if its sender had crashed or been killed. */
  readonly isZombie: boolean
  /** For a reply: what must hold if it is to answer the request that it was paired with. */
  readonly pairingNeeds: readonly Assumption[]
  /** For a reply: the request that it answers, if that is certain. */
  request: Transit | null
  readonly commitIndex: number | null
  readonly mayHideCommit: boolean
  spans: readonly Span[] | null
  /** For a reply that says yes: each term in which it may count, with the index up to which it may acknowledge. */
  credits: readonly Position[] | null
  deliveredLine: number | null
  /** How many of its deliveries have not been refused. */
  unanswered: number
  /** The highest term that the receiver had sent when the message first arrived. */
  termBefore: TermAt | null
  holdingBefore: Holding | null
}

/** Requests of one sort from one server to another, for replies without an id. */
export class Channel {
  /** How many requests were delivered and not answered. */
  open = 0
  /** The open request, if it is certain which one that is. */
  only: Transit | null = null
  /** The first request of the highest term. */
  newest: Transit | null = null
  /** The requests' terms, rising. */
  readonly terms: number[] = []
  /** False once replies can't be counted against requests. */
  isCountable = true
}

/** What the `state` lines up to `line` say of a server's variables, or of its disk. */
export interface ServerState extends Readonly<
  Omit<StateChange, 'isSaved' | 'lastIncluded' | 'log'>
> {
  readonly line: number
  readonly log: StatedLog | undefined
}

/** A command, and the line that shows it. */
export interface SeenCommand extends Command {
  readonly line: number
}

/** What the trace shows about one server. */
export class ServerFacts {
  readonly name: string
  status: 'unknown' | 'up' | 'down' = 'unknown'
  crashLine = 0
  /** Its latest boot line. */
  bootLine = 0
  /** Its first boot line, if it has neither sent nor crashed before that. */
  joinLine = 0
  /** `crashLine` is a boot line, which had no crash line before it. */
  isCrashImplied = false
  /** How many requests it may still answer while it dies. */
  openAtCrash = 0
  /** The highest terms that it has sent, had sent before its last crash, and has received. */
  highestSent: TermAt | null = null
  highestBeforeCrash: TermAt | null = null
  highestDelivered = 0
  holding: Holding | null = null
  /** An upper bound of the server's commitIndex. */
  commitBound = -1
  /** The highest index that it may have committed as a leader, with the term that it led. */
  ownCommit: Position | null = null
  /** It has received a message that may announce a commit in a field that the judge doesn't read. */
  mayKnowMoreCommits = false
  /** The server may have any entry up to this index, from a snapshot or from entries that the trace only counts. */
  mayHaveUpTo = -1
  lastApplied: { readonly index: number; readonly line: number } | null = null
  firstApplied: number | null = null
  refusals = 0
  /** Null after a crash. */
  state: ServerState | null = null
  saved: ServerState | null = null
  lastDelivered: Sent | null = null
  /** By sender, the highest term of an AppendEntriesReply that has arrived. */
  readonly repliesInTerm = new Map<string, number>()
  /** By the entries' term, the highest index that it may have stored. */
  readonly mayHave = new Map<number, number>()
  /** Delivered requests with entries, which it may still refuse. */
  readonly undecided = new Set<Transit>()
  /** The latest deliveries from leaders, to point out an overtaken one. */
  readonly recent: { readonly line: number; readonly sentLine: number; readonly end: number }[] = []
  /** The latest votes that arrived too late or twice, to point out one that was counted. */
  readonly voidVotes: { readonly line: number; readonly voter: string; readonly term: number }[] =
    []
  readonly channels = { vote: new Map<string, Channel>(), log: new Map<string, Channel>() }
  /** The keys of `delivered`, rising. */
  readonly leaderTerms: number[] = []
  // The maps below are keyed by term.
  readonly delivered = new Map<number, { lowestPrevious: number; highestEnd: number }>()
  readonly votedFor = new Map<number, Vote>()
  readonly candidacies = new Map<number, Sighting>()
  /** The servers that it has asked for a vote. */
  readonly asked = new Map<number, Set<string>>()
  readonly votes = new Map<number, Map<string, Sighting>>()
  readonly acks = new Map<number, Map<string, Sighting>>()

  constructor(name: string) {
    this.name = name
  }
}

/** An `apply` line whose command differs from its entry's. */
export interface SuspectApply {
  readonly line: number
  readonly entry: KnownEntry
  /** The applied and the logged command, in words. */
  readonly difference: readonly string[]
}

/** Where the rules report to. */
export interface Reporter {
  /** `needs` is what this finding needs beyond what its rule always does. */
  accuse(
    rule: RuleName,
    text: string,
    proof: readonly Citation[],
    index?: number | null,
    needs?: readonly Assumption[],
  ): void
  /** Only a run's first doubt of each name counts. Its text follows the line's number, and it holds from that line on. */
  doubt(name: string, doubt: Doubt): void
  remark(name: string, text: string): void
  gap(reason: string): void
}

/** Some servers begin in term 1, so their first election is in term 2. */
export const maxFirstTerm = 2

/** Searches go back this many terms, which keeps the time linear. Beyond that, nothing is proven. */
export const maxTermsBack = 200

/** What the trace of one run has proven so far. docs/internals/judge.md says why each fact holds. */
export class Knowledge {
  readonly report: Reporter
  readonly members: Set<string>
  /** Those that the start line names. */
  readonly listedMembers: ReadonlySet<string>
  readonly vouches: readonly Assumption[]
  readonly hasStates: RunSettings['states']
  /** When the run has ended: the first sign that it lacks messages. */
  lacksMessages: Doubt | undefined
  /** When the run has ended: the first hole in its ids. */
  hole: string | undefined
  /** The place of some event is not known, whatever the recorder has vouched for. */
  isOrderInDoubt = false
  /** The recorder has run the servers itself, and has seen their real state. */
  readonly isSimulated: boolean
  base: number
  compacts: boolean
  membersChange: boolean
  /** By a member and a kind of request, the names to which it has sent one. */
  readonly addressees = new Map<string, Set<string>>()
  /** For each name that is not listed: whether a member has addressed it beside all others, as it would a further server. */
  readonly strangers = new Map<string, boolean>()
  late: boolean
  hasGap = false
  hasRecv = false
  hasSnapshots = false
  /** An `apply` or `state` line has named a snapshot. */
  namesSnapshot = false
  /** The first refusal that only a compaction can explain. */
  lostEntry: Verdict['lostEntry'] = null
  /** The first time that a leader acts without a majority. `count` is its votes or copies, with its own. */
  shortfall: { node: string; term: number; count: number; line: number } | null = null
  /**
   * The first `apply` line that writes its command in another form than its entry does, so that the two can't be
   * compared. Lines in `suspectApplies` don't count.
   */
  otherFormLine: number | null = null
  /** By the form of an entry's command: whether the first such entry was applied exactly as it is logged. */
  readonly isFormKept = new Map<string, boolean>()
  /** By server and form: the first applied command that is wrong if that server applies a later entry of the form unchanged. */
  readonly suspectApplies = new Map<string, SuspectApply>()
  /** An `apply` line is right only if an unread message has told its server of the commit. */
  appliesOnUnreadMessage = false
  /** An `apply` line is right only if its entry was committed before the run. */
  appliesBeforeLeader = false
  /** The servers seem to begin anew, so the start line of another run may be missing. */
  mayHaveBegunAgain = false
  /** An entry's own index has shown that its message may be recorded without some entries. */
  mayLackEntries = false
  /** The run has `state` lines that are skipped. */
  hasSkippedStates = false
  /** A message from before the beginning was delivered. */
  hasUnknownDelivery = false
  /** The lowest index that was named without a term: the one before the first entry. */
  origin: number | null = null
  /** The highest such index, which may count as committed from the start. */
  placeholder = -1
  /** 1 if indexes begin at 0 and leaderCommit may be the number of committed entries. */
  commitOffset = 0
  /** These two count entries against `traceLimits.entries`. */
  sightings = 0
  statedEntries = 0
  readonly counts = {
    messages: 0,
    whileDown: 0,
    zombies: 0,
    matchedReplies: 0,
    unmatchedReplies: 0,
    voteRepliesDelivered: 0,
    appendRepliesDelivered: 0,
    repliesWithoutTerm: 0,
    withMatchIndex: 0,
    withCommands: 0,
    entries: 0,
    applies: 0,
    appliedCommands: 0,
    appliesWithoutEntry: 0,
  }
  readonly servers = new Map<string, ServerFacts>()
  readonly leaders = new Map<number, Leader>()
  /** By `Sent.serial`. */
  readonly transits: (Transit | null)[] = []
  /** By the entries' term. */
  readonly entries = new Map<
    number,
    { lowest: KnownEntry; readonly byIndex: Map<number, KnownEntry> }
  >()
  /** What leaders announced as committed, rising in index and in the leader's term. */
  readonly announcements: (Sighting & { readonly leader: Leader })[] = []
  readonly applied = new Map<number, SeenCommand & { readonly node: string }>()

  /** By index: the first state that has it as committed. */
  readonly committed = new Map<number, Sighting & Command & { readonly node: string }>()
  /** By term: the first state with the role of its leader. */
  readonly statedLeaders = new Map<number, { readonly node: string; readonly line: number }>()

  /** By index: a server that went past it without applying it. */
  readonly notApplied = new Map<number, Citation & { readonly node: string }>()

  constructor(settings: Partial<RunSettings>, report: Reporter) {
    this.report = report
    this.members = new Set(settings.nodes)
    this.listedMembers = new Set(settings.nodes)
    this.vouches = settings.vouches ?? []
    this.hasStates = settings.states ?? null
    this.isSimulated = settings.complete ?? false
    this.hasRecv = this.isSimulated
    this.base = settings.base ?? -1
    this.compacts = settings.compacts ?? true
    this.membersChange = settings.membersChange ?? false
    this.late = settings.late ?? false
  }

  /** Whether the trace claims to show how the run began, and with which servers. */
  get hasBeginning(): boolean {
    return !this.late && this.members.size > 0
  }

  /** null if votes and acknowledgements can't be counted. */
  get majority(): number | null {
    return this.hasBeginning && !this.membersChange ? Math.floor(this.members.size / 2) + 1 : null
  }

  /** False if the log counts from 0 and no `apply` line does, since a state machine may then count from 1. */
  get mayCompareApplies(): boolean {
    return (
      (this.origin ?? 0) >= 0 || this.applied.has(0) || this.vouches.includes('applies-as-logged')
    )
  }

  /** True if an `apply` line names an index before the first entry, so the state machine may start counting lower than the log does. */
  get appliesBeforeLog(): boolean {
    const origin = this.origin ?? 0
    if (origin < 0 || this.vouches.includes('applies-as-logged')) return false
    return this.applied.has(0) || this.applied.has(origin)
  }

  server(name: string): ServerFacts {
    return this.servers.get(name) ?? put(this.servers, name, new ServerFacts(name))
  }

  leaderOf(term: number): string | undefined {
    return this.leaders.get(term)?.node
  }

  /** The entry at an index in the log of a term's leader, if the trace shows it. */
  entryAt(leaderTerm: number, index: number): KnownEntry | undefined {
    const term = this.termInLeaderLog(leaderTerm, index)
    return term === null ? undefined : this.entries.get(term)?.byIndex.get(index)
  }

  /** The last position that a correct server in this one's place must still have. */
  holding(node: string): Holding | null {
    const server = this.servers.get(node)
    if (server === undefined || this.hasGap) return null
    const held = holdingsFrom(server.holding).filter((each) => this.stillHolds(server, each, each))
    return held.toSorted((a, b) => b.index - a.index)[0] ?? null
  }

  /** False for the position before the first entry. */
  isEntry({ index, term }: Position): boolean {
    return term > 0 && index > (this.origin ?? -1)
  }

  commitBound(server: ServerFacts): number {
    return Math.max(server.commitBound, this.base, this.placeholder)
  }

  termInLeaderLog(leaderTerm: number, index: number): number | null {
    const leader = this.leaders.get(leaderTerm)
    if (leader?.last == null) return null
    return leader.log.get(index)?.term ?? this.termBefore(leader.last, index)
  }

  /** The term at `index` in every log that has `end` (Log Matching, §5.3), or null if it is unknown. */
  termBefore(end: Position, index: number): number | null {
    if (index >= end.index) return index === end.index ? end.term : null
    let term: number | null = end.term
    for (let steps = 0; term !== null && steps < maxTermsBack; steps++) {
      const lowest: KnownEntry | undefined = this.entries.get(term)?.lowest
      if (lowest === undefined) return null
      if (lowest.index <= index) return term
      term = lowest.previousTerm
    }
    return null
  }

  /** Whether nothing since `holding` allows the server to have lost `position`, which is part of it. */
  stillHolds(server: ServerFacts, holding: Holding, position: Position): boolean {
    // A leader may send an entry while it writes it (thesis §10.2.1).
    if (holding.ackLine === null && server.crashLine >= holding.line) return false
    // A message from before the trace may have come from a later leader, unless the server is still in that term.
    if (this.hasUnknownDelivery && server.highestSent?.term !== holding.leaderTerm) return false
    for (let back = 1; back <= maxTermsBack; back++) {
      const term = server.leaderTerms.at(-back)
      if (term === undefined || term <= holding.leaderTerm) return true
      // Refused requests count too: a follower may drop a conflicting entry as it refuses.
      const mayCut = (server.delivered.get(term)?.lowestPrevious ?? Infinity) <= position.index
      if (mayCut && this.termInLeaderLog(term, position.index) !== position.term) return false
    }
    return false
  }

  /** False only if the trace proves that the server can't have this entry. */
  couldHave(server: ServerFacts, position: Position): boolean {
    const { index, term } = position
    if (!this.hasBeginning || !this.isEntry(position)) return true
    const highestPossible = Math.max(this.base, server.mayHaveUpTo, server.mayHave.get(term) ?? -1)
    if (index <= highestPossible) return true
    const mayHaveLedUnseen = server.candidacies.has(term) && !this.leaders.has(term)
    if (mayHaveLedUnseen) return true
    const hasEntry = (span: Span): boolean =>
      (span.term === null || span.term === term) && span.first <= index && index <= span.last
    return [...server.undecided].some(({ spans }) => spans?.some(hasEntry))
  }
}

const maxHoldings = 8

/** A holding and the few before it, latest first. */
export function holdingsFrom(latest: Holding | null): readonly Holding[] {
  const holdings: Holding[] = []
  for (let each = latest; each !== null && holdings.length < maxHoldings; each = each.earlier)
    holdings.push(each)
  return holdings
}

export function addHolding(
  server: ServerFacts,
  { index, term, line }: Sighting,
  leaderTerm: number,
  ackLine: number | null,
): void {
  const known = server.holding
  if (known !== null) {
    const isSameLeader = leaderTerm === known.leaderTerm
    const isNewer = isSameLeader ? index > known.index : leaderTerm > known.leaderTerm
    if (!isNewer) return
  }
  const earlier = known?.leaderTerm === leaderTerm ? known.earlier : known
  server.holding = { index, term, line, leaderTerm, ackLine, earlier }
}

/** Sets a key and returns the value, for `map.get(key) ?? put(map, key, value)`. */
export function put<K, V>(map: Map<K, V>, key: K, value: V): V {
  map.set(key, value)
  return value
}
