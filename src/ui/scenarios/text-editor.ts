import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete'
import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  isolateHistory,
} from '@codemirror/commands'
import { nextDiagnostic } from '@codemirror/lint'
import { search, searchKeymap } from '@codemirror/search'
import { Annotation, EditorState, type Extension } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'

import { completionsOf } from '../../scenario/language/completion'
import { isTooLong } from '../../scenario/language/words'
import { colours, lineMarks, offsetOf } from './editor-marks'
import { editorTheme } from './editor-theme'

export interface EditorEvents {
  /** The user changed the text. */
  readonly onEdit: (text: string) => void
  /** The user pasted a text that is longer than a scenario may be. It is not inserted. */
  readonly onTooLong: () => void
}

/** The editor that was closed last: its text, and what can be undone in it. */
let closed: { readonly doc?: unknown } = {}
const keptFields = { history: historyField }

/**
 * Opens a text editor for scenarios.
 *
 * It is in a shadow root because there CodeMirror adopts its style sheet. In the page itself it would
 * insert a style element, which the site's security policy forbids.
 */
export function openEditor(host: HTMLElement, text: string, events: EditorEvents): EditorView {
  const config = { doc: text, extensions: [extensions, reporting(events)] }
  const isSame = closed.doc === text
  return new EditorView({
    state: isSame ? EditorState.fromJSON(closed, config, keptFields) : EditorState.create(config),
    parent: host.shadowRoot ?? host.attachShadow({ mode: 'open' }),
  })
}

/** Closes the editor. If it is opened again with the same text, its changes can still be undone. */
export function closeEditor(view: EditorView): void {
  closed = view.state.toJSON(keptFields)
  view.destroy()
}

/** Replaces the text by one that the user opened. This can be undone, too. */
export function showText(view: EditorView, text: string): void {
  view.dispatch({
    changes: { from: 0, to: view.state.doc.length, insert: text },
    selection: { anchor: 0 },
    annotations: [isolateHistory.of('full'), isOpened.of(true)],
  })
  view.scrollDOM.scrollTop = 0
}

const isOpened = Annotation.define<boolean>()

/** Puts the caret at a place of the text, and scrolls there. */
export function goToPlace(view: EditorView, line: number, column: number): void {
  const place = offsetOf(view.state.doc, line, column)
  view.dispatch({
    selection: { anchor: place },
    effects: EditorView.scrollIntoView(place, { y: 'center' }),
  })
  view.focus()
}

const extensions: Extension = [
  lineNumbers(),
  EditorView.lineWrapping,
  lineMarks,
  colours,
  history(),
  search({ top: true }),
  EditorState.phrases.of({ next: 'Next', previous: 'Previous', close: 'Close' }),
  autocompletion({
    override: [complete],
    icons: false,
    filterStrict: true,
    // Enter begins a new line unless the user has chosen a word.
    selectOnOpen: false,
    interactionDelay: 0,
    activateOnCompletion: ({ label }) => /[=.>:]$/.test(label),
  }),
  keymap.of([
    // Tab leaves the editor, and Ctrl K opens the commands of the page on every system.
    ...defaultKeymap.filter(({ mac }) => mac !== 'Ctrl-k'),
    ...historyKeymap,
    ...searchKeymap,
    { key: 'F8', run: nextDiagnostic },
  ]),
  EditorState.languageData.of(() => [{ commentTokens: { line: '#' } }]),
  EditorView.contentAttributes.of({ 'aria-label': 'Scenario', tabindex: '0' }),
  editorTheme,
]

/** Words that can stand at the caret, as the parser says. */
function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos)
  const typed = state.doc.sliceString(line.from, pos)
  // All keywords are listed only if the user asks for them (Ctrl Space).
  if (typed.trim() === '' && !explicit) return null
  const found = completionsOf(state.doc.sliceString(0, line.from), typed)
  if (found.length === 0) return null
  const start = Math.min(...found.map(({ column }) => column)) - 1
  const options = found.flatMap(({ column, choices }) =>
    choices.map(({ text, means }) => {
      return { label: typed.slice(start, column - 1) + text, detail: means }
    }),
  )
  return { from: line.from + start, options }
}

function reporting({ onEdit, onTooLong }: EditorEvents): Extension {
  return [
    EditorView.updateListener.of(({ docChanged, state, transactions }) => {
      if (docChanged && !transactions.some((each) => each.annotation(isOpened)))
        onEdit(state.doc.toString())
    }),
    EditorView.domEventHandlers({
      paste(event) {
        const isRefused = isTooLong(event.clipboardData?.getData('text') ?? '')
        if (isRefused) onTooLong()
        return isRefused
      },
      // The page opens files.
      drop: ({ dataTransfer }) => dataTransfer?.types.includes('Files') === true,
    }),
  ]
}
