import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  isolateHistory,
} from '@codemirror/commands'
import { nextDiagnostic } from '@codemirror/lint'
import { search, searchKeymap } from '@codemirror/search'
import { Annotation, EditorState, type Extension, type Transaction } from '@codemirror/state'
import { EditorView, keymap, lineNumbers } from '@codemirror/view'

import { lineMarks, offsetOf } from './editor-marks'
import { editorTheme } from './editor-theme'

/** What an editor knows about its kind of text. */
export interface EditorLanguage {
  /** Colours, completion, keys, and the editor's accessible name. */
  readonly extensions: Extension
  readonly isTooLong: (text: string) => boolean
}

export interface EditorEvents {
  /** The user changed the text, perhaps by pasting over all of it. */
  readonly onEdit: (text: string, isPastedOver: boolean) => void
  /** The user pasted a text that is longer than the language allows. It is not inserted. */
  readonly onTooLong: () => void
}

/** The editor that was closed last: its text, and what can be undone in it. */
let closed: { readonly doc?: unknown } = {}
const keptFields = { history: historyField }

/**
 * Opens a text editor.
 *
 * It is in a shadow root because there CodeMirror adopts its style sheet. In the page itself it would
 * insert a style element, which the site's security policy forbids.
 */
export function openEditor(
  host: HTMLElement,
  text: string,
  language: EditorLanguage,
  events: EditorEvents,
): EditorView {
  const config = {
    doc: text,
    extensions: [language.extensions, extensions, reporting(language, events)],
  }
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
  history(),
  search({ top: true }),
  EditorState.phrases.of({ next: 'Next', previous: 'Previous', close: 'Close' }),
  keymap.of([
    // Tab leaves the editor, and Ctrl K opens the commands of the page on every system.
    ...defaultKeymap.filter(({ mac }) => mac !== 'Ctrl-k'),
    ...historyKeymap,
    ...searchKeymap,
    { key: 'F8', run: nextDiagnostic },
  ]),
  EditorView.contentAttributes.of({ tabindex: '0' }),
  editorTheme,
]

function reporting({ isTooLong }: EditorLanguage, { onEdit, onTooLong }: EditorEvents): Extension {
  return [
    EditorView.updateListener.of(({ docChanged, state, transactions }) => {
      if (docChanged && !transactions.some((each) => each.annotation(isOpened)))
        onEdit(state.doc.toString(), transactions.some(pastesOverAll))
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

function pastesOverAll(transaction: Transaction): boolean {
  const { doc, selection } = transaction.startState
  const { from, to } = selection.main
  return transaction.isUserEvent('input.paste') && doc.length > 0 && to - from === doc.length
}
