import { unreachable } from '../../lib/assert'
import { serverId, type ServerId } from '../../raft/index'
import type { World } from '../world'
import { predicateLimits, type Operator, type Predicate, type Reference } from './predicate'
import {
  clusterFields,
  numberIn,
  orderings,
  serverFields,
  whyMissing,
  type FieldValue as Value,
} from './state-fields'

interface Verdict {
  readonly holds: boolean
  /**
   * Why the result is unknown, such as `S4 has crashed and has no “commit”`. The predicate then counts
   * as false.
   */
  readonly unknown: string | null
}

/**
 * Evaluates a predicate in a world. It always returns a result: if the whole is unknown, it counts
 * as false. `and` and `or` are known if one side decides the result. `any`, `all` and `count` treat
 * a server with an unknown result as one for which the condition is false, unless the reason
 * is a server that does not exist. `violated` names the properties that the run has violated on its way to this world.
 */
export function evaluatePredicate(
  predicate: Predicate,
  world: World,
  violated: readonly string[] = [],
): Verdict {
  const judging: Evaluation = {
    world,
    violated,
    places: {},
    steps: 0,
    unknown: null,
    missingServers: 0,
  }
  const value = evaluate(judging, predicate)
  const isLate = judging.steps > predicateLimits.steps
  if (value === undefined || isLate) {
    const late = `it takes more than ${predicateLimits.steps} steps to say`
    return { holds: false, unknown: isLate ? late : (judging.unknown ?? 'a value is not a number') }
  }
  return { holds: value === true, unknown: null }
}

interface Evaluation {
  readonly world: World
  readonly violated: readonly string[]
  /** The servers that the variables stand for. */
  readonly places: Record<string, ServerId>
  steps: number
  /** The first unknown value, as a sentence. */
  unknown: string | null
  /** How often a server was named that does not exist. */
  missingServers: number
}

function evaluate(judging: Evaluation, predicate: Predicate): Value {
  judging.steps++
  if (judging.steps > predicateLimits.steps) return undefined
  switch (predicate.type) {
    case 'number':
    case 'boolean':
    case 'text':
    case 'progress':
      return predicate.value
    case 'role':
      return predicate.role
    case 'null':
      return null
    case 'server':
      return nameOf(judging, predicate.server)
    case 'global':
      return clusterFields[predicate.name].read(judging.world)
    case 'violated':
      return judging.violated.includes(predicate.property)
    case 'field':
      return readField(judging, predicate)
    case 'negative': {
      const value = numberIn(evaluate(judging, predicate.of))
      return typeof value === 'number' ? -value : undefined
    }
    case 'sum': {
      let total = numberIn(evaluate(judging, predicate.first))
      for (const { sign, of } of predicate.rest) {
        const value = numberIn(evaluate(judging, of))
        if (typeof total !== 'number' || typeof value !== 'number') return undefined
        total += sign === '+' ? value : -value
      }
      return total
    }
    case 'compare': {
      const left = evaluate(judging, predicate.left)
      const right = evaluate(judging, predicate.right)
      return compare(predicate.operator, left, right)
    }
    case 'not': {
      const value = evaluate(judging, predicate.of)
      return typeof value === 'boolean' ? !value : undefined
    }
    case 'and':
      return join(judging, predicate.of, false)
    case 'or':
      return join(judging, predicate.of, true)
    case 'quantifier':
      return quantify(judging, predicate)
    default:
      return unreachable(predicate)
  }
}

function compare(operator: Operator, left: Value, right: Value): boolean | undefined {
  if (left === undefined || right === undefined) return undefined
  const [a, b] = [numberIn(left), numberIn(right)]
  if (operator !== '==' && operator !== '!=')
    return a === undefined || b === undefined ? undefined : orderings[operator](a, b)
  // A value of the store is a text, which may spell the number that it is compared with.
  const isEqual = typeof left === 'number' || typeof right === 'number' ? a === b : left === right
  return isEqual === (operator === '==')
}

/** Joins conditions of which a single one can decide the result, even if others are unknown. */
function join(judging: Evaluation, all: readonly Predicate[], decides: boolean): Value {
  let isKnown = true
  for (const each of all) {
    const value = evaluate(judging, each)
    if (value === decides) return decides
    if (value === undefined) isKnown = false
  }
  return isKnown ? !decides : undefined
}

type Quantified = Extract<Predicate, { readonly type: 'quantifier' }>

function quantify(judging: Evaluation, { how, variable, of }: Quantified): Value {
  const { unknown } = judging
  let holding = 0
  for (const id in judging.world.servers) {
    judging.places[variable] = serverId(id)
    const { missingServers } = judging
    const value = evaluate(judging, of)
    if (value === undefined && judging.missingServers > missingServers) return undefined
    const isHeld = value === true
    judging.unknown = unknown
    if (isHeld) holding++
    if (how === 'any' && isHeld) return true
    if (how === 'all' && !isHeld) return false
  }
  return how === 'count' ? holding : how === 'all'
}

function nameOf(judging: Evaluation, reference: Reference): ServerId | undefined {
  if (reference.type === 'variable') return judging.places[reference.name]
  if (reference.server in judging.world.servers) return reference.server
  judging.unknown = `there is no ${reference.server}`
  judging.missingServers++
  return undefined
}

function readField(
  judging: Evaluation,
  { of, field, argument = '' }: Extract<Predicate, { readonly type: 'field' }>,
): Value {
  const id = nameOf(judging, of)
  const slot = id === undefined ? undefined : judging.world.servers[id]
  const name = typeof argument === 'string' ? argument : nameOf(judging, argument)
  if (slot === undefined || name === undefined) return undefined
  const value = serverFields[field].read(slot, name, judging.world)
  if (value === undefined) judging.unknown ??= whyMissing(slot, field, name)
  return value
}
