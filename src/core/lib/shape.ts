import type { List } from './persistent-list'
import type { PersistentMap } from './persistent-map'

/**
 * A type as a schema sees it: without brands and `readonly`, and with optional fields made required, so that a schema
 * which leaves one out does not match.
 */
export type Shape<T> = T extends string | number
  ? Unbranded<T>
  : T extends { readonly root: unknown; readonly digest: unknown }
    ? Items<T>
    : T extends readonly (infer Item)[]
      ? Shape<Item>[]
      : T extends object
        ? {
            -readonly [Name in keyof T as Name extends string ? Unbranded<Name> : Name]-?: Shape<
              T[Name]
            >
          }
        : T

type Unbranded<T> = T extends object ? (T extends string ? string : number) : T

type Items<T> =
  T extends List<infer Item>
    ? Shape<Item>[]
    : T extends PersistentMap<infer Value>
      ? Record<string, Shape<Value>>
      : never

/**
 * `Then`, if every `From` is a `To`; otherwise a compile error that names the field or member. Cast a schema's output
 * through both directions, so that the schema can't fall behind its type.
 */
export type Assignable<From extends To, To, Then = unknown> = From extends To ? Then : never
