import { fileURLToPath } from 'node:url'
import { inspect } from 'node:util'

import type { BrowserContext, Location, Page, TestInfoError } from '@playwright/test'

import { printable } from '../../src/core/lib/printable'
import type { Point } from '../../src/playground/debug/debugger'
import type { Connection } from './connection'
import { isServerState } from './servers'

interface Moment extends Point {
  /** The run that the branch began with, which its forks share. */
  readonly run: string
}

/** Something that a test did to a cluster. Its moments are null while no page ran the cluster. */
export interface TestStep {
  /** A disposal is the end of an `await using` block. A request comes from a routed page. */
  readonly type: 'call' | 'disposal' | 'request'
  readonly title: string
  readonly isMatcher?: boolean
  /** Who sent a request: `page 1, request 3`. */
  readonly source?: string
  /** The test's stack, innermost first. */
  readonly callers: readonly Location[]
  readonly before: Moment | null
  after: Moment | null
  isPending: boolean
}

/** Adds a step to the list and carries it out. An error gets the step's callers as its stack. */
export async function takeStep<Answer>(
  { connection, steps }: { readonly connection: Connection; readonly steps: TestStep[] },
  named: Pick<TestStep, 'type' | 'title' | 'callers' | 'isMatcher'>,
  act: () => Answer | Promise<Answer>,
): Promise<Answer> {
  const step: TestStep = {
    ...named,
    before: await presentIn(connection),
    after: null,
    isPending: true,
  }
  steps.push(step)
  try {
    return await act()
  } catch (error) {
    throw error instanceof Error ? withCallers(error, step.callers) : error
  } finally {
    step.isPending = false
    step.after = await presentIn(connection)
  }
}

/** The end of the live branch; null if the page runs no cluster. */
export function presentIn(connection: Connection): Promise<Moment | null> {
  return connection
    .evaluate(({ raft }) => {
      const { live, branches } = raft.debug.state()
      const found = branches.find(({ id }) => id === live)
      return found ? { run: found.header.run, branch: live, event: found.length } : null
    }, null)
    .catch(() => null)
}

/** The moment at which the test failed with this error; null if the test has done nothing to the cluster since. */
export function momentOfError(
  steps: readonly TestStep[],
  { stack = '' }: TestInfoError,
): Moment | null {
  const own = steps.filter(({ type }) => type !== 'request')
  const failed = own.findLast(
    ({ type, callers: [at] }) => type === 'call' && at && stack.includes(`${at.file}:${at.line}:`),
  )
  if (failed !== undefined) return failed.after
  // The kit doesn't see other assertions. After their error, only the disposals run.
  return own[own.findLastIndex(({ type }) => type === 'call') + 1]?.before ?? null
}

/** The last call that began before an event, or else the one that opened its branch. */
export function stepBefore(
  steps: readonly TestStep[],
  { branch, event }: Point,
): TestStep | undefined {
  const own = steps.filter(({ type }) => type !== 'request')
  return (
    own.findLast(({ before }) => before?.branch === branch && before.event < event) ??
    own.find(({ after }) => after?.branch === branch)
  )
}

/** The stack outside a running function, without the frames of packages. An `await` before this call would lose it. */
export function callersOf(running: (...values: never[]) => unknown): readonly Location[] {
  const holder = { stack: '' }
  Error.captureStackTrace(holder, running)
  const frames = holder.stack.matchAll(/^ +at (?:.*? \((?=.*\)$)|async )?(.+):(\d+):(\d+)\)?$/gm)
  return [...frames]
    .map(([, file = '', line, column]) => ({
      file: file.startsWith('file:') ? fileURLToPath(file) : file,
      line: Number(line),
      column: Number(column),
    }))
    .filter(({ file }) => !/^node:|[/\\]node_modules[/\\]/.test(file))
}

/** Replaces an error's stack. Playwright shows the source of the first frame. */
export function withCallers(error: Error, callers: readonly Location[]): Error {
  const frames = callers.map(({ file, line, column }) => `    at ${file}:${line}:${column}`)
  return Object.assign(error, { stack: [String(error), ...frames].join('\n') })
}

/** A call as the title of a step: `put x 1`. */
export function titleOf(name: string, values: readonly unknown[]): string {
  const words = values.map(withNames).map((value) => {
    if (typeof value === 'string') return value
    if (typeof value === 'function') return 'function'
    if (isContext(value)) return 'context'
    return isPage(value) ? 'page' : inspect(value, { breakLength: Infinity })
  })
  return [name, ...words.map((word) => printable(word.replaceAll(/\s+/g, ' '), 40))].join(' ')
}

function withNames(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withNames)
  return isServerState(value) ? value.id : value
}

export function isContext(value: unknown): value is BrowserContext {
  return typeof (value as Partial<BrowserContext> | null)?.addCookies === 'function'
}

export function isPage(value: unknown): value is Page {
  return typeof (value as Partial<Page> | null)?.goto === 'function'
}
