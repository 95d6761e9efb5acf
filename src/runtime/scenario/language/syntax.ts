import type { Operation } from '../../../core/kv/operation'
import type { Micros, ServerId } from '../../../core/raft/index'
import type { LinkRule } from '../../../core/server/links'
import type { About } from '../../../core/world/recorded-step'
import type { LinkChoice, Request } from '../../../core/world/request'
import type { PicturePart } from './picture-parts'
import type { Expectation, StateKey } from './expectation'
import type { OptionSetting } from './options'
import type { Link, MessageCode, Pattern } from './pattern'

/** A scenario as data: its lines in order, including comments and blank lines. */
export interface Scenario {
  readonly lines: readonly ScenarioLine[]
  /** Whether the page's client has a session from the start, like the scenario's own clients. No line sets this. */
  readonly hasPageSession?: boolean
}

/**
 * One line. `columns[n]` is the column of its n-th word, so that a run can point at a word (see
 * `expectationColumn`) and printing can place it there again.
 */
export interface ScenarioLine {
  readonly number: number
  readonly statement: Statement | null
  readonly columns: readonly number[]
  readonly comment: Comment | null
}

/** The statements of these types among the lines of a scenario or a step. */
export function statementsOf<T extends Statement['type']>(
  { lines }: Scenario,
  ...types: readonly T[]
): readonly (Statement & { readonly type: T })[] {
  return lines
    .map(({ statement }) => statement)
    .filter((each): each is Statement & { readonly type: T } =>
      types.some((type) => type === each?.type),
    )
}

/** The servers that a scenario begins with. A second `cluster` line, and what follows it, names those of a recording. */
export function firstServers(
  { lines }: Scenario,
  ...types: readonly ('cluster' | 'spare')[]
): readonly ServerId[] {
  const second = lines.filter(({ statement }) => statement?.type === 'cluster')[1]
  const first = second === undefined ? lines : lines.slice(0, lines.indexOf(second))
  return statementsOf({ lines: first }, ...types).flatMap(({ servers }) => servers)
}

/** A line that no text has. */
export function lineWith(statement: Statement, number = 1): ScenarioLine {
  return { number, statement, columns: [], comment: null }
}

/** The text after `#`, without trailing spaces. */
export interface Comment {
  readonly column: number
  readonly text: string
}

/** The content of a line. `type` is its keyword, except for `read` and `write`. */
export type Statement =
  /** The voters. */
  | { readonly type: 'cluster'; readonly servers: readonly ServerId[] }
  /** Servers that run but are in no configuration. */
  | { readonly type: 'spare'; readonly servers: readonly ServerId[] }
  | { readonly type: 'opt'; readonly settings: readonly OptionSetting[] }
  /** Gives every server random numbers of its own, for `run`. */
  | { readonly type: 'seed'; readonly seed: number }
  | {
      readonly type: 'node'
      readonly server: ServerId
      readonly settings: readonly NodeSetting[]
    }
  /** The initial state is complete. */
  | { readonly type: 'ready' }
  /** Fires their election timers, in that order. */
  | { readonly type: 'timeout'; readonly servers: readonly ServerId[] }
  /** Delivers, drops, holds or copies the matching messages in flight. */
  | { readonly type: MessageVerb; readonly pattern: Pattern }
  /** Releases all messages that are held, or those that match. */
  | { readonly type: 'release'; readonly pattern: Pattern | null }
  /** Delivers the oldest message until none is in flight. */
  | { readonly type: 'settle' }
  | {
      readonly type: 'crash'
      readonly server: ServerId
      readonly faults: readonly DiskFault[]
    }
  | { readonly type: ServerVerb; readonly server: ServerId }
  /** A full disk refuses writes: its server crashes at the next one. */
  | { readonly type: 'disk'; readonly server: ServerId; readonly isFull: boolean }
  /** Only servers in the same group reach each other. Servers in no group keep all links. */
  | { readonly type: 'part'; readonly groups: readonly (readonly ServerId[])[] }
  /** `heal` without links repairs all links; `cut` has at least one link. */
  | { readonly type: 'cut' | 'heal'; readonly links: readonly Link[] }
  | Read
  | Write
  | Registration
  /** Lets world time pass. */
  | { readonly type: 'wait'; readonly duration: Micros }
  /** The same, but timers fire and messages arrive when they are due. */
  | { readonly type: 'run'; readonly duration: Micros }
  | { readonly type: 'clock'; readonly server: ServerId; readonly ratePerMille: number }
  /** Starts a new server and asks the leader to add it. */
  | { readonly type: 'add'; readonly server: ServerId; readonly as: 'voter' | 'learner' }
  | { readonly type: MemberVerb; readonly server: ServerId }
  | { readonly type: 'transfer'; readonly from: ServerId; readonly to: ServerId }
  /** Proposes other voters, by a single-server change or by joint consensus. */
  | {
      readonly type: 'conf' | 'joint'
      readonly server: ServerId
      readonly voters: readonly ServerId[]
    }
  /** Replaces these servers' initial configuration (unsafe, paper Figure 10). */
  | {
      readonly type: 'setconf'
      readonly servers: readonly ServerId[]
      readonly voters: readonly ServerId[]
    }
  /** `mark` stores the state of the whole run; `fork` goes back to it. */
  | { readonly type: 'mark' | 'fork'; readonly name: string }
  /** A piece of a recorded run, packed as in a link. The pieces of all such lines are one run. */
  | { readonly type: 'recording'; readonly data: string }
  /** Goes to the state after an event of its recording. */
  | { readonly type: 'event'; readonly event: number }
  | { readonly type: 'expect'; readonly expectations: readonly Expectation[] }
  | LessonStatement

