import { withoutIllegalXml } from '../../../core/lib/xml-text'
import { pairOf } from '../layout/lane'

/**
 * Draws a part of the page as an SVG file, just as it is laid out now. The file has shapes and text only, without
 * styles, so that it looks the same in every program.
 */
export function svgOf(root: Element): string {
  const bounds = root.getBoundingClientRect()
  const { x, y } = bounds
  const [width, height] = [Math.ceil(bounds.width), Math.ceil(bounds.height)]
  const svg = shape('svg', { viewBox: `0 0 ${width} ${height}`, width, height })
  // Some programs ignore where a `viewBox` begins, so the content is moved instead.
  const content = shape('g', { transform: `translate(${-x} ${-y})` })
  svg.append(shape('rect', { x: 0, y: 0, width, height, fill: '#ffffff' }), content)
  draw(root, content, bounds)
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

/** Draws an element and everything in it. What lies outside `clip` is left out, such as rows of a scrolled table. */
function draw(element: Element, parent: SVGElement, clip: DOMRect): void {
  const style = getComputedStyle(element)
  const rect = element.getBoundingClientRect()
  if (style.display === 'none' || style.clipPath !== 'none' || isOutside(rect, clip)) return
  const into = parent.appendChild(
    shape('g', style.opacity === '1' ? {} : { opacity: style.opacity }),
  )
  if (element instanceof SVGSVGElement) drawSvg(element, rect, into)
  else {
    const isSeen = style.visibility === 'visible'
    if (isSeen) drawBox(rect, style, zoomOf(element), into)
    const clips = style.overflowX !== 'visible'
    const content = clips && overflows(element) ? clippedGroup(rect, into) : into
    const inside = clips ? rect : clip
    for (const child of shownChildren(element).toSorted((a, b) => layerOf(a) - layerOf(b))) {
      if (child instanceof Element) draw(child, content, inside)
      else if (child instanceof Text && isSeen)
        drawText(child, child.parentElement ?? element, content, inside)
    }
    if (isSeen) drawOutline(rect, style, zoomOf(element), into)
    if (isSeen) drawAfter(element, rect, into)
  }
  if (into.childNodes.length === 0) into.remove()
}

/** A box without a width or a height may have children that lie anywhere. */
function isOutside(rect: DOMRect, clip: DOMRect): boolean {
  const isBeside = rect.width > 0 && (rect.right <= clip.left || rect.left >= clip.right)
  return isBeside || (rect.height > 0 && (rect.bottom <= clip.top || rect.top >= clip.bottom))
}

function overflows({ scrollWidth, scrollHeight, clientWidth, clientHeight }: Element): boolean {
  return scrollWidth > clientWidth || scrollHeight > clientHeight
}

/** A group that cuts its shapes off at the edges of a box. */
function clippedGroup({ x, y, width, height }: DOMRect, into: SVGElement): SVGElement {
  const id = `clip${[x, y, width, height].map((length) => `_${Math.round(length)}`).join('')}`
  into.appendChild(shape('clipPath', { id })).append(shape('rect', { x, y, width, height }))
  return into.appendChild(shape('g', { 'clip-path': `url(#${id})` }))
}

/** The content of a closed fold has a layout, although it is not shown. */
function shownChildren(element: Element): readonly Node[] {
  const children = [...element.childNodes]
  return element.matches('details:not([open])')
    ? children.filter(({ nodeName }) => nodeName === 'SUMMARY')
    : children.flatMap(boxesOf)
}

/** An element without a box leaves its children among the layers of its parent. */
function boxesOf(node: Node): readonly Node[] {
  const hasNoBox = node instanceof Element && getComputedStyle(node).display === 'contents'
  return hasNoBox ? shownChildren(node) : [node]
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
  drawHalo({ x, y, width, height, rx }, style, zoom, into)
  if (fill['fill'] !== 'none') into.append(shape('rect', { x, y, width, height, rx, ...fill }))
  const hasSides = parseFloat(style.borderLeftWidth) !== 0
  for (const side of hasSides ? (['Top'] as const) : (['Top', 'Bottom'] as const)) {
    const line = parseFloat(style[`border${side}Width`]) * zoom
    const stroke = paint('stroke', style[`border${side}Color`])
    if (line === 0 || stroke['stroke'] === 'none') continue
    const dash = dashes(style[`border${side}Style`], line)
    const edge = { fill: 'none', ...stroke, 'stroke-width': line, ...dash }
    const inner = { x: x + line / 2, y: y + line / 2, width: width - line, height: height - line }
    const level = side === 'Top' ? inner.y : inner.y + inner.height
    into.append(
      hasSides
        ? shape('rect', { ...inner, rx, ...edge })
        : shape('path', { d: `M${x} ${level}H${x + width}`, ...edge }),
    )
  }
}

/** A shadow without offset or blur is a halo. It keeps a mark, such as matchIndex's dot, apart from what lies under it. */
function drawHalo(
  { x, y, width, height, rx }: Readonly<Record<'x' | 'y' | 'width' | 'height' | 'rx', number>>,
  { boxShadow }: CSSStyleDeclaration,
  zoom: number,
  into: SVGElement,
): void {
  const [, colour, spread] = /^(\w+\([^)]+\)) 0px 0px 0px ([\d.]+)px$/u.exec(boxShadow) ?? []
  if (colour === undefined) return
  const line = Number(spread) * zoom
  const around = { x: x - line / 2, y: y - line / 2, width: width + line, height: height + line }
  const stroke = { ...paint('stroke', colour), 'stroke-width': line }
  into.append(shape('rect', { ...around, rx: rx + line / 2, fill: 'none', ...stroke }))
}

