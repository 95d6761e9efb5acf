import type { ServerId } from '../../raft/index'
import type { ClusterFieldName, FieldKind, ServerFieldName } from './state-fields'

/**
 * A condition over the state of a cluster, as a syntax tree. `parsePredicate` creates it and checks
 * its types, and `evaluatePredicate` evaluates it. It is never run as code.
 */
export type Predicate =
  | Condition
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'role'; readonly role: RoleWord }
  | { readonly type: 'null' }
  | { readonly type: 'server'; readonly server: Reference }
  | { readonly type: 'text' | 'progress'; readonly value: string }
  | { readonly type: 'global'; readonly name: ClusterFieldName }
  | {
      readonly type: 'field'
      readonly of: Reference
      readonly field: ServerFieldName
      /** The peer, the key or the index, for a field that takes one. */
      readonly argument?: Reference | string
    }
  | { readonly type: 'negative'; readonly of: Predicate }
  | { readonly type: 'sum'; readonly first: Predicate; readonly rest: readonly Addend[] }

/** A predicate that is always true or false, and never a number. */
type Condition =
  | { readonly type: 'boolean'; readonly value: boolean }
  /** The run has violated this property, now or earlier. */
  | { readonly type: 'violated'; readonly property: string }
  | { readonly type: 'not'; readonly of: Predicate }
  | { readonly type: 'and' | 'or'; readonly of: readonly Predicate[] }
  | {
      readonly type: 'compare'
      readonly operator: Operator
      readonly left: Predicate
      readonly right: Predicate
    }
  | {
      readonly type: 'quantifier'
      readonly how: Quantifier
      readonly variable: string
      readonly of: Predicate
    }

export interface Addend {
  readonly sign: '+' | '-'
  readonly of: Predicate
}

/** A server by its name, or by the variable of a quantifier. */
export type Reference =
  | { readonly type: 'one'; readonly server: ServerId }
  | { readonly type: 'variable'; readonly name: string }

export type Operator = (typeof operators)[number]
export type Quantifier = (typeof quantifiers)[number]
type RoleWord = (typeof roleWords)[number]

/** The type of an expression. */
export type Kind = Exclude<FieldKind, 'millis' | 'terms' | 'servers'> | 'null'

export const operators = ['==', '!=', '<=', '>=', '<', '>'] as const
export const quantifiers = ['any', 'all', 'count'] as const
export const roleWords = ['follower', 'preCandidate', 'candidate', 'leader', 'down'] as const

/**
 * The most UTF-16 units in the text; the deepest nesting of brackets, `not` and minus signs; and
 * the most expressions evaluated.
 */
export const predicateLimits = { length: 500, depth: 32, steps: 10_000 }

/** The variable of a quantifier that names none. */
export const defaultVariable = 'S'
