/**
 * Computes a value once for each object, and keeps it as long as the object lives.
 *
 * @__NO_SIDE_EFFECTS__
 */
export function weakMemoize<Key extends object, Value extends NonNullable<unknown> | null>(
  compute: (key: Key) => Value,
): (key: Key) => Value {
  const cache = new WeakMap<Key, Value>()
  return (key) => {
    const cached = cache.get(key)
    if (cached !== undefined) return cached
    const value = compute(key)
    cache.set(key, value)
    return value
  }
}
