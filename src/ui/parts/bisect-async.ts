/** Like `bisect` in `core/lib`, for a test that has to wait. */
export async function bisectAsync(
  first: number,
  end: number,
  test: (index: number) => Promise<boolean>,
): Promise<number> {
  let [low, high] = [first - 1, end]
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (await test(middle)) high = middle
    else low = middle
  }
  return high
}
