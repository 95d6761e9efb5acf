import { setDiagnostics } from '@codemirror/lint'
import { RangeSet, StateEffect, StateField, type Text } from '@codemirror/state'
import {
  Decoration,
  EditorView,
  GutterMarker,
  lineNumberMarkers,
  type DecorationSet,
} from '@codemirror/view'

export interface Mistake {
  readonly line: number
  readonly column: number
  readonly sentence: string
}

/** Underlines mistakes, marks their lines, and highlights the lines that a run is at, and faintly those that `ran`. */
export function markLines(
  view: EditorView,
  mistakes: readonly Mistake[],
  current: readonly number[],
  ran: readonly number[] = [],
): void {
  const { doc } = view.state
  const diagnostics = mistakes.map(({ line, column, sentence }) => {
    const from = offsetOf(doc, line, column)
    const word = /^[^\s#]*/.exec(doc.sliceString(from, doc.lineAt(from).to))?.[0] ?? ''
    return { from, to: from + word.length, severity: 'error' as const, message: sentence }
  })
  const wrong = new Set(mistakes.map(({ line }) => line))
  view.dispatch(setDiagnostics(view.state, diagnostics), {
    effects: setLines.of(markedLines(doc, wrong, new Set(current), ran)),
  })
}

/** The position of a line and column. What is beyond the end of the line or the text means its end. */
export function offsetOf(doc: Text, line: number, column: number): number {
  const { from, to } = doc.line(Math.min(line, doc.lines))
  return Math.min(from + column - 1, to)
}

/** Scrolls only if the line is not visible, and only the editor, because the user may read below it. */
export function keepInSight(view: EditorView, line: number): void {
  const { top, bottom } = view.lineBlockAt(offsetOf(view.state.doc, line, 1))
  const { scrollTop, clientHeight } = view.scrollDOM
  const isSeen = top >= scrollTop && bottom <= scrollTop + clientHeight
  if (!isSeen) view.scrollDOM.scrollTop = Math.max(0, top - clientHeight / 2)
}

let centeringFrame = 0

/**
 * Scrolls a line to the middle. The editor does this once it has measured the wrapped lines above it. If lines differ
 * much in length, it gives up before that, so it is asked again until the line is drawn.
 */
export function centerLine(view: EditorView, line: number): void {
  const place = offsetOf(view.state.doc, line, 1)
  view.dispatch({ effects: EditorView.scrollIntoView(place, { y: 'center' }) })
  cancelAnimationFrame(centeringFrame)
  centeringFrame = requestAnimationFrame(() => {
    const isHidden = view.scrollDOM.clientHeight === 0
    if (!isHidden && view.coordsAtPos(offsetOf(view.state.doc, line, 1)) === null)
      centerLine(view, line)
  })
}

interface MarkedLines {
  readonly isWrong: boolean
  readonly numbers: RangeSet<GutterMarker>
  readonly next: DecorationSet
}

const setLines = StateEffect.define<MarkedLines>()

/** The marks of lines, which move with the text until it has been read again. */
export const lineMarks = StateField.define<MarkedLines>({
  create: () => ({ isWrong: false, numbers: RangeSet.empty, next: Decoration.none }),
  update(marked, { effects, changes, docChanged }) {
    const found = effects.find((effect) => effect.is(setLines))
    if (found !== undefined) return found.value
    if (!docChanged) return marked
    return { ...marked, numbers: marked.numbers.map(changes), next: marked.next.map(changes) }
  },
  provide: (field) => [
    lineNumberMarkers.from(field, ({ numbers }) => numbers),
    EditorView.decorations.from(field, ({ next }) => next),
    EditorView.contentAttributes.from(field, ({ isWrong }) => ({ 'aria-invalid': `${isWrong}` })),
  ],
})

function markedLines(
  doc: Text,
  wrong: ReadonlySet<number>,
  next: ReadonlySet<number>,
  ran: readonly number[],
): MarkedLines {
  const marked = new Set([...wrong, ...next])
  const markers = Array.from(marked, (line) =>
    new NumberMarker(line, wrong.has(line), next.has(line)).range(offsetOf(doc, line, 1)),
  )
  const lit = Array.from(next, (line) => nextLine.range(offsetOf(doc, line, 1)))
  const faint = ran
    .filter((line) => !next.has(line))
    .map((line) => ranLine.range(offsetOf(doc, line, 1)))
  return {
    isWrong: wrong.size > 0,
    numbers: RangeSet.of(markers, true),
    next: Decoration.set([...lit, ...faint], true),
  }
}

const ranLine = Decoration.line({ class: 'ran' })
const nextLine = Decoration.line({ class: 'next' })

/** The number of a line that is wrong or next. */
class NumberMarker extends GutterMarker {
  readonly words: string
  override readonly elementClass: string

  constructor(line: number, isWrong: boolean, isNext: boolean) {
    super()
    this.words = `${isWrong ? '×' : '›'} ${line}`
    this.elementClass = [isWrong ? 'wrong' : '', isNext ? 'next' : ''].join(' ').trim()
  }

  override eq(other: NumberMarker): boolean {
    return this.words === other.words && this.elementClass === other.elementClass
  }

  override toDOM(): Node {
    return document.createTextNode(this.words)
  }
}
