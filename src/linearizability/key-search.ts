import { createEventList, type EventList } from './event-list'
import { createFailureCache, type FailureCache } from './failure-cache'
import type { HistoryOperation, Observation } from './history'
import {
  createKeyModel,
  firstUnwritten,
  isBlind,
  overwrites,
  type Call,
  type KeyModel,
  type KeyState,
} from './kv-model'
import { groupUnanswered, returnMember, takeMember, type WriteGroup } from './unanswered-writes'

/** A search that can be interrupted. */
export interface KeySearch {
  readonly key: string
  /** Continues for about this many steps. Only wrong choices cost steps. */
  readonly advance: (steps: number) => 'open' | 'linearizable' | 'illegal'
  readonly longest: () => Longest
  /** The legal order, once it is found. */
  readonly order: () => readonly HistoryOperation[]
}

/** The longest part of a history that could be ordered, and the operation that has to come next but can't. */
export interface Longest {
  readonly order: readonly HistoryOperation[]
  readonly stuck: HistoryOperation | null
}

/**
 * Looks for an order of the operations on one key that explains all observed replies (Wing & Gong 1993, with
 * the linked list and the cache of Lowe 2016).
 *
 * The search takes any operation that was invoked before the first response that is left, and goes back if none
 * fits. What remains depends only on the operations taken and on the value, so no such pair is tried twice.
 * Unanswered writes need not have happened: they are tried last, and the search ends without them. A step costs
 * as much as there are overlapping operations, however long the history is.
 */
export function createKeySearch(
  key: string,
  initial: KeyState,
  operations: readonly HistoryOperation[],
  cache: FailureCache = createFailureCache(),
): KeySearch {
  const model = createKeyModel(operations)
  const answered = operations.flatMap((source, id): Answered | [] => {
    if (source.response === null) return []
    const { at: answeredAt, seen } = source.response
    const { operation } = model.callOf(source)
    const { invokedAt } = source
    return { id, source, operation, seen, invokedAt, answeredAt, signature: null, failures: null }
  })
  const search: Search = {
    model,
    cache,
    events: createEventList(answered),
    unanswered: groupUnanswered(operations, model),
    unwritten: firstUnwritten(initial, operations),
    node: newNode(null, null, initial, null),
    farthest: null,
    steps: 0,
  }
  return {
    key,
    advance: (steps) => advance(search, steps),
    longest: () => longestOf(search),
    order: () => orderOf(search.node),
  }
}

interface Answered extends Call {
  readonly id: number
  readonly source: HistoryOperation
  readonly seen: Observation
  readonly invokedAt: number
  readonly answeredAt: number
  /** Equal for interchangeable operations. Computed when it is first needed. */
  signature: string | null
  /** The dead ends at which this operation was due: by value and by `frontierKey`, the unanswered writes used. */
  failures: Map<KeyState, Map<string, (Use | null)[]>> | null
}

/** The unanswered writes of an order, latest first. */
interface Use {
  readonly group: WriteGroup
  readonly member: number
  readonly before: Use | null
  /** Whether it is part of the order that is being tried. */
  isCurrent: boolean
}

interface SearchMove {
  readonly call: Answered | WriteGroup
  readonly after: KeyState
}

/** The end of an order. */
interface Node {
  readonly parent: Node | null
  readonly call: SearchMove['call'] | null
  readonly state: KeyState
  readonly uses: Use | null
  /** What to try when `moves` is used up. */
  stage: 'answered' | 'unanswered' | 'back'
  /** The moves that were not tried yet, the best one last. */
  moves: SearchMove[] | null
  /** How many moves of this stage were put into `moves` so far. */
  listed: number
}

interface Search {
  readonly model: KeyModel
  readonly cache: FailureCache
  readonly events: EventList<Answered>
  readonly unanswered: ReturnType<typeof groupUnanswered>
  /** An operation that no order explains. The search then only looks briefly for an earlier one. */
  readonly unwritten: HistoryOperation | null
  node: Node
  farthest: { readonly node: Node; readonly due: Answered } | null
  /** The steps that are left. */
  steps: number
}

type Frontier = NonNullable<ReturnType<Search['events']['frontier']>>

/** With more overlapping operations than this, right choices cost steps too. */
const maxFreeOverlap = 1024
/** Looking at so many operations counts as one step. */
const callsPerStep = 16
/** A node keeps this many moves at first, and about this many times more whenever it lists them again. */
const movesGrowth = 4

function advance(search: Search, steps: number): ReturnType<KeySearch['advance']> {
  search.steps += steps
  while (search.steps > 0) {
    const { node, farthest } = search
    const move = node.moves?.pop()
    if (move !== undefined) {
      take(search, move)
      continue
    }
    const frontier = search.events.frontier()
    if (frontier === null) return 'linearizable'
    const { due, open } = frontier
    if (farthest === null || isLater(due, farthest.due)) search.farthest = { node, due }
    if (due.source === search.unwritten) return 'illegal'
    if (open.length > maxFreeOverlap) search.steps -= open.length / callsPerStep
    if (node.stage === 'unanswered') listUnanswered(search, frontier)
    else if (node.stage === 'answered' && !isKnownDeadEnd(search, frontier))
      listAnswered(search, frontier)
    else {
      if (node.parent === null) return 'illegal'
      if (node.stage === 'back') recordFailure(search, frontier)
      search.steps -= 1 + open.length / callsPerStep
      undo(search, node.parent)
    }
  }
  if (search.unwritten === null) return 'open'
  // The steps did not suffice to find an earlier wrong answer, so `unwritten` is blamed.
  search.farthest = null
  return 'illegal'
}

