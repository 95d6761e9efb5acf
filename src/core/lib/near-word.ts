import { ellipsize } from './printable'

/**
 * A sentence about an unknown name: it suggests the name that was probably meant, or lists the known ones.
 * `what` is the kind of name: `There is no option heartbeat: did you mean heartbeatInterval?`
 */
export function unknownName(what: string, name: string, known: readonly string[]): string {
  const near = nearWord(name, known) ?? longerWord(name, known)
  const said = `There is no ${what} ${brief(name)}`
  if (near !== null) return `${said}: did you mean ${near}?`
  if (known.length === 0) return `${said}.`
  const all = known.join(', ')
  if (all.length <= maxListLength || known.length <= 3) return `${said}: there are ${all}.`
  return `${said}: there are ${known.slice(0, 3).join(', ')} and ${known.length - 3} more.`
}

/** Enough for nine servers and the roles that stand for them. */
const maxListLength = 60

/** Shortens a text from outside so that it fits into a sentence, on one line. */
export function brief(text: string): string {
  const line = text.slice(0, 41).replaceAll(/\s/g, ' ')
  return ellipsize(line, 40)
}

/** The first word that starts with the text, or else contains it. null for texts of one or two letters. */
function longerWord(text: string, words: readonly string[]): string | null {
  if (text.length < 3) return null
  const placeIn = (word: string) => word.toLowerCase().indexOf(text.toLowerCase())
  return (
    words.find((word) => placeIn(word) === 0) ?? words.find((word) => placeIn(word) > 0) ?? null
  )
}

/** The known word nearest to the text, with at most `maxTypos` typos (1 or 2), or null. */
export function nearWord(text: string, words: readonly string[], maxTypos = 2): string | null {
  let best: string | null = null
  let fewest = Math.min(maxTypos, Math.floor(text.length / 2)) + 1
  for (const word of words) {
    const slips = slipsBetween(text.toLowerCase(), word.toLowerCase())
    if (slips < fewest) [best, fewest] = [word, slips]
  }
  return best
}

/** The number of letters to insert, delete, replace or swap with the next one. */
function slipsBetween(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > 2) return 3
  let row = Array.from({ length: b.length + 1 }, (_, i) => i)
  let previous = row
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const exchanged = (row[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1)
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      const swapped = isSwap ? (previous[j - 2] ?? 0) + 1 : Infinity
      next.push(Math.min(exchanged, swapped, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1))
    }
    previous = row
    row = next
  }
  return row[b.length] ?? 0
}
