/**
 * HTML as a table in which equal parts stand once, because the steps of a lesson share most of theirs. Unlike a text,
 * it becomes elements under any security policy.
 */
export type Markup = readonly Part[]

/** A text, or an element. Its children are places in the table. */
type Part = string | [tag: string, attributes: Record<string, string>, children: number[]]

/** Collects HTML as React writes it. `add` takes one element, and returns its place in `markup`. */
export function createMarkup(): {
  readonly markup: Markup
  readonly add: (html: string) => number
} {
  const markup: Part[] = []
  const places = new Map<string, number>()
  function add(html: string): number {
    const open: { readonly tag: string; readonly children: number[] }[] = []
    let place = -1
    function close(key: string, partOf: () => Part): void {
      place = places.get(key) ?? markup.push(partOf()) - 1
      places.set(key, place)
      open.at(-1)?.children.push(place)
    }
    for (const token of html.match(/<[^>]*>|[^<]+/gu) ?? []) {
      if (!token.startsWith('<')) close(token, () => unescaped(token))
      if (/^<\w/u.test(token)) open.push({ tag: token, children: [] })
      const ended = token.startsWith('</') || token.endsWith('/>') ? open.pop() : undefined
      if (ended === undefined) continue
      const { tag, children } = ended
      close(tag + children.join(), () => [
        /[\w-]+/u.exec(tag)?.[0] ?? '',
        attributesIn(tag),
        children,
      ])
    }
    return place
  }
  return { markup, add }
}

/** Ids would be there twice once the app draws, and nothing in a still can be reached or pointed at. */
const omitted = new Set(['id', 'data-testid', 'aria-label', 'title', 'tabindex', 'popoverTarget'])

/** More digits move nothing, and don't compress. */
const longFraction = /(\.\d{3})\d+/gu

function attributesIn(tag: string): Record<string, string> {
  const attributes: Record<string, string> = {}
  for (const [, name = '', value = ''] of tag.matchAll(/ ([\w:-]+)="([^"]*)"/gu))
    if (!omitted.has(name)) attributes[name] = unescaped(value).replaceAll(longFraction, '$1')
  return attributes
}

const entities: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#x27;': "'",
}

function unescaped(text: string): string {
  return text.replaceAll(/&[^;]+;/gu, (entity) => entities[entity] ?? entity)
}

/** Makes the part at this place, with all that is in it. */
export function nodeAt(markup: Markup, place: number, isInSvg = false): Node {
  const part = markup[place] ?? ''
  if (typeof part === 'string') return document.createTextNode(part)
  const [tag, { style, ...attributes }, children] = part
  const isSvg = isInSvg || tag === 'svg'
  const element = isSvg
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag)
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value)
  // The page's policy allows styles only from files and scripts.
  if (style !== undefined) element.style.cssText = style
  element.append(...children.map((child) => nodeAt(markup, child, isSvg)))
  return element
}