/** An outline marks what is selected, or what a lesson points at. */
function drawOutline(
  rect: DOMRect,
  style: CSSStyleDeclaration,
  zoom: number,
  into: SVGElement,
): void {
  if (style.outlineStyle === 'none') return
  const line = parseFloat(style.outlineWidth) * zoom
  const gap = parseFloat(style.outlineOffset) * zoom + line / 2
  const [width, height] = [rect.width + 2 * gap, rect.height + 2 * gap]
  const rx = Math.min(parseFloat(style.borderTopLeftRadius) * zoom + gap, width / 2, height / 2)
  const box = { x: rect.x - gap, y: rect.y - gap, width, height, rx: Math.max(0, rx) }
  const stroke = { ...paint('stroke', style.outlineColor), 'stroke-width': line }
  into.append(
    shape('rect', { ...box, fill: 'none', ...stroke, ...dashes(style.outlineStyle, line) }),
  )
}

function dashes(borderStyle: string, line: number): Attributes {
  if (borderStyle === 'dotted') return { 'stroke-dasharray': `${line} ${line}` }
  return borderStyle === 'dashed' ? { 'stroke-dasharray': `${2 * line} ${1.5 * line}` } : {}
}

/** The box that a style sheet adds to the end of an element: the outline of a new snapshot, or nextIndex's triangle. */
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
  const box = new DOMRect(x + left, y + top, width, height)
  if (style.clipPath.startsWith('polygon(')) drawPolygon(box, style, into)
  else drawBox(box, style, zoom, into)
}

/** The background of a box that is clipped to a polygon. Its corners must be percentages or 0. */
function drawPolygon(box: DOMRect, style: CSSStyleDeclaration, into: SVGElement): void {
  const corners = style.clipPath.slice('polygon('.length).split(',')
  const points = corners.map((corner) => {
    const [across = 0, down = 0] = corner.trim().split(' ').map(parseFloat)
    return pairOf({ x: box.x + (across / 100) * box.width, y: box.y + (down / 100) * box.height })
  })
  into.append(
    shape('polygon', { points: points.join(' '), ...paint('fill', style.backgroundColor) }),
  )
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
  const family = fontFamily.includes('mono')
    ? 'Menlo, Consolas, monospace'
    : 'Helvetica, Arial, sans-serif'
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
    // Only the page knows its variables. Each shape gets their values below.
    for (const { name, value } of Array.from(copied.attributes))
      if (
        /^(class|style|pathLength|data-|aria-|role|tabindex)/.test(name) ||
        value.startsWith('var(')
      )
        copied.removeAttribute(name)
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
