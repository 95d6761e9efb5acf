import { expect, it, onTestFinished, vi } from 'vitest'

import { replaceGlobal } from '../../app/testing/browser-outputs'
import { svgOf } from './svg-of'

/** What a browser computes for an element without styles. */
const initial = {
  display: 'block',
  visibility: 'visible',
  opacity: '1',
  clipPath: 'none',
  overflowX: 'visible',
  zIndex: 'auto',
  backgroundColor: 'rgba(0, 0, 0, 0)',
  backgroundImage: 'none',
  borderTopLeftRadius: '0px',
  borderTopWidth: '0px',
  borderLeftWidth: '0px',
  borderBottomWidth: '0px',
  borderBottomColor: 'rgb(0, 0, 0)',
  outlineStyle: 'none',
  borderTopStyle: 'none',
  borderTopColor: 'rgb(0, 0, 0)',
  color: 'rgb(0, 0, 0)',
  fontSize: '20px',
  fontFamily: 'system-ui',
  fontWeight: '400',
  textDecorationLine: 'none',
  content: 'none',
}

interface Box {
  readonly at?: readonly [x: number, y: number, width: number, height: number]
  readonly style?: Partial<typeof initial>
  readonly after?: object
  readonly text?: string
}

/** The shapes that are drawn for these boxes inside one of 200 by 100. The test supplies the layout. */
function shapesOf(...boxes: readonly Box[]): readonly string[] {
  const layout = new Map<Element, Box>()
  function elementOf(box: Box): Element {
    const element = document.createElement('div')
    element.textContent = box.text ?? ''
    element.getBoundingClientRect = () => new DOMRect(...(box.at ?? [10, 20, 40, 30]))
    layout.set(element, box)
    return element
  }
  replaceGlobal('getComputedStyle', (element: Element, pseudo?: string) => ({
    ...initial,
    ...layout.get(element)?.[pseudo === undefined ? 'style' : 'after'],
  }))
  const textBox = vi
    .spyOn(Range.prototype, 'getBoundingClientRect')
    .mockReturnValue(new DOMRect(10, 20, 40, 30))
  onTestFinished(() => textBox.mockRestore())
  const root = elementOf({ at: [0, 0, 200, 100] })
  root.append(...boxes.map(elementOf))
  const svg = svgOf(root)
  expect(svg).toContain('viewBox="0 0 200 100" width="200" height="100"')
  const [background, ...shapes] = Array.from(
    svg.matchAll(/<((?:rect|path|text|g opacity)[^>]*?)\/?>([^<]*)/gu),
    ([, tag, text]) => `${tag} ${text}`.replaceAll('"', '').trim(),
  )
  expect(background).toBe('rect x=0 y=0 width=200 height=100 fill=#ffffff')
  return shapes
}

const red = { backgroundColor: 'rgb(255, 0, 10)' }
const border = { borderTopWidth: '2px', borderTopColor: 'color(srgb 0 0.2 1 / 0.5)' }
const box = 'rect x=10 y=20 width=40 height=30'
const edge = 'fill=none stroke=#0033ff stroke-opacity=0.5 stroke-width=2'

it.each<[string, readonly Box[], readonly string[]]>([
  [
    'a round background',
    [{ style: { ...red, borderTopLeftRadius: '99px' } }],
    [`${box} rx=15 fill=#ff000a`],
  ],
  [
    'a pattern in its first colour',
    [{ style: { ...red, backgroundImage: 'linear-gradient(rgb(1, 2, 3), red)' } }],
    [`${box} rx=0 fill=#010203`],
  ],
  [
    'a dashed border inside its box',
    [{ style: { ...border, borderLeftWidth: '2px', borderTopStyle: 'dashed' } }],
    [`rect x=11 y=21 width=38 height=28 rx=0 ${edge} stroke-dasharray=4 3`],
  ],
  [
    'a border without sides as the lines that it has',
    [
      { style: border },
      { style: { borderBottomWidth: '2px', borderBottomColor: border.borderTopColor } },
    ],
    [`path d=M10 21H50 ${edge}`, `path d=M10 49H50 ${edge}`],
  ],
  [
    'a faint box',
    [{ style: { ...red, opacity: '0.4' } }],
    ['g opacity=0.4', `${box} rx=0 fill=#ff000a`],
  ],
  [
    'a text around its middle',
    [{ text: 'x=1', style: { fontFamily: 'monospace', textDecorationLine: 'line-through' } }],
    [
      'text x=30 y=42 text-anchor=middle textLength=40 lengthAdjust=spacingAndGlyphs fill=#000000 font-family=Menlo, Consolas, monospace font-weight=400 font-size=20 text-decoration=line-through x=1',
    ],
  ],
  [
    'the bar after an element',
    [
      {
        after: {
          ...red,
          content: '""',
          position: 'absolute',
          left: '1px',
          top: '27px',
          width: '38px',
          height: '3px',
        },
      },
    ],
    ['rect x=11 y=47 width=38 height=3 rx=0 fill=#ff000a'],
  ],
  [
    'the higher layer last',
    [{ style: { ...red, zIndex: '1' } }, { style: { backgroundColor: 'rgb(0, 0, 0)' } }],
    [`${box} rx=0 fill=#000000`, `${box} rx=0 fill=#ff000a`],
  ],
  [
    'nothing that is hidden or beside the picture',
    [
      { style: { ...red, display: 'none' } },
      { style: { ...red, visibility: 'hidden' }, text: 'a' },
      { style: { ...red, clipPath: 'inset(50%)' } },
      { style: red, at: [200, 0, 9, 9] },
      { style: red, at: [-9, 0, 9, 9] },
      { style: red, at: [0, 100, 9, 9] },
    ],
    [],
  ],
])('draws %s', (_, boxes, shapes) => {
  expect(shapesOf(...boxes)).toEqual(shapes)
})
