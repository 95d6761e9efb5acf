import type { Page } from '@playwright/test'

import type { RaftState, ServerState } from '../../src/playground/api/snapshot'
import type { RaftApi } from '../../src/playground/api/window-raft'
import type { ClientResult } from '../../src/core/client/client'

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
  page: Page,
  name: string,
  values: readonly unknown[],
): Promise<Answer> {
  const answer = await page.evaluate(
    async ([path, given]) => {
      const [last = '', first] = path.split('.').toReversed()
      const owner: unknown = first === undefined ? window.raft : Reflect.get(window.raft, first)
      const called = Reflect.get(owner as object, last) as (...all: unknown[]) => unknown
      try {
        return { value: await called(...given) }
      } catch (error) {
        const { name: kind, message } = error as Error
        const { outcome = null, leader = null } = error as Partial<NotCommitted>
        return { kind, message, outcome, leader }
      }
    },
    [name, values] as const,
  )
  if ('value' in answer) return answer.value as Answer
  const { kind, message, outcome, leader } = answer
  throw kind === 'CommandError' ? new NotCommitted(message, outcome, leader) : new Error(message)
}

/**
 * Resolves with the first state for which the predicate is true. The predicate runs in the page, so it can only use
 * its parameters. Rejects with an error that says how the servers are instead; its `cause` is their state.
 */
export async function until<A>(
  page: Page,
  predicate: (state: RaftState, argument: A) => boolean,
  argument: A,
  timeoutMs: number,
): Promise<RaftState> {
  const wanted = await page.evaluateHandle<{
    readonly predicate: (state: RaftState, argument: unknown) => boolean
  }>(`({ predicate: ${predicate.toString()} })`)
  const { state, problem } = await page.evaluate(
    async ({ wanted: { predicate: holds }, argument: given, timeoutMs: limit }) => {
      const { raft } = window
      try {
        const found = await raft.until((now) => holds(now, given), { timeoutMs: limit })
        return { state: found, problem: null }
      } catch (error) {
        return { state: raft.state(), problem: (error as Error).message }
      }
    },
    { wanted, argument: argument as unknown, timeoutMs },
  )
  if (problem === null) return state
  throw new Error([problem, ...state.servers.map(inWords)].join('\n'), { cause: state })
}

function inWords({ id, status, role, term, lastIndex, commitIndex }: ServerState): string {
  if (status !== 'up') return `  ${id}: ${status === 'down' ? 'crashed' : status}`
  return `  ${id}: ${role} in term ${term}, log ends at ${lastIndex}, commit index ${commitIndex}`
}

/** The ids of the branches of the run that is shown, oldest first, and those of the own and the live one. */
export function branchesIn(
  page: Page,
): Promise<{ readonly own: string; readonly live: string; readonly ids: readonly string[] }> {
  return page.evaluate(() => {
    const { own, live, branches } = window.raft.debug.state()
    return { own, live, ids: branches.map(({ id }) => id) }
  })
}

/**
 * Lets the servers go on from the end of a branch. If the page doesn't have it, it is from before a reload, and the
 * sandbox's first branch has started from its disks.
 */
export function continueBranch(page: Page, branch: string): Promise<void> {
  return page.evaluate(async (wanted) => {
    const { raft } = window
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
