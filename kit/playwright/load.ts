import type { JSHandle, Page } from '@playwright/test'

import type { ServerState } from '../../src/playground/api/snapshot'
import { checkOptions } from './names'

/** A command of the load that was sent. */
interface Asked {
  readonly number: number
  isAcknowledged: boolean
}

export interface LoadOptions {
  /** How many commands are sent; 100 by default. */
  readonly commands?: number
  /** How many wait for an answer at once; 5 by default. */
  readonly inFlight?: number
  /** The beginning of the keys that it uses. */
  readonly prefix?: string
}

interface Running {
  readonly asked: Asked[]
  /** Resolves with the reason if the load was cut short, as by a fork or a breakpoint. */
  readonly finished: Promise<string | null>
  stop: () => void
}

/**
 * Sends many commands whose effects can be checked later. In turn, each puts a key of its own, appends its
 * number to a journal, or increments a counter. Acknowledged commands must have taken effect exactly once, the
 * others at most once.
 */
export class Load {
  private readonly running: JSHandle<Running>
  private readonly prefix: string
  /** The results at the end of the load. A reload of the page would lose them. */
  private ended: readonly Asked[] | null = null

  private constructor(running: JSHandle<Running>, prefix: string) {
    this.running = running
    this.prefix = prefix
  }

  static async start(page: Page, wanted: LoadOptions): Promise<Load> {
    checkOptions(wanted, ['commands', 'inFlight', 'prefix'])
    const { commands = 100, inFlight = 5, prefix = '' } = wanted
    const options = { commands, inFlight, prefix }
    const running = await page.evaluateHandle((given): Running => {
      const { prefix: own } = given
      const asked: Asked[] = []
      let most = given.commands
      let next = 0
      const ask = (number: number) => {
        if (number % 3 === 0) return window.raft.ask.put(`${own}key-${number}`, `value-${number}`)
        if (number % 3 === 1) return window.raft.ask.append(`${own}journal`, `[${number}]`)
        return window.raft.ask.increment(`${own}counter`)
      }
      const client = async () => {
        while (next < most) {
          const command = { number: next++, isAcknowledged: false }
          asked.push(command)
          const outcome = await ask(command.number)
          command.isAcknowledged = outcome.type === 'done' && outcome.reply.type === 'ok'
        }
      }
      const finished = Promise.all(Array.from({ length: given.inFlight }, client)).then(
        () => null,
        (error: Error) => {
          most = 0
          return error.message
        },
      )
      return { asked, finished, stop: () => (most = 0) }
    }, options)
    return new Load(running, prefix)
  }

  /** Waits until this many more commands are acknowledged. */
  async untilAcknowledged(more: number): Promise<void> {
    await this.running.evaluate(async ({ asked }, wanted) => {
      const acknowledged = () => asked.filter(({ isAcknowledged }) => isAcknowledged).length
      const enough = acknowledged() + wanted
      await window.raft.until(() => acknowledged() >= enough, { timeoutMs: 60_000 })
    }, more)
  }

  /** Sends no more commands, and waits for the pending ones. */
  async stop(): Promise<void> {
    this.ended ??= await this.read(async ({ stop, finished, asked }) => {
      stop()
      await finished
      return asked
    })
  }

  /** Waits until all commands are sent, and answered or given up. */
  async finish(): Promise<void> {
    if (this.ended !== null) return
    const problem = await this.read(({ finished }) => finished)
    await this.stop()
    if (problem !== null) throw new Error(problem)
  }

  /** Sends no more commands, and keeps the results so far without waiting. The kit calls it before a reload. */
  async interrupt(): Promise<void> {
    this.ended ??= await this.read(({ stop, asked }) => {
      stop()
      return asked
    })
  }

  /** How many commands were acknowledged so far. */
  async acknowledged(): Promise<number> {
    return (await this.outcomes()).filter(({ isAcknowledged }) => isAcknowledged).length
  }

  /**
   * Checks that a command was acknowledged, and that each of these servers executed every acknowledged command exactly
   * once and no other command twice. The kit calls it at the end of the test.
   */
  async expectExactlyOnce(servers: readonly ServerState[]): Promise<void> {
    const asked = await this.outcomes()
    if (!asked.some(({ isAcknowledged }) => isAcknowledged))
      throw new Error(
        `None of the load’s ${asked.length} commands was acknowledged, so it shows nothing.`,
      )
    if (servers.length === 0) throw new Error('There is no server to check the load on.')
    for (const { id, values } of servers) {
      const problems = problemsOf(asked, (key) => values[this.prefix + key])
      if (problems.length > 0)
        throw new Error(
          `On ${id}, the load did not take effect exactly once. ${problems.join(' ')}`,
        )
    }
  }

  private async outcomes(): Promise<readonly Asked[]> {
    return this.ended ?? this.read(({ asked }) => asked)
  }

  private read<Result>(inPage: (running: Running) => Result | Promise<Result>): Promise<Result> {
    return this.running.evaluate(inPage).catch((cause: unknown) => {
      throw new Error('The results of a load were lost with its page.', { cause })
    })
  }
}

function problemsOf(
  asked: readonly Asked[],
  valueOf: (key: string) => string | undefined,
): readonly string[] {
  const journal = [...(valueOf('journal') ?? '').matchAll(/\[(\d+)\]/g)].map((match) =>
    Number(match[1]),
  )
  const written = new Set(journal)
  const acknowledged = (kind: number) =>
    asked.flatMap(({ number, isAcknowledged }) =>
      isAcknowledged && number % 3 === kind ? [number] : [],
    )
  const lost = [
    ...acknowledged(0).filter((number) => valueOf(`key-${number}`) !== `value-${number}`),
    ...acknowledged(1).filter((number) => !written.has(number)),
  ]
  const twice = journal.filter((number, i) => journal.indexOf(number) !== i)
  const counter = Number(valueOf('counter') ?? 0)
  const [least, most] = [
    acknowledged(2).length,
    asked.filter(({ number }) => number % 3 === 2).length,
  ]
  const list = (numbers: readonly number[]) =>
    `${numbers.slice(0, 20).join(', ')}${numbers.length > 20 ? ' …' : ''}`
  return [
    ...(lost.length > 0 ? [`Lost commands: ${list(lost)}.`] : []),
    ...(twice.length > 0 ? [`Executed twice: ${list(twice)}.`] : []),
    ...(counter >= least && counter <= most
      ? []
      : [`The counter is ${counter} after ${most} increments, ${least} of them acknowledged.`]),
  ]
}
