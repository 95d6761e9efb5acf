/*
 * Mail programs break a long link into lines, and may leave a space there, which a browser then escapes. These
 * functions remove such white space. The file imports no code, because the first script uses it too.
 */

/** White space of any kind, as it is or as an address escapes it. */
const anySpace =
  /[\s\u00ad\u200b]|%(?:0[9AD]|20|C2%A[0D]|E2%80%(?:8[0-9AB]|A[89F])|E3%80%80|EF%BB%BF)/giu

/** In these fields, a space is part of a text for people. */
const textField = /^(?:text|title|note|name|test|bp|sel)$/u

/** A text without any white space. */
export function bare(text: string): string {
  return text.replace(anySpace, '')
}

/** The fragment of a link with packed text, without the white space that is no part of it. */
export function mendFields(fragment: string): string {
  return fragment.replace(/([^&=]*=?)([^&]*)/gu, (_, start: string, value: string) => {
    const name = bare(start).replace(/^.*[?;]|=$/gu, '')
    return bare(start) + (textField.test(name) ? mendText(value, name) : bare(value))
  })
}

/** Only the parser can tell which spaces belong to a scenario, so `readScenarioLink` decides that. */
function mendText(value: string, name: string): string {
  const joined = value.replace(/[\r\n]+[ \t]*/gu, '')
  return name === 'text' ? joined : withWholeEscapes(joined)
}

/** A sentence may end right after a link. */
export function withoutFinalSigns(value: string): string {
  return value.replace(/[.,;:!?)>]{1,9}$/u, '')
}

const gap = String.raw`(?:\s|%20|%09|%C2%A0|%0D%0A)`
const cutByte = new RegExp(String.raw`%${gap}{0,9}([\dA-F])${gap}{0,9}([\dA-F])`, 'gu')
/** In UTF-8, these bytes continue a character. */
const gapInCharacter = new RegExp(String.raw`${gap}{1,9}(?=%[89AB][\dA-F])`, 'gu')

/** The escape of a character has no space inside. A value that this doesn't repair stays as it is. */
export function withWholeEscapes(value: string): string {
  if (isWellEscaped(value)) return value
  const mended = value.replace(cutByte, '%$1$2').replace(gapInCharacter, '')
  return isWellEscaped(mended) ? mended : value
}

/** Whether each `%` in the value of a field is part of the escape of a character. */
function isWellEscaped(value: string): boolean {
  // Not by an error of `decodeURIComponent`, because the bundler drops a call whose result is unused.
  const decoded = new URLSearchParams(`value=${value}`).get('value') ?? ''
  return !/%(?![\dA-F]{2})/iu.test(value) && !decoded.includes('\ufffd')
}
