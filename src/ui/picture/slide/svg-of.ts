import { withoutIllegalXml } from '../../../core/lib/xml-text'

/**
 * Draws a part of the page as an SVG file, just as it is laid out now. The file has shapes and text only, without
 * styles, so that it looks the same in every program.
 */
export function svgOf(root: Element): string {
  const frame = root.getBoundingClientRect()
  const { x, y, width, height } = frame
  const svg = shape('svg', { viewBox: `${x} ${y} ${width} ${height}`, width, height })
  svg.append(shape('rect', { x, y, width, height, fill: '#ffffff' }))
  draw(root, svg, frame)
  return withoutIllegalXml(new XMLSerializer().serializeToString(svg))
}

type Attributes = Readonly<Record<string, string | number>>

function shape(name: string, attributes: Attributes): SVGElement {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name)
  for (const [key, value] of Object.entries(attributes))
    made.setAttribute(
      key,
      typeof value === 'number' ? String(Math.round(value * 100) / 100) : value,
    )
  return made
}

/** Draws an element and everything in it. What lies beside `clip` is left out, such as columns of a scrolled table. */
function draw(element: Element, parent: SVGElement, clip: DOMRect): void {
  const style = getComputedStyle(element)
  const rect = element.getBoundingClientRect()
  const isBeside = rect.width > 0 && (rect.right <= clip.left || rect.left >= clip.right)
  if (style.display === 'none' || style.clipPath !== 'none' || isBeside) return
  const into = parent.appendChild(
    shape('g', style.opacity === '1' ? {} : { opacity: style.opacity }),
  )
  if (element instanceof SVGSVGElement) drawSvg(element, rect, into)
  else {
    const isSeen = style.visibility === 'visible'
    if (isSeen) drawBox(rect, style, zoomOf(element), into)
    const inside = style.overflowX === 'visible' ? clip : rect
    for (const child of [...element.childNodes].toSorted((a, b) => layerOf(a) - layerOf(b))) {
      if (child instanceof Element) draw(child, into, inside)
      else if (child instanceof Text && isSeen) drawText(child, element, into, inside)
    }
    if (isSeen) drawAfter(element, rect, into)
  }
  if (into.childNodes.length === 0) into.remove()
}

function layerOf(node: Node): number {
  return node instanceof Element ? Number(getComputedStyle(node).zIndex) || 0 : 0
}

/** How much larger than its styles say an element is, because of `zoom`. Not every browser tells. */
function zoomOf(element: Partial<Pick<Element, 'currentCSSZoom'>>): number {
  return element.currentCSSZoom ?? 1
}

/** The background and the border of a box. */
function drawBox(rect: DOMRect, style: CSSStyleDeclaration, zoom: number, into: SVGElement): void {
  const { x, y, width, height } = rect
  const pattern = /rgba?\([^)]+\)/.exec(style.backgroundImage)?.[0]
  const fill = paint('fill', pattern ?? style.backgroundColor)
  const rx = Math.min(parseFloat(style.borderTopLeftRadius) * zoom, width / 2, height / 2)
  if (fill['fill'] !== 'none') into.append(shape('rect', { x, y, width, height, rx, ...fill }))
  const line = parseFloat(style.borderTopWidth) * zoom
  const stroke = paint('stroke', style.borderTopColor)
  if (line === 0 || stroke['stroke'] === 'none') return
  const edge = { fill: 'none', ...stroke, 'stroke-width': line, ...dashes(style, line) }
  const [left, top, right, bottom] = [x, y + line / 2, x + width, y + height - line / 2]
  into.append(
    parseFloat(style.borderLeftWidth) === 0
      ? shape('path', { d: `M${left} ${top}H${right}M${left} ${bottom}H${right}`, ...edge })
      : shape('rect', {
          x: x + line / 2,
          y: top,
          width: width - line,
          height: height - line,
          rx,
          ...edge,
        }),
  )
}

function dashes({ borderTopStyle }: CSSStyleDeclaration, line: number): Attributes {
  if (borderTopStyle === 'dotted') return { 'stroke-dasharray': `${line} ${line}` }
  return borderTopStyle === 'dashed' ? { 'stroke-dasharray': `${2 * line} ${1.5 * line}` } : {}
}

/** The box that a style sheet adds to the end of an element: the outline of a new snapshot. */
function drawAfter(element: Element, { x, y }: DOMRect, into: SVGElement): void {
  const style = getComputedStyle(element, '::after')
  if (style.content === 'none' || style.position !== 'absolute') return
  const zoom = zoomOf(element)
  const [left = 0, top = 0, width = 0, height = 0] = [
    style.left,
    style.top,
    style.width,
    style.height,
  ].map((length) => parseFloat(length) * zoom)
  drawBox(new DOMRect(x + left, y + top, width, height), style, zoom, into)
}

/**
 * Another program may have another font, so each line has its length. Not all programs read that, so it is also centred
 * where it is. Only the sentence is aligned to the left.
 */
