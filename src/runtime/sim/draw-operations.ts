import type { Operation, OperationType } from '../../core/kv/operation'
import { unreachable } from '../../core/lib/assert'
import { createDice, type Dice } from '../../core/lib/dice'
import type { ClientId } from '../../core/server/messages'
import type { Plan, TimedAction } from './plan'

/**
 * Draws the operations of the clients, each at its own pace, with a burst now and then. Every client appends
 * its own words to its own key, so that missing and duplicate words can be found at the end.
 */
export function drawOperations(plan: Omit<Plan, 'actions'>): readonly TimedAction[] {
  const dice = createDice(plan.seed, 'keys')
  const keys = allKeys.slice(0, dice.integer(1, allKeys.length))
  return plan.clients.flatMap((client) => ofClient(plan, client, keys))
}

/** What the keys and values are called. Names have no effect on what a seed draws. */
export interface Names {
  /** The value of a client's command with this number. No two are the same. */
  value(client: ClientId, count: number): string
  /** A value as it is appended. No word is part of another. */
  word(value: string): string
  /** The key to which a client appends its words. */
  keyOfWords(client: ClientId): string
  readonly keyOfNumber: string
}

const fuzzersNames: Names = {
  value: (client, count) => `<${client}:${count}>`,
  word: (value) => value,
  keyOfWords: (client) => `words of ${client}`,
  keyOfNumber: 'number',
}

function ofClient(
  { seed, servers, spares, modes, faultsMs }: Omit<Plan, 'actions'>,
  client: ClientId,
  keys: readonly string[],
): readonly TimedAction[] {
  const dice = createDice(seed, client)
  const thinkMs = dice.pick([50, 150, 400])
  const timed: TimedAction[] = []
  let count = 0
  let atMs = 0
  while ((atMs += dice.integer(1, thinkMs)) < faultsMs) {
    const burst = dice.chance(2) ? 20 : 1
    for (let i = 0; i < burst; i++) {
      count++
      const operation = drawOperation(dice, client, count, keys)
      const server = dice.chance(8) ? (dice.oneOf([...servers, ...spares]) ?? null) : null
      const mode = operation.type === 'get' ? (dice.oneOf(modes) ?? null) : null
      timed.push({ atMs, action: { type: 'submit', client, operation, server, mode } })
    }
  }
  return timed
}

const allKeys = ['a', 'b', 'c']

/** How often each operation is drawn. The order decides what a seed draws. */
const weights: Readonly<Record<OperationType, number>> = {
  put: 2,
  get: 6,
  append: 4,
  cas: 2,
  increment: 2,
  delete: 1,
  exists: 1,
}
const types = Object.entries(weights).flatMap(([type, weight]) =>
  Array.from({ length: weight }, () => type as OperationType),
)

export function drawOperation(
  dice: Dice,
  client: ClientId,
  count: number,
  keys: readonly string[],
  names: Names = fuzzersNames,
): Operation {
  const key = dice.oneOf(keys) ?? 'a'
  const value = names.value(client, count)
  const type = dice.oneOf(types) ?? 'get'
  switch (type) {
    case 'put':
      return { type: 'put', key, value }
    case 'get':
    case 'delete':
    case 'exists':
      return { type, key }
    case 'append':
      return { type: 'append', key: names.keyOfWords(client), value: names.word(value) }
    case 'cas': {
      const expected = dice.chance(50) ? null : names.value(client, count - 1)
      return { type: 'cas', key, expected, value }
    }
    case 'increment':
      return { type: 'increment', key: names.keyOfNumber, by: dice.integer(-2, 5) }
    default:
      return unreachable(type)
  }
}
