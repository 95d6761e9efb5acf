/** A member of an interface or an object, as its source has it. */
export interface Member {
  readonly name: string
  /** Null for a property. The name of an optional one ends in a question mark. */
  readonly parameters: readonly { readonly name: string; readonly type: string }[] | null
  /** A function's result type, if it is written. */
  readonly result: string
  /** Its doc comment, in one line. */
  readonly words: string
}

/** The members between the first brace after `begin` and the brace that closes it. */
export function membersOf(text: string, begin: string): readonly Member[] {
  if (!text.includes(begin)) throw new Error(`The source has no ${begin}`)
  const start = text.indexOf('{\n', text.indexOf(begin)) + 1
  const body = text.slice(start, text.indexOf('\n}', start))
  const pattern =
    /\n {2}(?:\/\*\*((?:(?!\*\/)[^])*)\*\/\n {2})?(?:async |readonly )?(\w+\??)(?:<\w+>)?(\(|:)/g
  return [...body.matchAll(pattern)].map(
    ({ index, 0: match, 1: comment = '', 2: name = '', 3: sign }) => {
      const words = comment.replaceAll(/\s*\n\s*\*?\s*/g, ' ').trim()
      if (sign !== '(') return { name, words, parameters: null, result: '' }
      return { name, words, ...signatureAfter(body, index + match.length) }
    },
  )
}

/** Reads from after an opening bracket. A matcher's `cluster` is left out. */
function signatureAfter(text: string, from: number): Pick<Member, 'parameters' | 'result'> {
  const found: string[] = []
  let [depth, start, end] = [1, from, from]
  for (; depth > 0; end++) {
    const sign = text[end] ?? ')'
    const isEnd = depth === 1 && (sign === ',' || sign === ')')
    if (isEnd) found.push(text.slice(start, end).trim())
    if (isEnd) start = end + 1
    if ('([{<'.includes(sign)) depth++
    if (')]}'.includes(sign) || (sign === '>' && text[end - 1] !== '=')) depth--
  }
  const parameters = found
    .filter((each) => each !== '' && !each.startsWith('cluster: '))
    .map((each) => {
      const [declared = '', fallback] = each.replaceAll(/\s+/g, ' ').split(' = ')
      const [, name = '', type = ''] = /^([^:]*):? ?(.*)/.exec(declared) ?? []
      return { name: fallback === undefined ? name : `${name}?`, type }
    })
  return { parameters, result: /^: (.*)/.exec(text.slice(end))?.[1] ?? '' }
}
