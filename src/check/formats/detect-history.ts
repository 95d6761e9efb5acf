/** How much of a file's beginning tells whether it is a history. */
export const sniffLength = 65_536

/** Whether a text is meant as a history rather than as a run, link or picture. It may still be malformed. */
export function looksLikeHistory(text: string): boolean {
  const head = text.slice(0, sniffLength)
  if (/^\s*(#\/|<)|"kind"\s*:\s*"raft-playground-run"/.test(head)) return false
  return /"(process|invokedAt)"\s*:|:(process|invoke|ok|nemesis)\s|^\s*\[\s*\]\s*$/.test(head)
}
