import type { RuleName } from '../judge/traces/verdict'

/** 1 election, 2 replication, 3 commit, 4 persistence. Each stage includes those before it. */
export type Stage = 1 | 2 | 3 | 4

export const firstStageWith = { commands: 2, commits: 3, crashes: 4 } as const

export const limits = {
  /** Of the learner's file. */
  codeCharacters: 100_000,
  /** Of one message or one `persist`, as JSON. */
  messageCharacters: 100_000,
  /** Of `send`, `persist`, `apply` and `setTimer` in one handler. */
  callsPerHandler: 1000,
  messagesPerRun: 20_000,
  messagesIn100Ms: 1000,
  /** A longer timer never fires, so setting one cancels the timer. */
  timerMs: 60_000,
  /** Of one server at a time. */
  timers: 1000,
  /** Of a timer's name or a message's type. */
  nameCharacters: 100,
  /** Of `console.log` in the step that fails, and in all others together. Further output is left out, and the trace says so. */
  consoleLines: 500,
  consoleLineCharacters: 300,
  traceCharacters: 10_000_000,
} as const

/** The seeds that are searched unless the user names others. */
export const defaultSeeds = { from: 1, to: 500 } as const

export interface Job {
  readonly stage: Stage
  /** Both ends are included. */
  readonly seeds: { readonly from: number; readonly to: number }
  /** The last failure, which is tried before any seed. */
  readonly replay?: Schedule | undefined
  /** Report before each call of the learner's code too. This is slow, and meant for finding an endless loop. */
  readonly reportsMoves?: boolean | undefined
}

/** All that is needed to repeat a run. */
export interface Schedule {
  readonly seed: number
  readonly servers: number
  readonly moves: readonly Move[]
  /** The servers that are connected in the calm, the time without faults after the moves. Null if the run ends with the moves. */
  readonly calm: 'all' | 'majority' | null
}

/** One call of the learner's code. A loss or a partition is no move: it is a message that no move delivers. */
export type Move = {
  /** The id stays the same when shrinking leaves other moves out. It seeds `Math.random`. */
  readonly id: number
  /** Simulated milliseconds. */
  readonly at: number
  readonly server: string
  /** The server crashes and restarts after this many of the handler's calls of `send`, `persist` and `apply`. */
  readonly crashAfter?: number | undefined
} & Action

export type Action =
  | {
      readonly type: 'deliver'
      readonly from: string
      readonly message: string
      /** The id of the move that sent the message. */
      readonly cause: number
      /** Counts that move's messages of this type to this server, from 0. */
      readonly nth: number
    }
  | { readonly type: 'timeout'; readonly timer: string }
  | { readonly type: 'command'; readonly operation: 'read' | 'write' }
  | { readonly type: 'restart' }

export function describeMove(move: Move): string {
  const { server, crashAfter: calls } = move
  const action = describeAction(move)
  if (calls === undefined || move.type === 'restart') return action
  const when =
    calls === 0 ? 'before any call' : `after at most ${calls} call${calls === 1 ? '' : 's'}`
  return `${action}, and ${server} crashes ${when} of send, persist or apply`
}

function describeAction(move: Move): string {
  const { server } = move
  if (move.type === 'restart') return `${server} crashes and starts again`
  if (move.type === 'deliver') return `${server} gets ${move.message} from ${move.from}`
  if (move.type === 'timeout') return `${server}'s ${move.timer} timer fires`
  const operation = move.operation === 'write' ? `write x=${move.id}` : 'read x'
  return `A client asks ${server} to ${operation}`
}

/**
 * Reported before each run. To find an endless loop, run the job again with `reportsMoves` and only this seed, and
 * without `replay` unless `isReplay`.
 */
export interface Progress {
  readonly phase: 'searching' | 'shrinking'
  readonly seed: number
  /** The run is the job's `replay`, or is shrunk from it. */
  readonly isReplay: boolean
  /** How many seeds have passed. */
  readonly passed: number
  /** With `reportsMoves`: the code that is about to run. */
  readonly move?: {
    readonly handler: 'onMessage' | 'onTimeout' | 'onCommand' | 'the top-level code'
    /** Such as "S2 gets RequestVote from S1". */
    readonly text: string
  }
}

