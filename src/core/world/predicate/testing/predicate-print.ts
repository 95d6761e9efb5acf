import { unreachable } from '../../../lib/assert'
import { defaultVariable, type Predicate, type Reference } from '../predicate'

/**
 * Prints a predicate with as few brackets as possible. Parsing the text gives the same predicate
 * again.
 */
export function printPredicate(predicate: Predicate): string {
  switch (predicate.type) {
    case 'number':
    case 'boolean':
    case 'progress':
      return String(predicate.value)
    case 'null':
      return 'null'
    case 'role':
      return predicate.role
    case 'server':
      return named(predicate.server)
    case 'global':
      return predicate.name
    case 'violated':
      return `violated(${predicate.property})`
    case 'text':
      return `"${predicate.value}"`
    case 'field': {
      const { of, field, argument } = predicate
      if (argument === undefined) return `${named(of)}.${field}`
      return `${named(of)}.${field}.${typeof argument === 'string' ? `"${argument}"` : named(argument)}`
    }
    case 'negative':
      return `-${inside(predicate.of, 4)}`
    case 'sum': {
      const rest = predicate.rest.map(({ sign, of }) => ` ${sign} ${inside(of, 4)}`)
      return `${inside(predicate.first, 4)}${rest.join('')}`
    }
    case 'compare': {
      const { operator, left, right } = predicate
      return `${inside(left, 3)} ${operator} ${inside(right, 3)}`
    }
    case 'not':
      return `not ${inside(predicate.of, 2)}`
    case 'and':
      return predicate.of.map((of) => inside(of, 2)).join(' and ')
    case 'or':
      return predicate.of.map((of) => inside(of, 1)).join(' or ')
    case 'quantifier': {
      const { how, variable, of } = predicate
      return `${how}(${variable === defaultVariable ? '' : `${variable}: `}${printPredicate(of)})`
    }
    default:
      return unreachable(predicate)
  }
}

/** Adds brackets if the predicate binds less tightly than its position requires. */
function inside(predicate: Predicate, atLeast: number): string {
  const printed = printPredicate(predicate)
  return strength(predicate) < atLeast ? `(${printed})` : printed
}

function strength({ type }: Predicate): number {
  switch (type) {
    case 'or':
      return 0
    case 'and':
      return 1
    case 'not':
    case 'compare':
      return 2
    case 'sum':
      return 3
    default:
      return 4
  }
}

function named(reference: Reference): string {
  return reference.type === 'one' ? reference.server : reference.name
}
