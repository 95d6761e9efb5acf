/** The lines of a text that comes in pieces. Unlike `readline`, this doesn't end a line at U+2028, which JSON allows in a string. */
export async function* linesOf(pieces: AsyncIterable<string>): AsyncGenerator<string> {
  let unfinished = ''
  for await (const piece of pieces) {
    const [first, ...others] = piece.split('\n')
    unfinished += first
    for (const line of others) {
      yield unfinished
      unfinished = line
    }
  }
  if (unfinished !== '') yield unfinished
}