/** What happened in the runs of a pass, summed up. */
export interface Coverage {
  runs: number
  moves: number
  /** Terms with a leader. */
  leaders: number
  /** Messages that never arrived. */
  lost: number
  duplicated: number
  /** Times that a follower replaced conflicting entries. */
  conflicts: number
  committed: number
  crashes: number
  /** Each situation that the stage can have, with the number of runs that reached it. */
  situations: Record<string, number>
}

/** A departure from Figure 2 that can't break safety. */
export interface Note {
  readonly text: string
  readonly codeLine: number | null
}

/** Where a run first goes wrong, and what follows from it. Move 0 is the start of the servers. */
export interface Explanation {
  readonly rule: RuleName
  readonly text: string
  readonly move: number
  /** False if the cause is not known, so that `move` is only one of the run. */
  readonly isLocated: boolean
  /** The lines that did or decided what is wrong, the most telling first. */
  readonly codeLines: readonly number[]
  readonly harm: { readonly move: number; readonly text: string } | null
  /** For the moves near the mistake. */
  readonly details: readonly MoveDetail[]
}

export interface MoveDetail {
  readonly move: number
  readonly ranLines: readonly number[]
  /** The server's top-level variables and its timers, as text. Null stands for one that is not set. */
  readonly variables: readonly {
    readonly name: string
    readonly before: string | null
    readonly after: string | null
  }[]
}

/** Plain data. `verdictOf` in `verdict.ts` says what it means. */
export type Outcome =
  | { readonly type: 'passed'; readonly coverage: Coverage; readonly notes: readonly Note[] }
  | {
      readonly type: 'failed'
      /** The shrunk schedule. The caller passes it to the next job as `replay`. */
      readonly schedule: Schedule
      /** JSON lines: docs/reference/traces.md. */
      readonly trace: string
      readonly stage: Stage
      readonly explanation: Explanation
      readonly isReplay: boolean
      /** How many seeds passed before. */
      readonly passed: number
    }
  /** The file can't be run: its top-level code throws at the first start, or a name is missing. */
  | { readonly type: 'error'; readonly message: string; readonly line: number | null }
  /** The file does something that the workshop can't run or check. It may be a correct Raft. */
  | { readonly type: 'limit'; readonly message: string; readonly line: number | null }

/** The engine's one entry, `runJob` in `run-job.ts`. It is synchronous, and needs neither the DOM nor Node. */
export type RunJob = (start: Program, job: Job, report: (progress: Progress) => void) => Outcome

/** The names that the learner's file can use. The last five replace globals that would make runs differ. */
export const apiNames = [
  ...(['me', 'peers', 'saved', 'send', 'persist', 'apply', 'setTimer', 'console'] as const),
  ...(['Math', 'Date', 'performance', 'setTimeout', 'setInterval'] as const),
] as const

/** The names that the learner's file defines. */
export const definedNames = [
  ...(['role', 'currentTerm', 'votedFor', 'log', 'commitIndex', 'matchIndex'] as const),
  ...(['onTimeout', 'onMessage', 'onCommand'] as const),
] as const

/** The values and functions that one server's code can use. */
export type ServerApi = Readonly<Record<(typeof apiNames)[number], unknown>>
/** One server's variables and handlers. */
export type Definitions = Readonly<Record<(typeof definedNames)[number], unknown>>

/** The value of the expression that `wrapSource` writes. */
export interface Program {
  /** Runs the file's top-level code for one life of one server. The result has a getter for each name, which throws if the file lacks it. */
  readonly boot: (api: ServerApi, probe: Probe) => Definitions
  /** Made on the file's first line and on the line after its last, so their stacks tell which frames are the file's. */
  readonly first: Error
  readonly last: Error
  /** The file as the learner wrote it. */
  readonly lines: readonly string[]
  /** The lines of shared functions that only do what their caller says, such as `save()`. */
  readonly helperLines: readonly number[]
}

/** What the learner's file calls as it runs. `sandbox/wrap-source.ts` adds the calls. */
export interface Probe {
  /** Gives a getter for each top-level variable. */
  watch(variables: Readonly<Record<string, unknown>>): void
  /** Called before and after each statement. */
  enter(firstLine: number, lastLine: number): void
  leave(firstLine: number): void
  /** The statement is a `return` inside an `if`. */
  returnsEarly(line: number): void
  /** The statement leaves work to a promise. */
  defers(line: number): void
  /** An async function has thrown. If the code handles rejections and may have meant this one, it is thrown again. */
  rejects(error: unknown, mayBeHandled: boolean): void
}
