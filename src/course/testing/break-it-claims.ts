import { createDice } from '../../core/lib/dice'
import { currentConfiguration, lastIndex, votersOf, type RaftNode } from '../../core/raft/index'
import { diskOf } from '../../core/world/disk-of'
import type { World } from '../../core/world/world'
import { readLesson, type LessonFile } from '../lesson/course'
import type { Lesson } from '../../deck/lesson'
import { boardMessages, boardMoves, numberWrite } from '../lesson/puzzle-moves'
import { startAttempt, type Attempt } from '../lesson/simulated-attempt'

/** What each answer of a *Break it* claims: a fault that `faultsIn` finds, `progress` or `nothing`. */
export const predictions: Readonly<Record<string, string>> = {
  'Two servers can lead the same term': 'Election Safety',
  'Logs can end alike, but differ earlier': 'Log Matching',
  'A committed entry can get lost': 'Leader Completeness',
  'Servers can apply different entries': 'State Machine Safety',
  'One request can take effect twice': 'Exactly Once',
  'A server can vote twice in one term': 'Terms and Votes',
  'A candidate can win without a majority': 'minority wins',
  'A server’s term can go down again': 'term falls',
  'Raft stays safe, but it can get stuck': 'progress',
  'Nothing: Raft is safe and keeps working': 'nothing',
}

/** The sets of rules that the course teaches, as the settings of an `opt` line. */
export const ruleSets = {
  'figure-2': 'noop=false sticky=false prevote=false checkQuorum=false',
  'chapter-7': 'noop=true sticky=true prevote=false checkQuorum=false',
  production: 'noop=true sticky=true prevote=true checkQuorum=true',
}

/** A puzzle in the simulator that also takes lines which its file doesn't have. */
export interface Trial extends Attempt {
  readonly lesson: Lesson
  /** A line that finds no message does nothing, because other rules send other messages. */
  play(...lines: readonly string[]): Promise<void>
}

export async function startTrial({ name, text }: LessonFile): Promise<Trial> {
  const lesson = readLesson({ name, text })
  if (lesson.goal === null) throw new Error(`${name} has no goal`)
  const attempt = await startAttempt(lesson, lesson.goal)
  const head = text.match(/^(cluster|spare|seed) .*$/gmu) ?? []
  async function play(...lines: readonly string[]): Promise<void> {
    const { steps } = readLesson({ name, text: [...head, 'say "Go."', ...lines].join('\n') })
    for (const line of steps.flatMap((step) => step.lines)) await attempt.run.take(line)
  }
  return { ...attempt, lesson, play }
}

/** Plays lines that were written for Figure 2. Time passes before a timeout, and its pre-votes arrive at once. */
export function playAdapted({ play }: Trial, lines: readonly string[]): Promise<void> {
  const adapt = (line: string) =>
    line.startsWith('timeout ') ? ['wait 150', line, 'deliver PV', 'deliver PVR'] : line
  return play(...lines.flatMap(adapt))
}

/** The first letters of the moves' codes, as often as each is to be drawn. */
const letters = 'dddddddddddddddddxxtthpparrrcf'.split('')

/** Makes random moves of the board. With `isWild`, messages are also copied, time passes, and leaders check their quorum. */
export async function playRandomly(
  { world, make, lesson, start, steps }: Trial,
  {
    seed,
    draws,
    isWild,
  }: { readonly seed: number; readonly draws: number; readonly isWild: boolean },
): Promise<void> {
  const dice = createDice(seed, lesson.title)
  for (let drawn = 0; drawn < draws; drawn++) {
    const letter = dice.oneOf(letters) ?? ''
    const moves = boardMoves(world(), lesson).filter(({ code }) => code.startsWith(letter))
    const { request = null } = dice.oneOf(moves) ?? {}
    if (request === null) continue
    if (isWild && request.type === 'deliver' && dice.chance(10))
      await make({ type: 'duplicate', message: request.message })
    if (isWild && request.type === 'timeout' && dice.chance(70)) {
      await make({ type: 'advance', ms: 150 })
      if (world().options.checkQuorum) await make({ ...request, timer: 'quorumCheck' })
    }
    await make(numberWrite(request, lesson, { start, steps }))
  }
}

/** The invariants that the run has broken, and the other faults that an answer can name. */
export function faultsIn({ run, start, steps }: Attempt): readonly string[] {
  const faults = new Set<string>(run.observer()?.observed().broken)
  let before = start
  for (const {
    applied: { world, decisions },
  } of steps) {
    if (decisions.some((each) => each.type === 'becameLeader' && each.votes <= each.voters / 2))
      faults.add('minority wins')
    for (const { id, currentTerm } of runningIn(world)) {
      const slot = before.servers[id]
      if (slot !== undefined && currentTerm < diskOf(slot).currentTerm) faults.add('term falls')
    }
    before = world
  }
  return [...faults]
}

export async function restartAll({ world, make }: Attempt): Promise<void> {
  for (const { id, server } of Object.values(world().servers))
    if (server === null) await make({ type: 'restart', server: id })
}

/**
 * Whether all running members commit a new write within five seconds, by their own timers and with no message lost.
 * With `promisesNoop`, they must first commit the leader's log without the help of that write.
 */
export async function recovers(
  { world, make, play }: Trial,
  promisesNoop: boolean,
): Promise<boolean> {
  if (boardMessages(world()).length > 0) await play('settle')
  let writtenIn: number | null = null
  for (let ms = 0; ms < 5000; ms += 100) {
    await play('run 100ms')
    const running = runningIn(world())
    const leader = running.find(({ role }) => role.type === 'leader')
    if (leader === undefined) continue
    const members = running.filter(({ id }) => votersOf(currentConfiguration(leader)).includes(id))
    const isCommitted = members.every(({ commitIndex }) => commitIndex === lastIndex(leader.log))
    if (writtenIn === leader.currentTerm) {
      if (isCommitted) return true
    } else if (isCommitted || !promisesNoop) {
      const as = { client: 'you', serial: world().count }
      await make({ type: 'put', key: 'x', value: 'last', server: leader.id, mode: null, as })
      writtenIn = leader.currentTerm
    }
  }
  return false
}

function runningIn({ servers }: World): readonly RaftNode[] {
  return Object.values(servers).flatMap(({ server }) => server?.raft ?? [])
}
