import { createCheckedFold } from '../../../core/invariants/checked-fold'
import { digest } from '../../../core/lib/digest'
import type { ServerId } from '../../../core/raft/index'
import { ruleNames, ruleWords, type RuleName } from '../../../core/raft/rule-table'
import { recordedStep, type RecordedStep } from '../../../core/world/recorded-step'
import { replayFrom } from '../../../core/world/replay'
import type { World } from '../../../core/world/world'
import { clientHistoryFrom, foldClients, requestsOf } from '../../../linearizability/client-history'
import { flatHistory } from '../../../linearizability/history'
import { findWrongAnswers } from '../../../linearizability/wrong-answers'
import type { Mistake } from '../debugger'
import { replayWithout } from '../moves/replay-without'

/** What has gone wrong at the last event of a run: a broken invariant, or a wrong answer to a client. */
export type Symptom =
  { readonly invariant: string } | { readonly client: string; readonly serial: number }

/** The events of a run up to a symptom, and the world before the first. */
export interface Evidence {
  readonly first: World
  readonly steps: readonly RecordedStep[]
  readonly symptom: Symptom
}

const safetyRules = ruleNames.filter((rule) => ruleWords[rule].protects !== 'liveness')

/** Yields after this many events, so that the page can draw. */
const slice = 200

/**
 * The mistake that a symptom depends on: a replay that mends it has no such symptom, and mending only the later
 * decisions of its kind is too late. Null if no single rule or disk explains the symptom.
 */
export function* findMistake(evidence: Evidence): Generator<number, Mistake | null> {
  const { first, steps } = evidence
  if (!(yield* hasSymptom(evidence, steps))) return null
  const worlds = [first, ...steps.map(({ applied }) => applied.world)]
  const rulesOff = new Set(worlds.map(({ rules }) => rules))
  for (const rule of safetyRules.filter((each) => [...rulesOff].some((rules) => !rules[each]))) {
    const suspects: Mistake[] = []
    for (const [i, step] of steps.entries()) {
      const from = switchOnAt(steps, i)
      // Some invariants break as soon as a rule is missing, before any server decides otherwise. But if the replay would
      // begin at a decision that the rule changes, that one is the mistake.
      const isLastResort = step === steps.at(-1) && suspects.at(-1)?.event !== from
      if (isLastResort || isPreventedBy(rule, worlds[i] ?? first, step))
        suspects.push({ event: step.event, rule, from })
      if (i % slice === 0) yield 0
    }
    const mistake = yield* latestInTime(evidence, suspects)
    if (mistake !== null) return rule === 'executeOnce' ? atRetry(mistake, steps) : mistake
  }
  for (const { record, event } of steps.toReversed()) {
    if (record.type !== 'crash' || record.fault === null) continue
    const mistake = { event, rule: null, from: event }
    if (yield* isCuredBy(evidence, mistake)) return mistake
  }
  return null
}

/**
 * Without its rule, a server notes no execution in the session, so a replay must begin at the first one. That execution
 * is right, though. The mistake is the second.
 */
function atRetry(mistake: Mistake, steps: readonly RecordedStep[]): Mistake {
  const writesIn = ({ applied }: RecordedStep) =>
    applied.decisions.flatMap((each) =>
      each.type === 'applied' && each.kind === 'write' ? each : [],
    )
  const later = steps.filter(({ event }) => event >= mistake.event)
  const firsts = later.slice(0, 1).flatMap(writesIn)
  for (const step of later) {
    const retry = writesIn(step).find(({ client, serial, index }) =>
      firsts.some(
        (first) => first.client === client && first.serial === serial && first.index < index,
      ),
    )
    if (retry !== undefined) return { ...mistake, event: step.event, retryIndex: retry.index }
  }
  return mistake
}

