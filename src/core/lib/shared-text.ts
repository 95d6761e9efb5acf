/**
 * Returns an equal string that was read recently, so that a thread stores a large value only once. Otherwise,
 * a thread that folds a run would keep a copy for each client, server and snapshot. Small texts are returned
 * unchanged, since the search would cost more than it saves.
 */
export function sharedText(text: string): string {
  if (text.length < large) return text
  const known = recentTexts.find((each) => each === text)
  if (known !== undefined) return known
  recentTexts[next] = text
  next = (next + 1) % maxRecentTexts
  return text
}

/** In UTF-16 units. */
const large = 1024
const maxRecentTexts = 32
const recentTexts: string[] = []
let next = 0
