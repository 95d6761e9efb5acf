import { childrenOf, originalText } from './originals'

/** The names and commands that can be told from words by their form. */
const forms = [
  // “append red to colour”
  '“(?:append|ask whether|delete|get|increment|set) [^“”]*”',
  // get colour returns red. No English sentence begins in lower case.
  String.raw`^(?:get|delete) (?:“[^“”]*”|[^\s,]+)|(?<=^get \S+ returns )(?:“[^“”]*”|[^\s,]+)`,
  // get colour (local)
  String.raw`\bget \S+ \(\w+\)`,
  // put colour=red, colour=“dark red”, n+=1
  String.raw`(?<![^\s(“])(?:put )?(?:“[^“”]*”|[^\s(“”=]+)=(?:“[^“”]*”|[^\s”]*[^\s”.,:;?!)])`,
  // nextIndex, AppendEntries, S1.commitIndex, leader_commit
  String.raw`\b(?:S\d\.)?[A-Za-z]*(?:[a-z][A-Z]|_)\w*`,
  // S1, C2
  String.raw`\b[SC]\d+\b`,
]

/**
 * Splits a text of the element, so that every second part is a name. Names of other forms are listed around the
 * element, as a JSON array in `data-untranslated`.
 */
function splitAtNames(text: string, element: Element): readonly string[] {
  const list = element.closest('[data-untranslated]')?.getAttribute('data-untranslated') ?? '[]'
  const listed = (JSON.parse(list) as string[])
    .filter((name) => name !== '')
    .toSorted((a, b) => b.length - a.length)
    .map((name) => name.replaceAll(/[$()*+.?[\\\]^{|}]/gu, String.raw`\$&`))
    .map((name) => String.raw`(?<![\p{L}\d])${name}(?![\p{L}\d])`)
  return text.split(new RegExp(`(${[...listed, ...forms].join('|')})`, 'u'))
}

/** These show their text without its markup. */
const plainText = 'option, textarea, style'

/**
 * Whether the element's own text has a name that must be kept from the translator. A name without a word, such as S1
 * or x=1, counts only if the translation has lost it, because a sentence is translated best in one piece.
 */
export function hasNameAtRisk(element: Element): boolean {
  if (!(element instanceof HTMLElement) || !element.translate || element.matches(plainText))
    return false
  const text = childrenOf(element).map((child) =>
    child instanceof Text ? originalText(child) : ' ',
  )
  const isAtRisk = (name: string) => /\p{L}{2}/u.test(name) || !element.textContent.includes(name)
  return splitAtNames(text.join(''), element).some((part, i) => i % 2 === 1 && isAtRisk(part))
}

/** Replaces the element's own texts by copies in which the names have `translate="no"`. */
export function markNames(element: Element): void {
  let run: Text[] = []
  for (const child of [...element.childNodes, null]) {
    if (child instanceof Text) run.push(child)
    else {
      markRun(run, element)
      run = []
    }
  }
}

/** Neighbouring texts become one element, so that they stay one item of a flex box or a grid. */
function markRun(run: readonly Text[], element: Element): void {
  const parts = splitAtNames(run.map(({ data }) => data).join(''), element)
  if (parts.length === 1) return
  const copy = plainSpan()
  for (const [i, part] of parts.entries()) {
    if (i % 2 === 1)
      copy.append(Object.assign(plainSpan(), { translate: false, textContent: part }))
    else if (part !== '') copy.append(part)
  }
  run[0]?.before(copy)
  for (const text of run) text.remove()
}

/** A span that no style sheet changes. */
function plainSpan(): HTMLElement {
  const span = document.createElement('span')
  span.style.all = 'unset'
  return span
}