/** Lines with the words of a lesson. They do nothing to the cluster. */
type LessonStatement =
  /** What a lesson says about itself. `source` names sections of the paper or the thesis. */
  | { readonly type: 'title' | 'about' | 'source'; readonly text: string }
  | { readonly type: 'level' | 'minutes'; readonly count: number }
  /** The seconds within which each step reaches its picture. */
  | { readonly type: 'pace'; readonly count: number }
  /** Makes the lesson a puzzle: the learner brings about a condition, as breakpoints have them. */
  | { readonly type: 'goal'; readonly text: string; readonly condition: string }
  /** Says why the goal can't be reached any more, once the condition has held. */
  | { readonly type: 'lost'; readonly text: string; readonly condition: string }
  /** Help for a puzzle. The learner gets one hint after the other. */
  | { readonly type: 'hint'; readonly text: string }
  /** One line of a program, shown below the step's text. */
  | { readonly type: 'code'; readonly text: string }
  /** The moves of the solution in the file, and the most that the learner may need. */
  | { readonly type: 'par' | 'moves'; readonly count: number }
  /** Names the steps from the next `say` line on, up to the next section. */
  | { readonly type: 'section'; readonly text: string }
  /** Sentences for the learner. Each `{S1.term}` in the text stands for the value at that moment. */
  | { readonly type: 'say'; readonly text: string; readonly values: readonly StateKey[] }
  /** What the sentences speak of. The page highlights it. */
  | { readonly type: 'look'; readonly at: Target }
  /** The name of a step in addresses. `was` has the numbers under which it was published. */
  | { readonly type: 'step'; readonly name: string; readonly was: readonly number[] }
  /** Switches parts of the picture on or off, from this step on. */
  | { readonly type: 'show' | 'hide'; readonly parts: readonly PicturePart[] }
  /** Draws links as faulty, from this step on. It loses, copies and delays no message. A null rule ends the label. */
  | { readonly type: 'label'; readonly which: LinkChoice; readonly rule: Partial<LinkRule> | null }
  /** The step's lines above this one run unseen. The text tells what they did. */
  | { readonly type: 'skip'; readonly text: string }
  /** A question about what happens next. Its answers follow, each on a line of its own. */
  | { readonly type: 'ask'; readonly text: string }
  /** A question whose answer is built: the learner marks all that are right, and no others. */
  | { readonly type: 'pick'; readonly text: string }
  /** A question whose right answers the learner puts in the order in which they are written. */
  | { readonly type: 'order'; readonly text: string }
  | Supposition
  /** An answer, as a text, a log or something in the picture, and why it is right or wrong. */
  | {
      readonly type: 'right' | 'wrong'
      readonly answer: string | LogAnswer | Target
      readonly why: string
    }

/** A later leader that is only supposed, as in Figure 9. Its step draws it in place of the cluster. */
export interface Supposition {
  readonly type: 'suppose'
  readonly leader: ServerId
  readonly voters: readonly ServerId[]
  /** The entry that the argument is about. */
  readonly entry: Extract<Target, { readonly type: 'entry' }>
  /** The leader's log. Null if all that is supposed of it is that it lacks the entry. */
  readonly log: LogAnswer | null
}

/** `log=1,1,2`: the terms of its entries. It need not be a log that can occur. */
export interface LogAnswer {
  readonly type: 'log'
  readonly terms: readonly number[]
}

/** Something in the picture: `S1`, `S1>S2`, `S1.log[2]`, or a message in flight, `RV S1>S2`. */
export type Target = Extract<About, { readonly type: 'server' | 'link' | 'entry' }> | MessageTarget

interface MessageTarget {
  readonly type: 'message'
  readonly code: MessageCode
  readonly from: ServerId
  readonly to: ServerId
}

/** Lines that ask for a membership change. A refusal is a result that can be expected. */
export type MembersStatement = Extract<
  Statement,
  { readonly type: 'conf' | 'joint' | 'add' | MemberVerb }
>

export const messageVerbs = ['deliver', 'drop', 'hold', 'dup'] as const
type MessageVerb = (typeof messageVerbs)[number]

