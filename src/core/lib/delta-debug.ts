/**
 * One round of delta debugging (Zeller 2002): offers the items without ever smaller parts, from the end. `accept`
 * keeps a shorter list if it still fails, and `current` returns the list that was last kept.
 */
export function dropParts<T>(
  current: () => readonly T[],
  accept: (fewer: readonly T[]) => unknown,
): void {
  for (let size = current().length >> 1 || 1; size >= 1; size = size > 4 ? size >> 1 : size - 1)
    for (let end = current().length; end >= size; end -= size > 4 ? size : 1)
      if (end <= current().length) accept(current().toSpliced(end - size, size))
}