function drawText(text: Text, element: Element, into: SVGElement, clip: DOMRect): void {
  const style = getComputedStyle(element)
  const size = parseFloat(style.fontSize) * zoomOf(element)
  if (text.data.trim() === '' || size === 0) return
  const isSentence = element.hasAttribute('data-saved-sentence')
  const anchor = { 'text-anchor': isSentence ? 'start' : 'middle' }
  for (const { words, box } of linesOf(text, clip)) {
    const length = { textLength: box.width, lengthAdjust: 'spacingAndGlyphs' }
    const x = isSentence ? box.x : box.x + box.width / 2
    const at = { x, y: box.y + box.height / 2 + 0.35 * size, ...anchor, ...length }
    const written = shape('text', { ...at, ...paint('fill', style.color), ...fontOf(style, size) })
    if (style.textDecorationLine !== 'none')
      written.setAttribute('text-decoration', style.textDecorationLine)
    written.textContent = words
    into.append(written)
  }
}

interface Line {
  readonly words: string
  readonly box: DOMRect
}

/** A text as the browser has broken it into lines, also within a word. What `clip` cuts off gives way to an ellipsis. */
function linesOf(text: Text, clip: DOMRect): readonly Line[] {
  const range = document.createRange()
  function boxOf(start: number, end: number): DOMRect {
    range.setStart(text, start)
    range.setEnd(text, end)
    return range.getBoundingClientRect()
  }
  const lines: { start: number; end: number; top: number; isCut: boolean }[] = []
  for (const { index: start, 0: letter } of text.data.matchAll(/\S\p{M}*/gu)) {
    const end = start + letter.length
    const { top, height, right } = boxOf(start, end)
    const last = lines.at(-1)
    if (last === undefined || top >= last.top + height / 2)
      lines.push({ start, end, top, isCut: false })
    else if (right > clip.right + 1) last.isCut = true
    else last.end = end
  }
  return lines.map(({ start, end, isCut }) => {
    const words = text.data.slice(start, end)
    return { words: isCut ? words.replace(/.$/u, '…') : words, box: boxOf(start, end) }
  })
}

function fontOf({ fontFamily, fontWeight }: CSSStyleDeclaration, size: number): Attributes {
  const family = fontFamily.includes('mono') ? 'Menlo, Consolas, monospace' : 'Helvetica, Arial'
  return { 'font-family': family, 'font-weight': fontWeight, 'font-size': size }
}

/** The shapes of a drawing, each with the colours and lines that it has from style sheets. */
function drawSvg(svg: SVGSVGElement, rect: DOMRect, into: SVGElement): void {
  const { x, y, width } = svg.viewBox.baseVal
  const scale = width === 0 ? zoomOf(svg) : rect.width / width
  const place = `translate(${rect.x} ${rect.y}) scale(${scale}) translate(${-x} ${-y})`
  into.setAttribute('transform', place)
  const copy = document.importNode(svg, true)
  const copies = copy.querySelectorAll('*')
  svg.querySelectorAll('*').forEach((original, i) => {
    const style = getComputedStyle(original)
    const copied = copies[i]
    if (copied === undefined) return
    for (const name of copied.getAttributeNames())
      if (/^(class|style|pathLength|data-)/.test(name)) copied.removeAttribute(name)
    const ink = inkOf(original, style)
    for (const [name, value] of Object.entries(ink)) copied.setAttribute(name, String(value))
    const isOnlyForClicks = ink['fill'] === 'none' && ink['stroke'] === 'none'
    if (isOnlyForClicks || style.visibility !== 'visible') copied.remove()
  })
  into.append(...copy.childNodes)
}

function inkOf(element: Element, style: CSSStyleDeclaration): Attributes {
  const opacity = style.opacity === '1' ? {} : { opacity: style.opacity }
  if (!(element instanceof SVGGeometryElement || element instanceof SVGTextElement)) return opacity
  const stroke = paint('stroke', style.stroke)
  return {
    ...opacity,
    ...paint('fill', style.fill),
    ...stroke,
    ...(stroke['stroke'] === 'none' ? {} : lineOf(element, style)),
    ...(element instanceof SVGTextElement
      ? { ...fontOf(style, parseFloat(style.fontSize)), 'text-anchor': style.textAnchor }
      : {}),
  }
}

/** Other programs don't know `pathLength`, in which the dashes of a circle are measured. */
function lineOf(element: Element, style: CSSStyleDeclaration): Attributes {
  const length =
    element instanceof SVGGeometryElement && element.hasAttribute('pathLength')
      ? element.getTotalLength() / element.pathLength.baseVal
      : 1
  const dash = style.strokeDasharray
    .split(/[\s,]+/)
    .map((part) => parseFloat(part) * length)
    .join(' ')
  return {
    'stroke-width': parseFloat(style.strokeWidth),
    'stroke-linecap': style.strokeLinecap,
    'stroke-linejoin': style.strokeLinejoin,
    ...(style.strokeDasharray === 'none' ? {} : { 'stroke-dasharray': dash }),
  }
}

/** A colour of a style as every program reads it: `#aabbcc`, and its opacity apart. */
function paint(name: 'fill' | 'stroke', colour: string): Attributes {
  const numbers = (colour.match(/[\d.]+/g) ?? []).map(Number)
  const [red = 0, green = 0, blue = 0, alpha = 1] = numbers
  if (numbers.length < 3 || alpha === 0) return { [name]: 'none' }
  const most = colour.startsWith('color(') ? 1 : 255
  const hex = [red, green, blue]
    .map((part) =>
      Math.round((part / most) * 255)
        .toString(16)
        .padStart(2, '0'),
    )
    .join('')
  return { [name]: `#${hex}`, ...(alpha === 1 ? {} : { [`${name}-opacity`]: alpha }) }
}