/** The event in which a server must take over a rule to have it in `steps[place]`. The end of a write comes before all other inputs. */
function switchOnAt(steps: readonly RecordedStep[], place: number): number {
  const { record, event = 0 } = steps[place] ?? {}
  if (record?.type !== 'step' || record.inputs[0]?.type !== 'stored') return event
  for (let i = place - 1; i >= 0; i--) {
    const earlier = steps[i]
    if (earlier?.record.type === 'step' && earlier.record.server === record.server)
      return earlier.event
  }
  return event
}

/** The same event with a rule switched on just before it. Null if the rule is on already. */
export function withRule(
  rule: RuleName,
  before: World,
  { record }: RecordedStep,
): RecordedStep | null {
  if (record.type === 'boot' && !record.rules[rule])
    return recordedStep(before, { ...record, rules: { ...record.rules, [rule]: true } })
  const slot = record.type === 'step' ? before.servers[record.server] : undefined
  if (slot?.server == null || slot.server.raft.rules[rule]) return null
  const { raft } = slot.server
  const server = { ...slot.server, raft: { ...raft, rules: { ...raft.rules, [rule]: true } } }
  const servers = { ...before.servers, [slot.id]: { ...slot, server } }
  return recordedStep({ ...before, servers }, record)
}

function isPreventedBy(rule: RuleName, before: World, step: RecordedStep): boolean {
  const other = withRule(rule, before, step)
  if (other === null || !('server' in step.record)) return false
  return outcomeOf(other, step.record.server) !== outcomeOf(step, step.record.server)
}

/** A digest of what a server has become and has sent in an event, apart from its rules. */
function outcomeOf({ applied }: RecordedStep, id: ServerId): number {
  const { server = null } = applied.world.servers[id] ?? {}
  const messages = [...applied.sent, ...applied.lost].map(({ message }) => message)
  return digest([server && { ...server, raft: { ...server.raft, rules: null } }, messages])
}

/** Searches back from the last suspect in growing leaps, and then by halves, for the latest one that cures the symptom. */
function* latestInTime(
  evidence: Evidence,
  suspects: readonly Mistake[],
): Generator<number, Mistake | null> {
  const cures = function* (place: number) {
    const suspect = suspects[place]
    return suspect !== undefined && (yield* isCuredBy(evidence, suspect))
  }
  let [inTime, tooLate] = [suspects.length - 1, suspects.length]
  for (let leap = 2; !(yield* cures(inTime)); leap *= 2) {
    if (inTime <= 0) return null
    tooLate = inTime
    inTime = Math.max(0, inTime - leap)
  }
  while (tooLate - inTime > 1) {
    const middle = Math.floor((inTime + tooLate) / 2)
    if (yield* cures(middle)) inTime = middle
    else tooLate = middle
  }
  return suspects[inTime] ?? null
}

function* isCuredBy(evidence: Evidence, mistake: Mistake): Generator<number, boolean> {
  const { first, steps } = evidence
  const earlier = steps.filter(({ event }) => event < mistake.from)
  const [left, ...later] = steps.slice(earlier.length)
  if (left === undefined) return false
  const before = earlier.at(-1)?.applied.world ?? first
  const { records } = yield* replayWithout({ left, later, before, mistake, isStopped: () => false })
  const replayed = replayFrom(before, { records, stood: [] })
  return !(yield* hasSymptom(evidence, [...earlier, ...replayed]))
}

function* hasSymptom(
  { first, symptom }: Evidence,
  steps: readonly RecordedStep[],
): Generator<number, boolean> {
  if ('invariant' in symptom) {
    const fold = createCheckedFold(first)
    for (const step of steps) {
      fold.check(step)
      if (step.event % slice === 0) yield 0
    }
    return fold.violations().some(({ invariant }) => invariant === symptom.invariant)
  }
  const { initial, requests } = requestsOf(steps.reduce(foldClients, clientHistoryFrom(first)))
  const { wrong } = findWrongAnswers(flatHistory({ initial, operations: requests }))
  return wrong.some(({ client, serial }) => client === symptom.client && serial === symptom.serial)
}
