import { type Link, relink, unlink } from './event-list'
import type { HistoryOperation } from './history'
import { type Call, isBlind, type KeyModel, type KeyState } from './kv-model'

/** Unanswered writes with the same effect. They are interchangeable, so the earliest is used first. */
export interface WriteGroup extends Call {
  readonly seen: null
  /** By invocation. */
  readonly members: HistoryOperation[]
  /** How many of them are ordered. */
  used: number
  /** Its neighbours among the groups that have members left. */
  before: Link<WriteGroup>
  after: WriteGroup | null
}

/**
 * Groups the unanswered writes of one key, without those that can't explain any answer. Returns a function
 * that lists the groups with an unused member that was invoked by a position, may change this state, and
 * may be of use to one of the calls that can come next.
 */
export function groupUnanswered(
  operations: readonly HistoryOperation[],
  model: KeyModel,
): (state: KeyState, at: number, next: readonly Call[]) => readonly WriteGroup[] {
  const groups = new Map<string, WriteGroup>()
  /** A list for each value that a compare-and-set expects, and one (undefined) for all other writes. */
  const lists = new Map<
    KeyState | undefined,
    { readonly head: Link<WriteGroup>; last: Link<WriteGroup> }
  >()
  const unanswered = operations.filter(({ response }) => response === null)
  if (unanswered.length === 0) return () => []
  /** Puts that can only be of use to an answer that needs their value. They are in no list. */
  const byValue = new Map<KeyState | undefined, WriteGroup>()
  const isRegister = operations.every(needsOneValue)
  const expectedBySwaps = new Set(
    unanswered.flatMap(({ operation }) => (operation.type === 'cas' ? [operation.expected] : [])),
  )
  for (const each of unanswered.sort((a, b) => a.invokedAt - b.invokedAt)) {
    const { operation } = model.callOf(each)
    if (operation.type === 'put' && model.isUseless(operation.value)) continue
    const name = JSON.stringify(operation)
    const known = groups.get(name)
    if (known !== undefined) {
      known.members.push(each)
      continue
    }
    const expected = operation.type === 'cas' ? operation.expected : undefined
    const head: Link<WriteGroup> = { after: null }
    const isByValue =
      isRegister && operation.type === 'put' && !expectedBySwaps.has(operation.value)
    const sharedList = isByValue ? undefined : lists.get(expected)
    const list = sharedList ?? { head, last: head }
    const group = {
      operation,
      seen: null,
      members: [each],
      used: 0,
      before: list.last,
      after: null,
    }
    list.last.after = group
    list.last = group
    if (isByValue) byValue.set(operation.value, group)
    else lists.set(expected, list)
    groups.set(name, group)
  }
  return (state, at, next) => {
    const found: WriteGroup[] = []
    for (const value of byValue.size === 0 ? [] : new Set(next.map(valueNeededBy))) {
      const group = byValue.get(value)
      if (group !== undefined && isInvoked(group.members[group.used], at)) found.push(group)
    }
    for (const list of [lists.get(state), lists.get(undefined)]) {
      let group = list?.head.after ?? null
      for (; group !== null && isInvoked(group.members[0], at); group = group.after)
        if (isInvoked(group.members[group.used], at)) found.push(group)
    }
    return found
  }
}

/** Whether an operation fits either any value of the key or only `valueNeededBy` it. */
function needsOneValue({ operation, response }: HistoryOperation): boolean {
  if (!['get', 'put', 'delete', 'cas'].includes(operation.type)) return false
  return response === null || isBlind(response.seen) || response.seen.type === 'outcome'
}

function valueNeededBy({ operation, seen }: Call): KeyState | undefined {
  const outcome = seen?.type === 'outcome' ? seen.outcome : null
  if (outcome?.type === 'mismatch') return outcome.actual
  if (operation.type === 'cas') return operation.expected
  return outcome?.type === 'ok' ? outcome.value : undefined
}

function isInvoked(operation: HistoryOperation | undefined, at: number): boolean {
  return operation !== undefined && operation.invokedAt <= at
}

/** Uses the group's next member. A group without members left is taken out of its list. */
export function takeMember(group: WriteGroup): void {
  group.used++
  if (group.used >= group.members.length) unlink(group)
}

/** Undoes the last `takeMember`. */
export function returnMember(group: WriteGroup): void {
  if (group.used === group.members.length) relink(group)
  group.used--
}
