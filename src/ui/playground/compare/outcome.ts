import {
  describeEntry,
  describeOperation,
  describeSettled,
} from '../../../core/explain/operation-words'
import { grouped, peerName } from '../../../core/explain/words'
import { decodeCommand } from '../../../core/kv/command'
import { digest } from '../../../core/lib/digest'
import { entryAt, logIndex, type Entry } from '../../../core/raft/index'
import { committedLog } from '../../../core/world/committed'
import type { RecordedStep } from '../../../core/world/recorded-step'
import type { World } from '../../../core/world/world'
import type { Both } from './differences'

/** What came of a branch since it left another one, as its users would judge it. */
export interface Outcome {
  /** `S1 in term 2`, for each server that leads at the end. */
  readonly leaders: readonly string[]
  /** In the order of the log. A command that is in the log several times counts once. */
  readonly committed: readonly Fact[]
  readonly answers: readonly Fact[]
  readonly isSafe: boolean
}

/** `words` may be shortened, so facts are compared by their `key`. */
interface Fact {
  readonly key: number
  readonly words: string
}

/** The outcome of the events between two worlds. */
export function outcomeOf(
  first: World,
  steps: readonly RecordedStep[],
  last: World,
  isSafe: boolean,
): Outcome {
  const leaders = Object.values(last.servers).flatMap(({ id, server }) =>
    server?.raft.role.type === 'leader' ? [`${id} in term ${server.raft.currentTerm}`] : [],
  )
  const committed = commandsOf(committedIn(first, steps))
  return { leaders, committed, answers: steps.flatMap(answersIn), isSafe }
}

/**
 * One sentence that says whether two outcomes differ, and names the difference that matters most. Both must begin at
 * the same moment and cover the same time.
 */
export function outcomeSentence(a: Outcome, b: Outcome, names: Both<string>): string {
  const difference = differenceOf(a, b, names)
  if (difference !== null) return `Up to there, the outcome differs: ${difference}.`
  const leaders = a.leaders.length === 0 ? 'neither has a leader' : `both are led by ${ledBy(a)}`
  const commands =
    a.committed.length + a.answers.length === 0
      ? 'no command was committed or answered since they parted'
      : 'the same commands were committed and the same answers given'
  const opening = a.isSafe
    ? 'Up to there, the outcome is the same:'
    : 'Both branches break a safety rule. Apart from that,'
  return `${opening} ${leaders}, and ${commands}.`
}

/** Says how each branch ends. It gives no verdict, because their events don't cover the same time. */
export function endsSentence(a: Outcome, b: Outcome, names: Both<string>): string {
  const endIn = (name: string, outcome: Outcome) => {
    const leaders = outcome.leaders.length === 0 ? 'has no leader' : `is led by ${ledBy(outcome)}`
    return `${name} ${leaders}${outcome.isSafe ? '' : ' and has broken a safety rule'}`
  }
  return `There, ${endIn(names.a, a)}, and ${endIn(names.b, b)}.`
}

function differenceOf(a: Outcome, b: Outcome, names: Both<string>): string | null {
  if (a.isSafe !== b.isSafe)
    return `a safety rule is broken only in ${a.isSafe ? names.b : names.a}`
  const committed = onlyInOne(a.committed, b.committed, names)
  if (committed.length > 0) return committed.map(committedText).join(', and ')
  if (a.committed.some(({ key }, i) => key !== b.committed[i]?.key))
    return 'the same commands are committed in another order'
  if (ledBy(a) !== ledBy(b))
    return `${names.a} is led by ${ledBy(a)}, and ${names.b} by ${ledBy(b)}`
  const answers = onlyInOne(a.answers, b.answers, names)
  if (answers.length === 0) return null
  return answers.map(({ name, first }) => `only in ${name}, ${first.words}`).join('; ')
}

function committedText({ name, first, more }: Surplus): string {
  const subject = more === 0 ? `${first.words} is` : `${first.words} and ${grouped(more)} more are`
  return `${subject} committed only in ${name}`
}

function ledBy({ leaders }: Outcome): string {
  return leaders.join(' and ') || 'no server'
}

/** The facts that a branch has more often than the other: the first, and the number of the rest. */
interface Surplus {
  readonly name: string
  readonly first: Fact
  readonly more: number
}

/** The surplus of each branch that has one. */
function onlyInOne(
  a: readonly Fact[],
  b: readonly Fact[],
  names: Both<string>,
): readonly Surplus[] {
  const sides = [
    { name: names.a, facts: surplusOf(a, b) },
    { name: names.b, facts: surplusOf(b, a) },
  ]
  return sides.flatMap(({ name, facts: [first, ...rest] }) =>
    first === undefined ? [] : [{ name, first, more: rest.length }],
  )
}

function surplusOf(mine: readonly Fact[], theirs: readonly Fact[]): readonly Fact[] {
  const left = new Map<number, number>()
  for (const { key } of theirs) left.set(key, (left.get(key) ?? 0) + 1)
  return mine.filter(({ key }) => {
    const times = left.get(key) ?? 0
    left.set(key, times - 1)
    return times <= 0
  })
}

function committedIn(first: World, steps: readonly RecordedStep[]): readonly Entry[] {
  const entries: Entry[] = []
  let before = first
  for (const { applied } of steps) {
    const { world } = applied
    for (let index = before.committed.index + 1; index <= world.committed.index; index++) {
      const entry = entryAt(committedLog(world), logIndex(index))
      if (entry !== undefined) entries.push(entry)
    }
    before = world
  }
  return entries
}

/** Leaves out no-ops and sessions, which only follow from elections and from new clients. */
function commandsOf(entries: readonly Entry[]): readonly Fact[] {
  const seen = new Set<string>()
  return entries.flatMap((entry): readonly Fact[] => {
    const words = describeEntry(entry)
    if (entry.type === 'configuration') return [{ key: digest(entry.configuration), words }]
    const command = entry.type === 'command' ? decodeCommand(entry.command) : null
    if (command?.type !== 'operation') return []
    const request = `${command.client} ${command.serial}`
    if (seen.has(request)) return []
    seen.add(request)
    return [{ key: digest(command.operation), words }]
  })
}

/** The clients of a scenario don't run, so for them the server's message is the answer. */
function answersIn({ applied }: RecordedStep): readonly Fact[] {
  const ofPage = applied.settled.map((each) => ({
    key: digest([each.operation, each.result]),
    words: `${describeOperation(each.operation)} ends with “${describeSettled(each)}”`,
  }))
  const ofScenario = applied.sent.flatMap(({ message }) => {
    if (message.type !== 'ClientResponse' || message.to in applied.world.clients) return []
    const { from, to, serial, outcome } = message
    const words = `${peerName(to)} gets ${from}’s answer to its request ${serial}`
    return [{ key: digest({ to, serial, outcome }), words }]
  })
  return [...ofPage, ...ofScenario]
}
