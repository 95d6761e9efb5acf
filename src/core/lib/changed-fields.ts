/** The fields of `after` whose values differ from those in `before`. */
export function changedFields<T extends object>(before: T, after: T): Partial<T> {
  const fields = Object.entries(after).filter(
    ([name, value]) => value !== Reflect.get(before, name),
  )
  return Object.fromEntries(fields) as Partial<T>
}
