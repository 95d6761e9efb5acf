import { withoutIllegalXml } from '../../../core/lib/xml-text'

/** An SVG element as data, for the page and for files. It is no JSX, which Playwright would compile its own way. */
export interface Shape {
  readonly tag: string
  readonly attributes: Readonly<Record<string, string | number>>
  readonly children: readonly (Shape | string)[]
}

export function shape(
  tag: string,
  attributes: Shape['attributes'],
  ...children: Shape['children']
): Shape {
  return { tag, attributes, children }
}

/** The text of an SVG file that needs no styles or fonts: tokens get their values in the light theme. */
export function xmlOf(node: Shape | string): string {
  if (typeof node === 'string') return escaped(node)
  const attributes = Object.entries(node.attributes).map(([key, value]) => {
    const name = key === 'viewBox' ? key : key.replaceAll(/[A-Z]/g, '-$&').toLowerCase()
    if (typeof value === 'number') return ` ${name}="${Math.round(value * 10) / 10}"`
    return ` ${name}="${escaped(tokens.get(value) ?? value)}"`
  })
  return `<${node.tag}${attributes.join('')}>${node.children.map(xmlOf).join('')}</${node.tag}>\n`
}

function escaped(text: string): string {
  return withoutIllegalXml(text).replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)
}

/** The light theme. The kit can't import the style sheet, so a test keeps the two equal. Not every program reads an alpha channel. */
export const fileColours: Readonly<Record<string, string>> = {
  surface: '#ffffff',
  text: '#171a21',
  muted: '#565f6d',
  border: '#7d8793',
  hairline: '#dfe2e8',
  link: '#c9ced7',
  ok: '#12743a',
  warn: '#8a5a00',
  bad: '#c01d3f',
  'on-strong': '#ffffff',
  focus: '#0b57d0',
  inset: '#eef0f3',
  select: '#e9ebf0',
  t1: '#1c42ad',
  t2: '#00785f',
  t3: '#712087',
  t4: '#313f00',
  t5: '#004e71',
  t6: '#6c6837',
  t7: '#512eaf',
  t8: '#00757a',
}

const tokens = new Map(
  Object.entries({ ...fileColours, sans: 'system-ui, sans-serif', mono: 'monospace' }).map(
    ([name, value]) => [`var(--${name})`, value],
  ),
)
