import type { RaftState, ServerState } from '../../src/playground/api/snapshot'
import type { RaftApi } from '../../src/playground/api/window-raft'
import type { ClientResult } from '../../src/core/client/client'
import type { Connection, Predicate, Scope } from './connection'

declare global {
  interface Window {
    readonly raft: RaftApi
  }
}

/** A command that was not committed, or of which nobody knows. */
export class NotCommitted extends Error {
  override readonly name = 'NotCommitted'
  /** The client's result; null if time was paused before there was one. */
  readonly outcome: ClientResult | null
  /** The server to ask instead, if the answer named it. */
  readonly leader: string | null
  /** The reason as a sentence. */
  readonly why: string

  constructor(why: string, outcome: ClientResult | null, leader: string | null) {
    super(why)
    this.why = why
    this.outcome = outcome
    this.leader = leader
  }
}

/**
 * Calls a function of `window.raft`, or of `window.raft.ask` as `ask.put`. Its errors arrive as they are, without the
 * page's stack.
 */
export async function call<Answer>(
  connection: Connection,
  name: string,
  values: readonly unknown[],
): Promise<Answer> {
  return answerOf(await connection.evaluate(callInScope, [name, values] as const))
}

/** The same for a command, whose answer takes the cluster's time. */
export async function send<Answer>(
  connection: Connection,
  name: string,
  values: readonly unknown[],
): Promise<Answer> {
  return answerOf(await connection.waitFor(callInScope, [name, values] as const))
}

async function callInScope({ raft }: Scope, [path, given]: readonly [string, readonly unknown[]]) {
  const [last = '', first] = path.split('.').toReversed()
  const owner: unknown = first === undefined ? raft : Reflect.get(raft, first)
  const called = Reflect.get(owner as object, last) as (...all: unknown[]) => unknown
  try {
    return { value: await called(...given) }
  } catch (error) {
    const { name: kind, message } = error as Error
    const { outcome = null, leader = null } = error as Partial<NotCommitted>
    return { kind, message, outcome, leader }
  }
}

function answerOf<Answer>(answer: Awaited<ReturnType<typeof callInScope>>): Answer {
  if ('value' in answer) return answer.value as Answer
  const { kind, message, outcome, leader } = answer
  throw kind === 'CommandError' ? new NotCommitted(message, outcome, leader) : new Error(message)
}

/** What helps if real workers have run out of time. */
export const busyAdvice =
  'If the machine is only busy, `test.use({ raft: { patient: true } })` waits longer, and with `simulated: true` its speed doesn’t matter.'

/**
 * Resolves with the first state for which the predicate is true. The predicate may run in a page, so it can only use
 * its parameters. Rejects with an error that says how the servers are instead; its `cause` is their state.
 */
export async function until<A>(
  connection: Connection,
  predicate: (state: RaftState, argument: A) => boolean,
  argument: A,
  timeoutMs: number,
): Promise<RaftState> {
  if (typeof predicate !== 'function')
    throw new Error('until needs a function that takes the state and returns true or false.')
  const { state, problem } = await connection.waitFor(
    async ({ raft }, { given, limit }, holds) => {
      try {
        const found = await raft.until((now) => holds(now, given), { timeoutMs: limit })
        return { state: found, problem: null }
      } catch (error) {
        return { state: raft.state(), problem: (error as Error).message }
      }
    },
    { given: argument as unknown, limit: timeoutMs },
    predicate as Predicate,
  )
  if (problem === null) return state
  const isLate = problem.includes(`within ${timeoutMs} ms`) && state.mode === 'live'
  const advice = isLate && connection.page !== null ? [busyAdvice] : []
  const lines = [problem, ...state.servers.map(inWords), ...advice]
  throw new Error(lines.join('\n'), { cause: state })
}

function inWords({ id, status, role, term, lastIndex, commitIndex }: ServerState): string {
  if (status !== 'up') return `  ${id}: ${status === 'down' ? 'crashed' : status}`
  return `  ${id}: ${role} in term ${term}, log ends at ${lastIndex}, commit index ${commitIndex}`
}

/** The ids of the branches of the run that is shown, oldest first, and those of the own and the live one. */
export function branchesIn(
  connection: Connection,
): Promise<{ readonly own: string; readonly live: string; readonly ids: readonly string[] }> {
  return connection.evaluate(({ raft }) => {
    const { own, live, branches } = raft.debug.state()
    return { own, live, ids: branches.map(({ id }) => id) }
  }, null)
}

/**
 * Lets the servers go on from the end of a branch. If the page doesn't have it, it is from before a reload, and the
 * sandbox's first branch has started from its disks.
 */
export function continueBranch(connection: Connection, branch: string): Promise<void> {
  return connection.evaluate(async ({ raft }, wanted) => {
    const find = () => raft.debug.state().branches.find(({ id }) => id === wanted)
    if (find() === undefined) await raft.backToOwn()
    const { own, live, branches } = raft.debug.state()
    const { id = own, length = 0 } = find() ?? branches[0] ?? {}
    if (id === own) return raft.backToOwn()
    if (id === live) return raft.backToPresent()
    await raft.goTo(length, id)
    await raft.fork()
  }, branch)
}
