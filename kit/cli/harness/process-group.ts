import {
  spawn,
  spawnSync,
  type ChildProcess,
  type ChildProcessWithoutNullStreams,
} from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, statSync } from 'node:fs'

import { reasonOf } from '../../../src/core/lib/reason-of'

/** A program, and all processes that it starts. */
export interface ProcessGroup {
  readonly child: ChildProcessWithoutNullStreams
  /** Does nothing on Windows, which has no such signals. */
  signal(name: 'SIGSTOP' | 'SIGCONT'): void
  /** Kills the whole group, also if it is stopped. Resolves when its last output has been read. */
  kill(): Promise<void>
}

const isWindows = process.platform === 'win32'

/** Starts a program that can't outlive this process. Throws a sentence with the cause if it doesn't start. */
export async function spawnGroup(
  [program = '', ...args]: readonly string[],
  extraEnv: NodeJS.ProcessEnv,
): Promise<ProcessGroup> {
  try {
    const env = { ...process.env, ...extraEnv }
    const child = spawn(program, args, { detached: !isWindows, windowsHide: true, env })
    if (child.pid === undefined) throw (await once(child, 'error'))[0]
    return groupOf(child, child.pid)
  } catch (error) {
    throw new Error(`${program} can't be started. ${explainSpawnError(program, error)}`)
  }
}

function groupOf(child: ChildProcessWithoutNullStreams, pid: number): ProcessGroup {
  const watchdog = isWindows ? null : startWatchdog(pid)
  const closed = new Promise((resolve) => child.once('close', resolve))
  let killed: Promise<void> | null = null

  function signal(name: NodeJS.Signals): void {
    if (!isWindows && killed === null) trySignal(-pid, name)
  }

  async function kill(): Promise<void> {
    if (isWindows && child.exitCode === null)
      spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'])
    if (!isWindows) for (const each of descendantsOf(pid)) trySignal(each, 'SIGKILL')
    signal('SIGKILL')
    child.kill('SIGKILL')
    watchdog?.kill('SIGKILL')
    // A daemon that has left the group may keep the pipes open.
    const timer = setTimeout(
      () => setImmediate(() => child.stdio.forEach((pipe) => pipe?.destroy())),
      2000,
    )
    await closed
    clearTimeout(timer)
  }

  return { child, signal, kill: () => (killed ??= kill()) }
}

function trySignal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch {
    // It has ended already.
  }
}

/** A group's processes and their descendants, since wrappers such as `timeout` leave the group. Empty without `ps`. */
function descendantsOf(group: number): ReadonlySet<number> {
  const { stdout } = spawnSync('ps', ['-A', '-o', 'pid,ppid,pgid'], { encoding: 'utf8' })
  const rows = [...(stdout ?? '').matchAll(/^ *(\d+) +(\d+) +(\d+) *$/gm)].map((match) => ({
    pid: Number(match[1]),
    ppid: Number(match[2]),
    pgid: Number(match[3]),
  }))
  const found = new Set(rows.filter(({ pgid }) => pgid === group).map(({ pid }) => pid))
  for (const parent of found) for (const { pid, ppid } of rows) if (ppid === parent) found.add(pid)
  return found
}

/**
 * A shell that kills the group when its input ends. The system closes that pipe however this process dies, even by
 * SIGKILL. On Windows, Node's job object does the same for direct children.
 */
function startWatchdog(pid: number): ChildProcess {
  return spawn('/bin/sh', ['-c', `read line; kill -s KILL -- -${pid}`], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).on('error', () => {})
}

function explainSpawnError(program: string, error: unknown): string {
  const { code } = error as NodeJS.ErrnoException
  const nameInterpreter = 'Name its interpreter first, as in: test -- python3 node.py'
  if (!existsSync(program)) {
    if (code !== 'ENOENT') return reasonOf(error)
    const hint = /\s/.test(program)
      ? ' Give it and its arguments as separate words, without quotes.'
      : ''
    return `There is no such program.${hint}`
  }
  if (statSync(program).isDirectory()) return 'It is a folder.'
  if (isWindows || code === 'ENOEXEC') return `This system can't run it. ${nameInterpreter}`
  if (!program.includes('/')) return `For the file in this folder, write ./${program}`
  if (code === 'EACCES') return `It is not executable. Run: chmod +x ${program}`
  if (code !== 'ENOENT') return reasonOf(error)
  const interpreter = /^#!\s*(\S+)/.exec(firstLineOf(program))?.[1]
  if (interpreter === undefined) return 'It seems to be built for another system.'
  return explainShebang(program) ?? `Its first line names ${interpreter}, which doesn't exist.`
}

/** What an editor did to a script's first line, if that keeps it from running. */
export function explainShebang(program: string): string | null {
  const line = firstLineOf(program)
  if (line.startsWith('\uFEFF#!')) return 'It begins with a byte order mark. Save it without one.'
  if (line.startsWith('#!') && line.endsWith('\r'))
    return 'Its first line has a Windows line ending (CRLF). Save it with LF.'
  return null
}

function firstLineOf(path: string): string {
  try {
    return readFileSync(path).toString('utf8', 0, 256).split('\n')[0] ?? ''
  } catch {
    return ''
  }
}
