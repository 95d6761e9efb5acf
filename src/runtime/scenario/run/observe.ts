import type { Invariant } from '../../../core/invariants/checker'
import { brokenIn } from '../../../core/invariants/scenario-names'
import type { ServerId } from '../../../core/raft/index'
import {
  clusterFields,
  numberIn,
  orderings,
  serverFields,
  whyMissing,
  type ServerFieldName,
} from '../../../core/world/predicate/state-fields'
import { leadersOf } from '../../../core/world/queries'
import type { InFlight, ServerSlot, World } from '../../../core/world/world'
import type { Expectation, StateKey, ValueKind } from '../language/expectation'
import { mayBeMissing } from '../language/parse-expect'
import { chosenBy } from '../language/pattern'
import { outcomeText, storedText, type ScenarioOperation } from './operations'
import { roleName } from '../../../core/explain/phrase'

/** What expectations are compared with, besides the world. */
export interface Observed {
  readonly world: World
  readonly operations: readonly ScenarioOperation[]
  readonly rejects: Readonly<Record<ServerId, number>>
  readonly conf: string | null
  readonly transfer: string | null
  /** The messages in flight, in their order. */
  readonly queue: readonly InFlight[]
  readonly broken: readonly Invariant[]
  readonly isLinearizable: () => boolean | 'unknown'
}

const operatorWords = {
  '=': '',
  '!=': 'anything but ',
  '<': 'less than ',
  '<=': 'at most ',
  '>': 'more than ',
  '>=': 'at least ',
}

/** One sentence on why an expectation does not hold; null if it holds. */
export function complaintAbout(expectation: Expectation, observed: Observed): string | null {
  const { key, operator, value } = expectation
  const seen = observe(key, observed)
  const wanted = `Expected ${operatorWords[operator]}${visible(value)}`
  if (typeof seen === 'string')
    return holds(expectation, seen) ? null : `${wanted}, saw ${visible(seen)}.`
  return operator === '=' && value === seen.equals ? null : `${wanted}, but ${seen.why}.`
}

/** The value that a `say` line shows for a key. */
export function seenFor(key: StateKey, observed: Observed): string {
  const seen = observe(key, observed)
  if (typeof seen !== 'string') return seen.equals ?? '-'
  return key.type === 'op' && seen.startsWith('ok:') ? 'ok' : seen
}

/** A field of a server as the language writes it; undefined if there is nothing to read. */
export function fieldText(
  world: World,
  slot: ServerSlot,
  field: ServerFieldName,
  argument = '',
): string | undefined {
  const { kind, read } = serverFields[field]
  const value = read(slot, argument, world)
  if (value === undefined) return undefined
  if (kind === 'text') return storedText(value === null ? null : String(value))
  return roleName(String(value ?? '-'))
}

export function leadersText(world: World): string {
  const ids = leadersOf(world).map(({ id }) => id)
  return ids.toSorted().join(',') || 'none'
}

/** There is nothing to look at. Every comparison fails, `!=` too, except for `=` with the word that says so. */
interface Missing {
  readonly why: string
  readonly equals: string | null
}

function observe(key: StateKey, observed: Observed): string | Missing {
  const { world, queue } = observed
  switch (key.type) {
    case 'server':
    case 'rejects': {
      const slot = world.servers[key.server]
      if (slot === undefined) return { why: `there is no ${key.server}`, equals: null }
      if (key.type === 'rejects') return String(observed.rejects[key.server] ?? 0)
      // A crashed server is no candidate, so it has no votes.
      if (key.field === 'votes' && slot.server === null) return '0'
      const text = fieldText(world, slot, key.field, key.argument)
      return (
        text ?? {
          why: whyMissing(slot, key.field, key.argument),
          equals: mayBeMissing(key) ? '-' : null,
        }
      )
    }
    case 'cluster':
      return String(clusterFields[key.field].read(world))
    case 'leader':
      return leadersText(world)
    case 'inflight':
      return String((key.among === null ? queue : chosenBy(key.among, queue)).length)
    case 'conf':
      return observed.conf ?? { why: 'no membership change was answered', equals: 'none' }
    case 'transfer':
      return observed.transfer ?? { why: 'no transfer was answered', equals: 'none' }
    case 'violation':
    case 'broken':
      return brokenIn(key.type, observed.broken)
    case 'lin': {
      const verdict = observed.isLinearizable()
      return verdict === 'unknown'
        ? { why: 'the verdict is unknown', equals: verdict }
        : String(verdict)
    }
    case 'op': {
      const operation = observed.operations.findLast(({ name }) => name === key.name)
      return operation
        ? outcomeText(operation)
        : { why: `there is no request ${key.name}`, equals: 'none' }
    }
  }
}

function holds({ key, operator, value }: Expectation, seen: string): boolean {
  if (operator === '=' || operator === '!=')
    return isEqual(key.kind, value, seen) === (operator === '=')
  const number = numberIn(seen)
  return number !== undefined && orderings[operator](number, Number(value))
}

/** Sets are observed in sorted order, and may be expected in any. `ok` alone accepts any value. */
function isEqual(kind: ValueKind, wanted: string, seen: string): boolean {
  switch (kind) {
    case 'op':
      return wanted === 'ok' ? seen.startsWith('ok:') : wanted === seen
    case 'servers':
      return wanted.replaceAll(/(S\d)+/g, (ids) => ids.split(/(?=S)/).toSorted().join('')) === seen
    case 'leader':
    case 'violation':
    case 'broken':
      return wanted.split(',').toSorted().join(',') === seen
    default:
      return wanted === seen
  }
}

/** Shows invisible characters, or two values that differ could look the same. */
function visible(value: string): string {
  return value.replaceAll(/\p{Cf}/gu, (c) => `\\u{${c.codePointAt(0)?.toString(16)}}`) || 'nothing'
}
