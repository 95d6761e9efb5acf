import { appendFileSync, statSync } from 'node:fs'

import { reasonOf } from '../../../src/core/lib/reason-of'
import { explainShebang, spawnGroup, type ProcessGroup } from './process-group'
import { excerpt } from './protocol'

/** The process of one node, with limits on everything that it prints or leaves unread. */
export interface NodeProcess extends Pick<ProcessGroup, 'signal' | 'kill'> {
  write(line: string): void
  /** Its last output, as lines to put under a message about it. */
  lastOutput(): readonly string[]
  /** The latest line of its standard error that looks like an exception or a panic. */
  lastException(): string | undefined
  /** Remarks on the amount of its output, to follow its name. */
  warnings(): readonly string[]
}

interface NodeEvents {
  /** A line of standard output, trimmed. An error that this throws goes to `onFailure`. */
  onLine(line: string): void
  /** `reason` continues a sentence that begins with the node's name. */
  onFailure(reason: string): void
  onExit(reason: string): void
}

const maxLineMegabytes = 4
const maxUnreadMegabytes = 32
const maxLogMegabytes = 50
const maxLinesInWindow = 100_000
const windowSeconds = 10

export async function startNodeProcess(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  logPath: string,
  events: NodeEvents,
): Promise<NodeProcess> {
  const stderr = createLog(logPath)
  const stdout = createLineReader((line) => events.onLine(line))
  const group = await spawnGroup(command, env)
  const { child } = group

  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    try {
      stdout.push(chunk)
    } catch (error) {
      // What follows would only hide the cause.
      child.stdout.removeAllListeners('data')
      events.onFailure(reasonOf(error))
    }
  })
  child.stderr.on('data', (chunk: Buffer) => {
    try {
      stderr.push(chunk)
    } catch (error) {
      events.onFailure(`has a log that can't be saved: ${reasonOf(error)}`)
    }
  })
  // A closed input shows as the node's exit, or as its silence.
  child.stdin.on('error', () => {})
  child.once('exit', () => void group.kill())
  child.once('close', (code, signal) => {
    if (code === null) return events.onExit(`was killed by ${signal}.`)
    events.onExit(
      `exited with code ${code}. ${explainShebang(command[0] ?? '') ?? 'A node must keep running.'}`,
    )
  })

  return {
    ...group,
    write(line) {
      if (child.stdin.writableLength > maxUnreadMegabytes * 1e6)
        events.onFailure(`doesn't read its standard input: ${maxUnreadMegabytes} MB are waiting.`)
      else child.stdin.write(`${line}\n`)
    },
    lastOutput: () => [
      ...quoted('Its standard output ends without a newline:', stdout.rest()),
      ...quoted('Its standard error ends with:', stderr.tail()),
    ],
    lastException: stderr.lastException,
    warnings: () => [
      ...stdout.warnings(),
      ...(stderr.isTruncated()
        ? [`flooded its standard error. Only the first ${maxLogMegabytes} MB are kept.`]
        : []),
    ],
  }
}

function quoted(heading: string, text: string): readonly string[] {
  if (text.trim() === '') return []
  const lines = text.split(/\r?\n/).filter((line) => line.trim() !== '')
  return [heading, ...lines.slice(-15).map((line) => `  | ${excerpt(line)}`)]
}

function createLineReader(onLine: (line: string) => void) {
  const began = performance.now()
  const total = { lines: 0, megabytes: 0 }
  let rest = ''
  let rate = { since: performance.now(), lines: 0 }
  return {
    rest: () => rest,
    /** On a slow machine, a flood is read too slowly to reach the limit. */
    warnings(): readonly string[] {
      const seconds = Math.ceil((performance.now() - began) / 1000)
      if (total.lines < 10_000 + 1000 * seconds && total.megabytes < 30) return []
      const amount = `${total.lines.toLocaleString('en')} lines (${Math.ceil(total.megabytes)} MB)`
      return [
        `printed ${amount} in ${seconds} s. Does it send in a loop, or its whole log each time?`,
      ]
    },
    push(chunk: string): void {
      const lines = chunk.split('\n')
      total.lines += lines.length - 1
      total.megabytes += chunk.length / 1e6
      lines[0] = rest + lines[0]
      rest = ''
      if (lines[0].length > maxLineMegabytes * 1e6)
        throw new Error(
          `printed a line of more than ${maxLineMegabytes} MB. End each message with a newline.`,
        )
      const unfinished = lines.pop() ?? ''
      if (performance.now() - rate.since > windowSeconds * 1000)
        rate = { since: performance.now(), lines: 0 }
      for (const line of lines) {
        if (++rate.lines > maxLinesInWindow)
          throw new Error(
            `floods its standard output: over ${maxLinesInWindow.toLocaleString('en')} lines within ${windowSeconds} s. Does it send in a loop without waiting? The last line: ${excerpt(line)}`,
          )
        onLine(line.trim())
      }
      rest = unfinished
    },
  }
}

/** How the JVM, .NET, Python, JavaScript, Ruby, Go, Rust and C++ name an exception. A logged JSON message is none. */
const exceptionPattern =
  /^[^{]*?(?:\w(?:Error|Exception)(?:: | \[|\)?$)|Exception in thread|panicked at)|^(?:Error|Exception|panic|fatal error)(?:: | \[)|^terminate called/

export function lastExceptionIn(text: string): string | undefined {
  const line = text.split(/\r?\n/).findLast((each) => exceptionPattern.test(each))
  return line && excerpt(line.trim())
}

function createLog(path: string) {
  // A restarted node continues its log.
  appendFileSync(path, '')
  let room = maxLogMegabytes * 1e6 - statSync(path).size
  let tail = Buffer.alloc(0)
  let exception: string | undefined
  return {
    tail: () => tail.toString(),
    lastException: () => exception,
    isTruncated: () => room < 0,
    push(chunk: Buffer): void {
      if (room > 0) appendFileSync(path, chunk.subarray(0, room))
      room -= chunk.length
      const unfinished = tail.subarray(tail.lastIndexOf('\n') + 1)
      exception = lastExceptionIn(Buffer.concat([unfinished, chunk]).toString()) ?? exception
      tail = Buffer.concat([tail, chunk.subarray(-8192)]).subarray(-8192)
    },
  }
}
