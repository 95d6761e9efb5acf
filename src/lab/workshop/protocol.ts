import type { ScheduleMove, Schedule } from './reports'

/** 1 election, 2 replication, 3 commit, 4 persistence. Each stage includes those before it. */
export type Stage = 1 | 2 | 3 | 4

export const firstStageWith = { commands: 2, commits: 3, crashes: 4 } as const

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

export function describeMove(move: ScheduleMove): string {
  const { server, crashAfter: calls } = move
  const action = describeAction(move)
  if (calls === undefined || move.type === 'restart') return action
  const when =
    calls === 0 ? 'before any call' : `after at most ${calls} call${calls === 1 ? '' : 's'}`
  return `${action}, and ${server} crashes ${when} of send, persist or apply`
}

function describeAction(move: ScheduleMove): string {
  const { server } = move
  if (move.type === 'restart') return `${server} crashes and starts again`
  if (move.type === 'deliver') return `${server} gets ${move.message} from ${move.from}`
  if (move.type === 'timeout') return `${server}'s ${move.timer} timer fires`
  const operation = move.operation === 'write' ? `write x=${move.id}` : 'read x'
  return `A client asks ${server} to ${operation}`
}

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
