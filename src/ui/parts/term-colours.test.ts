import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

import { tintOf } from './server/server-view'

type Colour = readonly number[]
type Matrix = readonly (readonly number[])[]

/** What each kind of colour vision makes of linear RGB (Machado, Oliveira and Fernandes 2009, at full severity). */
const visions: Readonly<Record<string, Matrix>> = {
  'full colour vision': [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
}

/** The two steps from linear RGB to Oklab (Ottosson 2020), in which equal distances look equally large. */
const toCones: Matrix = [
  [0.4122214708, 0.5363325363, 0.0514459929],
  [0.2119034982, 0.6806995451, 0.1073969566],
  [0.0883024619, 0.2817188376, 0.6299787005],
]
const toOklab: Matrix = [
  [0.2104542553, 0.793617785, -0.0040720468],
  [1.9779984951, -2.428592205, 0.4505937099],
  [0.0259040371, 0.7827717662, -0.808675766],
]

/** In Oklab, 0.02 is just noticeable (CSS Color 4). Four times that is clear. */
const clearDistance = 0.08
/** For small text, by WCAG 2. */
const leastContrast = 4.5

const tokens = readFileSync('src/ui/parts/tokens.css', 'utf8')

function times(matrix: Matrix, colour: Colour): Colour {
  return matrix.map((row) => row.reduce((sum, factor, i) => sum + factor * (colour[i] ?? NaN), 0))
}

/** The first colour after a text in the style sheet, in linear RGB. */
function colourAfter(text: string, theme: string): Colour {
  expect(tokens).toContain(text)
  const [light = '', dark = ''] = tokens.slice(tokens.indexOf(text)).match(/#\w{6}/gu) ?? []
  return [1, 3, 5].map((at) => {
    const value = parseInt((theme === 'light' ? light : dark).slice(at, at + 2), 16) / 255
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4
  })
}

function distance(a: Colour, b: Colour, vision: Matrix): number {
  const seen = (colour: Colour) => {
    const shown = times(vision, colour).map((value) => Math.min(1, Math.max(0, value)))
    return times(toOklab, times(toCones, shown).map(Math.cbrt))
  }
  return Math.hypot(...seen(a).map((value, i) => value - (seen(b)[i] ?? NaN)))
}

function contrast(a: Colour, b: Colour): number {
  const luminances = [a, b].flatMap((colour) => times([[0.2126, 0.7152, 0.0722]], colour))
  return (Math.max(...luminances) + 0.05) / (Math.min(...luminances) + 0.05)
}

/** After these, the colours repeat. */
const terms = [1, 2, 3, 4, 5, 6, 7, 8]

describe.each(['light', 'dark'])('in the %s theme', (theme) => {
  const strong = (term: number) => colourAfter(`--t${tintOf(term)}:`, theme)
  const pale = (term: number) => colourAfter(`[data-tint='${tintOf(term)}']`, theme)

  it.each(Object.entries(visions))('each term differs clearly from the next with %s', (_, eye) => {
    const distances = terms.map((term) => distance(strong(term), strong(term + 1), eye))
    expect(Math.min(...distances)).toBeGreaterThan(clearDistance)
  })

  it.each(Object.entries(visions))('terms 2 and 4 of Figure 8 differ clearly with %s', (_, eye) => {
    expect(distance(strong(2), strong(4), eye)).toBeGreaterThan(clearDistance)
  })

  it.each(terms)('a solid and a pale cell of term %i can be read', (term) => {
    const text = colourAfter('--on-strong:', theme)
    expect(contrast(text, strong(term))).toBeGreaterThan(leastContrast)
    expect(contrast(strong(term), pale(term))).toBeGreaterThan(leastContrast)
  })
})
