/** The first index from `first` on that passes a test which all later ones pass too, or else `end`. */
export function bisect(first: number, end: number, test: (index: number) => boolean): number {
  let [low, high] = [first, end]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (test(middle)) high = middle
    else low = middle + 1
  }
  return high
}
