/**
 * A name or value from a user's file, for use inside a sentence. It is shortened, and stays on one line: characters
 * that a terminal would obey become JSON's escapes.
 */
export function printable(text: string, maxLength = 500): string {
  return escapeControls(ellipsize(text, maxLength), '')
}

/** Escapes control characters, except those in `kept`. The escapes are JSON's, so JSON keeps its meaning. */
export function escapeControls(text: string, kept: string): string {
  return text.replaceAll(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, (character) =>
    kept.includes(character)
      ? character
      : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** A text that is longer than `maxLength` is cut to `keptLength`, and ends with an ellipsis. */
export function ellipsize(text: string, maxLength: number, keptLength = maxLength): string {
  return text.length > maxLength ? `${text.slice(0, keptLength)}…` : text
}