/** Keywords of lines with a single server as their only word: a timer that fires, and so on. */
export const serverVerbs = [
  ...(['hb', 'restart', 'checkquorum', 'snapshot', 'abort'] as const),
  /** `complete` lets the held write land on the disk; `freeze` stops the server until `thaw`. */
  ...(['complete', 'freeze', 'thaw'] as const),
] as const
type ServerVerb = (typeof serverVerbs)[number]

/**
 * What the leader can be asked to do with a server: make it a voter, make it a learner, remove it.
 */
export const memberVerbs = ['promote', 'demote', 'remove'] as const
type MemberVerb = (typeof memberVerbs)[number]

export type DiskFault =
  /** The last entries on the disk are lost, acknowledged or not. */
  { readonly type: 'lose'; readonly entries: number } | { readonly type: WordFault }

/** The disk loses its vote, loses everything, or loses half of the last write. */
export const wordFaults = ['losevote', 'erase', 'tear'] as const
type WordFault = (typeof wordFaults)[number]

/** `get C x @S1 mode=lease`. Without a mode the option `reads` decides. */
export interface Read {
  readonly type: 'read'
  readonly name: string
  readonly key: string
  readonly server: ServerId
  readonly mode: ReadMode | null
  /** As in a write. */
  readonly seq?: number
}

export const readModes = ['log', 'readindex', 'lease', 'local'] as const
type ReadMode = (typeof readModes)[number]

/**
 * `put A x=2 @S1`. `seq` is the request's serial number in its client's session, if the line says
 * it.
 */
export interface Write {
  readonly type: 'write'
  readonly name: string
  readonly operation: WriteOperation
  readonly server: ServerId
  readonly seq: number | null
}

/**
 * `register c2 @S1 limit=1`: the client asks for a session. The servers keep at most `limit`
 * sessions.
 */
export type Registration = Extract<Request, { readonly type: 'register' }>

export type WriteOperation = Exclude<Operation, { readonly type: 'get' }>

/** The client that sends a request: the part of its name before the dot, or the whole name. */
export function clientOf(name: string): string {
  return name.split('.', 1)[0] ?? name
}

/** The client of the commands that a learner sends in a puzzle. */
export const learner = 'you'

/** The column of the n-th expectation of an `expect` line. */
export function expectationColumn({ columns }: ScenarioLine, n: number): number {
  return columns[n + 1] ?? 1
}

/** The initial state of a server, as `node` lines declare it. */
export interface InitialServer {
  readonly role: 'follower' | 'leader'
  readonly term: number
  readonly vote: ServerId | null
  readonly log: readonly LogTerm[]
  readonly commit: number
  /** The snapshot covers the entries up to this index; 0: no snapshot. */
  readonly snapshot: number
  /** The voters that the server knows; null: those of the cluster. */
  readonly conf: readonly ServerId[] | null
  readonly down: boolean
}

/**
 * One entry of a declared log: `1`, or `1:x~3` with the command put x=3. Entries without a command
 * are equal if and only if their index and term are.
 */
export interface LogTerm {
  readonly term: number
  readonly put: { readonly key: string; readonly value: string } | null
}

const defaultInitialServer: InitialServer = {
  role: 'follower',
  term: 0,
  vote: null,
  log: [],
  commit: 0,
  snapshot: 0,
  conf: null,
  down: false,
}

/** One `key=value` of a `node` line. */
export type NodeSetting =
  | { readonly key: 'role'; readonly value: InitialServer['role'] }
  | { readonly key: 'term' | 'commit' | 'snapshot'; readonly value: number }
  | { readonly key: 'vote'; readonly value: ServerId | null }
  | { readonly key: 'log'; readonly value: readonly LogTerm[] }
  | { readonly key: 'conf'; readonly value: readonly ServerId[] }
  | { readonly key: 'down'; readonly value: boolean }

/** The state that a `node` line declares. */
export function initialServer(settings: readonly NodeSetting[]): InitialServer {
  return settings.reduce(
    (before, { key, value }) => ({ ...before, [key]: value }),
    defaultInitialServer,
  )
}

/** The state that a server of a scenario begins with. */
export function initialStateOf(scenario: Scenario, id: ServerId): InitialServer {
  const nodes = statementsOf(scenario, 'node')
  const settings = nodes.findLast(({ server }) => server === id)?.settings ?? []
  const initial = initialServer(settings)
  if (!needsHighestTerm(settings)) return initial
  const terms = nodes
    .map((node) => initialServer(node.settings))
    .flatMap(({ term, log }) => [term, log.at(-1)?.term ?? 0])
  return { ...initial, term: Math.max(1, ...terms) }
}

/**
 * Whether a `node` line names no term, although its server can't be in term 0. It then gets the highest term of all
 * `node` lines, so that it can't help to win an old term again.
 */
export function needsHighestTerm(settings: readonly NodeSetting[]): boolean {
  const { role, vote, log } = initialServer(settings)
  const hasTerm = settings.some(({ key }) => key === 'term')
  return !hasTerm && (log.length > 0 || vote !== null || role === 'leader')
}

/** The client of the commands in declared logs. */
export const declaredClient = 'declared'
