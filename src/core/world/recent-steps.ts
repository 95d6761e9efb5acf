import { isHeartbeat } from '../server/links'
import { isRoutine } from '../server/server'
import { recordBytes } from './record-bytes'
import type { RecordedStep } from './recorded-step'
import type { LostMessage, World } from './world'

/** What a page remembers of the way to a world. All lists are bounded, and have the oldest first. */
export interface RecentState {
  /** Null until a cluster has reported its first world. */
  readonly world: World | null
  /** The latest steps that may get a sentence in the feed. Elections, crashes and changes stay longer than the others. */
  readonly recent: readonly RecordedStep[]
  /** No less than the size of their records. */
  readonly recentBytes: number
  /** The very last steps of any kind. */
  readonly lately: readonly RecordedStep[]
  /** The messages that were lost lately, for the stage. */
  readonly lost: readonly LostMessage[]
}

export const nothingRecent: RecentState = {
  world: null,
  recent: [],
  recentBytes: 0,
  lately: [],
  lost: [],
}

/** Adds the steps that have led to `world`. */
export function recentAfter(
  world: World,
  steps: readonly RecordedStep[],
  before: RecentState,
): RecentState {
  const told = steps.filter(isWorthASentence)
  return {
    world,
    ...withoutExcess(keepRecent(before.recent, told), before.recentBytes + bytesOf(told)),
    lately: keepLast(maxLately, before.lately, steps.slice(-maxLately)),
    lost: keepLast(maxLost, before.lost, steps.flatMap(lostIn)),
  }
}

/** The most steps kept for the feed. */
const maxRecent = 2000

/** How many older turning points are kept as well. Each keeps its world in memory. */
const maxTurningPoints = 60

/** The most bytes of their records: large values would otherwise fill the memory. */
const maxRecentBytes = 4 * 1024 * 1024

/** Enough for a change of links, and for nine servers and their clients to apply it. */
const maxLately = 32

const maxLost = 60

function lostIn({ record, applied, event }: RecordedStep): readonly LostMessage[] {
  const reason = record.type === 'discard' ? record.reason : null
  const isCutOff = reason === 'cut'
  const dropped = reason === 'byHand' || isCutOff ? applied.taken : []
  return [...applied.lost, ...dropped.filter(({ message }) => !isHeartbeat(message))].map(
    (flight) => ({ flight, event, isRandom: reason === null, isCutOff }),
  )
}

/**
 * Whether the feed should show a step. Heartbeats and their responses, hashes, completed writes and
 * the passing of time are left out.
 */
export function isWorthASentence(step: RecordedStep): boolean {
  const { record, applied } = step
  if (record.type === 'hash' || record.type === 'clientBoot' || record.type === 'advance')
    return false
  if (record.type === 'step') {
    if (isWithScenarioClient(step)) return true
    // A write that the user completed by hand is worth a sentence.
    const isByHand = applied.world.disk === 'hand'
    return applied.decisions.some(
      (decision) => !isRoutine(decision) || (isByHand && decision.type === 'stored'),
    )
  }
  if (record.type === 'clientStep')
    return applied.settled.length > 0 || record.inputs.some((input) => input.type === 'submit')
  if (record.type === 'discard') {
    return record.reason === 'byHand' || applied.taken.some(({ message }) => !isHeartbeat(message))
  }
  return true
}

/** Whether a server got a request by hand, or answered one. The stage draws these clients from their steps. */
function isWithScenarioClient({ record, applied: { sent, world } }: RecordedStep): boolean {
  return (
    (record.type === 'step' && record.inputs.some(({ type }) => type === 'ask')) ||
    sent.some(({ message, to }) => message.type === 'ClientResponse' && !(to in world.clients))
  )
}

/** Ten commands a second would push an election out of the feed within seconds, so turning points stay longer. */
function keepRecent(
  old: readonly RecordedStep[],
  added: readonly RecordedStep[],
): readonly RecordedStep[] {
  if (added.length === 0) return old
  const all = [...old, ...added]
  const excess = all.length - maxRecent
  if (excess <= 0) return all
  return [
    ...all.slice(0, excess).filter(isTurningPoint).slice(-maxTurningPoints),
    ...all.slice(excess),
  ]
}

/** Whether a server changed its role, or something was done to the cluster. */
function isTurningPoint({ record, applied }: RecordedStep): boolean {
  if (record.type === 'step') return applied.decisions.some(({ type }) => type.startsWith('became'))
  return record.type !== 'clientStep' && record.type !== 'discard'
}

export function keepLast<T>(most: number, old: readonly T[], added: readonly T[]): readonly T[] {
  return added.length === 0 ? old : [...old, ...added].slice(-most)
}

/**
 * Drops the oldest steps until the records of the others fit into `maxRecentBytes`. The newest one always stays.
 * `bytes` may count steps that are gone, so the others are only measured when it exceeds the limit.
 */
function withoutExcess(
  steps: readonly RecordedStep[],
  bytes: number,
): Pick<RecentState, 'recent' | 'recentBytes'> {
  if (bytes <= maxRecentBytes) return { recent: steps, recentBytes: bytes }
  let kept = 0
  const last = steps.findLastIndex(({ record }) => (kept += recordBytes(record)) > maxRecentBytes)
  const recent = last < 0 ? steps : steps.slice(Math.min(last + 1, steps.length - 1))
  return { recent, recentBytes: bytesOf(recent) }
}

function bytesOf(steps: readonly RecordedStep[]): number {
  return steps.reduce((sum, { record }) => sum + recordBytes(record), 0)
}