/** The cache is asked only at a node's first visit, before any of its moves is listed. */
function isKnownDeadEnd(search: Search, frontier: Frontier): boolean {
  return search.node.listed === 0 && hasFailed(search, frontier)
}

function isLater(a: Answered, b: Answered): boolean {
  return a.answeredAt > b.answeredAt || (a.answeredAt === b.answeredAt && a.id > b.id)
}

function listAnswered({ node, model }: Search, { due, open }: Frontier): void {
  const moves: (SearchMove & { readonly call: Answered })[] = []
  for (const call of open) {
    const after = erasesUnanswered(node, call) ? undefined : model.next(node.state, call)
    if (after === undefined) continue
    if (model.isForced(node.state, call, after)) {
      node.moves = [{ call, after }]
      node.stage = 'back'
      return
    }
    moves.push({ call, after })
  }
  if (moves.length < 2) return keepMoves(node, moves, 'unanswered')
  // Of interchangeable operations, only the one that is answered first is tried.
  const signatures = new Set<string>()
  const distinct = moves
    .sort((a, b) => a.call.answeredAt - b.call.answeredAt)
    .filter(({ call }) => {
      call.signature ??= JSON.stringify([call.operation, call.seen])
      const isFirst = !signatures.has(call.signature)
      signatures.add(call.signature)
      return isFirst
    })
  keepMoves(node, bestFirst(distinct, due, model), 'unanswered')
}

function listUnanswered(search: Search, { due, open }: Frontier): void {
  const { node, model } = search
  const groups = search.unanswered(node.state, due.answeredAt, open)
  search.steps -= groups.length / callsPerStep
  const moves = groups.flatMap((call): SearchMove | [] => {
    const after = erasesUnanswered(node, call) ? undefined : model.next(node.state, call)
    if (after === undefined || isCircle(node, after)) return []
    return model.isUseless(after) || model.isPast(after, due) ? [] : { call, after }
  })
  keepMoves(node, bestFirst(moves, due, model), 'back')
}

/**
 * Every node of the order holds its moves, and most need only the first. So a node keeps few of them, and lists
 * them again if those fail.
 */
function keepMoves(node: Node, all: readonly SearchMove[], nextStage: Node['stage']): void {
  const end = movesGrowth * (node.listed + 1)
  node.moves = all.slice(node.listed, end).reverse()
  node.listed = end < all.length ? end : 0
  if (end >= all.length) node.stage = nextStage
}

/** The best moves let the operation that is due come next. */
function bestFirst(moves: readonly SearchMove[], due: Answered, model: KeyModel): SearchMove[] {
  const best: SearchMove[] = []
  const others: SearchMove[] = []
  for (const move of moves) {
    const helps = move.call === due || model.next(move.after, due) !== undefined
    if (helps) best.push(move)
    else others.push(move)
  }
  return best.concat(others)
}

/** An unanswered write that is overwritten before any client looks need not have happened. */
function erasesUnanswered(node: Node, { operation, seen }: Call): boolean {
  return node.call?.seen === null && overwrites(operation) && isBlind(seen)
}

/** Whether unanswered writes would only lead back to a value that they started from. */
function isCircle(last: Node, after: KeyState): boolean {
  let node = last
  while (node.state !== after && node.call?.seen === null && node.parent !== null)
    node = node.parent
  return node.state === after
}

function newNode(parent: Node | null, call: Node['call'], state: KeyState, uses: Use | null): Node {
  return { parent, call, state, uses, stage: 'answered', moves: null, listed: 0 }
}

function take(search: Search, { call, after }: SearchMove): void {
  let { uses } = search.node
  if (call.seen !== null) search.events.lift(call)
  else {
    uses = { group: call, member: call.used, before: uses, isCurrent: true }
    takeMember(call)
  }
  search.node = newNode(search.node, call, after, uses)
}

function undo(search: Search, parent: Node): void {
  const { call, uses } = search.node
  if (call !== null && call.seen !== null) search.events.unlift(call)
  else if (uses !== null) {
    uses.isCurrent = false
    returnMember(uses.group)
  }
  search.node = parent
}

/** Together with the operation that is due, this tells which answered operations are ordered. */
function frontierKey({ call }: Node, { due, open }: Frontier): string {
  const distances = open.map(({ id }) => id - due.id)
  return (call?.seen === null ? ['unanswered', ...distances] : distances).join()
}

function recordFailure({ node, cache }: Search, frontier: Frontier): void {
  const failures = (frontier.due.failures ??= new Map())
  const byPlace: Map<string, (Use | null)[]> = failures.get(node.state) ?? new Map()
  const place = frontierKey(node, frontier)
  failures.set(node.state, byPlace.set(place, [node.uses].concat(byPlace.get(place) ?? [])))
  cache.count(failures)
}

/** Whether the search failed from here before, with at least the same unanswered writes left. */
function hasFailed(search: Search, frontier: Frontier): boolean {
  const { node } = search
  const failures = frontier.due.failures?.get(node.state)?.get(frontierKey(node, frontier)) ?? []
  return failures.some((uses) => {
    for (let use = uses; use !== null && !use.isCurrent; use = use.before) {
      search.steps -= 1 / callsPerStep ** 2
      if (use.group.used <= use.member) return false
    }
    return true
  })
}

function longestOf({ farthest, unwritten }: Search): Longest {
  return { order: orderOf(farthest?.node ?? null), stuck: farthest?.due.source ?? unwritten }
}

function orderOf(last: Node | null): readonly HistoryOperation[] {
  const order: HistoryOperation[] = []
  for (let node = last; node?.call != null; node = node.parent) {
    const { call, uses } = node
    const source = call.seen === null ? call.members[uses?.member ?? 0] : call.source
    if (source !== undefined) order.push(source)
  }
  return order.reverse()
}
