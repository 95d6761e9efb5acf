/** A name without letter case and separators: `Pre-vote`, `pre_vote` and `preVote` are the same. */
function foldName(name: string): string {
  return name.toLowerCase().replaceAll(/(?<=[a-z])[-‐‑–_, ]+(?=[a-z])/g, '')
}

/** The name that the text spells, in any letter case and with any separators. */
export function findName<T extends string>(text: string, names: readonly T[]): T | undefined {
  const exact = names.find((name) => name === text)
  if (exact !== undefined) return exact
  const folded = foldName(text)
  return names.find((name) => foldName(name) === folded)
}

/**
 * Characters without width that come along when text is copied: soft hyphens, zero-width spaces, direction marks.
 * Joiners between other characters than ASCII are left alone, because emoji and some scripts need them.
 */
export const invisible =
  /[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069]|(?<![^\t -~])(?:\u200c|\u200d)/g
