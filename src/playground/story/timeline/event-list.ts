import { bisect } from '../../../core/lib/bisect'
import {
  append,
  at,
  emptyList,
  slice,
  truncate,
  type List,
} from '../../../core/lib/persistent-list'

/** An item that belongs to an event. A bare number is the event itself. */
type AtEvent = number | { readonly event: number }

/** The number of items up to an event, in a list sorted by event. */
export function countThrough<T extends AtEvent>(list: List<T>, event: number): number {
  return countWhile(list, (item) => (typeof item === 'number' ? item : item.event) <= event)
}

/** The number of items that pass a test, by binary search. They must all come before those that fail it. */
export function countWhile<T>(list: List<T>, test: (item: T) => boolean): number {
  return bisect(0, list.size, (i) => {
    const item = at(list, i)
    return item === undefined || !test(item)
  })
}

/** The items up to an event. */
export function through<T extends AtEvent>(list: List<T>, event: number): List<T> {
  return truncate(list, countThrough(list, event))
}

/** The items from one event to another, both included. */
export function between<T extends AtEvent>(list: List<T>, from: number, to: number): T[] {
  return slice(list, countThrough(list, from - 1), countThrough(list, to))
}

export function lastOf<T>(list: List<T>): T | undefined {
  return at(list, list.size - 1)
}

/**
 * Appends an item. If the list gets too long, its older half is dropped, or every other item of it.
 */
export function addBounded<T>(
  list: List<T>,
  item: T,
  most: number,
  lose: 'olderHalf' | 'everyOther',
): List<T> {
  const all = append(list, [item])
  if (all.size <= most) return all
  const half = all.size >>> 1
  const older = lose === 'olderHalf' ? [] : slice(all, 0, half).filter((_, i) => i % 2 === 0)
  return append(append(emptyList<T>(), older), slice(all, half, all.size))
}
