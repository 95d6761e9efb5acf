import { autocompletion, completeFromList, ifNotIn } from '@codemirror/autocomplete'
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript'
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language'
import { EditorView, keymap } from '@codemirror/view'
import { tagHighlighter, tags } from '@lezer/highlight'
import { useEffect, useEffectEvent, type ReactNode } from 'react'

import { addNotice } from '../../../playground/store/cluster-store'
import { TextEditor, type TextEditorProps } from '../../../ui/parts/editor/TextEditor'
import { centerLine, markLines } from '../../../ui/parts/editor/editor-marks'
import type { EditorLanguage } from '../../../ui/parts/editor/text-editor'
import { useStores } from '../../../ui/parts/stores'
import { CodeLine } from './MoveList'
import { given, messageFields } from './Reference'
import styles from './Workshop.module.css'
import { codeMarks } from './code-marks'
import { isTooLong, tooLong } from './code-transfer'
import type { MoveCursor } from './move-cursor'
import type { Result } from './runs'
import { drafts, type TaskCode } from './tasks'

interface CodePaneProps extends TaskCode, Pick<TextEditorProps, 'editor' | 'onOpen'> {
  readonly isShown: boolean
  /** Undefined until the code is first edited. */
  readonly isSaved: boolean | undefined
  readonly result: Result | null
  readonly cursor: MoveCursor | null
  /** Shown below the editor. */
  readonly children: ReactNode
}

/** The editor, with the line of an error and the lines that the shown move went through. */
export function CodePane(props: CodePaneProps) {
  const { task, id, origin, text, editor, isShown, isSaved, result, cursor } = props
  const { clusterStore } = useStores()
  const { mistakes, blamedLines, ranLines } = codeMarks(text, result, cursor)
  const mark = useEffectEvent((view: EditorView) =>
    markLines(view, mistakes, blamedLines, ranLines),
  )
  const scroll = useEffectEvent((view: EditorView) => {
    const line = blamedLines[0] ?? ranLines.at(-1) ?? mistakes[0]?.line
    if (line !== undefined) centerLine(view, line)
  })
  useEffect(() => {
    if (editor !== null) mark(editor)
  }, [editor, result, cursor, text])
  // An edit does not scroll to the marked line, because the caret must stay in view.
  useEffect(() => {
    if (editor !== null && isShown) scroll(editor)
  }, [editor, result, cursor, isShown])
  return (
    <section className={styles.code} aria-label="Editor" hidden={!isShown}>
      <TextEditor
        editor={editor}
        onOpen={props.onOpen}
        text={text}
        language={language}
        describedBy="code-state"
        className={styles.editor}
        onEdit={(edited) => drafts.save({ task: task.name, id, origin, text: edited })}
        onTooLong={() => addNotice(clusterStore, tooLong)}
      />
      <p id="code-state">
        <span>
          {cursor !== null && ranLines.length > 0
            ? `Grey lines ran in move ${cursor.number}.`
            : 'Ctrl Enter runs the code. Tab leaves the editor.'}
          {blamedLines.length > 0 && ' Look at ›'}
          {blamedLines.length > 0 &&
            cursor?.failure.codeLines.map((line) => <CodeLine key={line} line={line} />)}
        </span>
        {isSaved === true && <span>Saved</span>}
      </p>
      {props.children}
    </section>
  )
}

/** The editor completes the names that the code is given, and the types and fields of messages. */
const givenNames = given.map(([signature]) => signature.replace(/\W.*/u, ''))
const messageNames = new Set([
  ...Object.keys(messageFields),
  ...Object.values(messageFields).flat(),
])

const language: EditorLanguage = {
  isTooLong,
  extensions: [
    javascriptLanguage,
    indentOnInput(),
    bracketMatching(),
    syntaxHighlighting(
      tagHighlighter([
        { tag: tags.keyword, class: 'keyword' },
        { tag: tags.comment, class: 'comment' },
        { tag: tags.string, class: 'string' },
        { tag: [tags.number, tags.bool, tags.null], class: 'number' },
        { tag: tags.function(tags.variableName), class: 'function' },
      ]),
    ),
    autocompletion({
      override: [
        localCompletionSource,
        ifNotIn(
          ['LineComment', 'BlockComment'],
          completeFromList([...givenNames, ...messageNames]),
        ),
      ],
      icons: false,
      filterStrict: true,
      // Enter begins a new line unless the user has chosen a word.
      selectOnOpen: false,
    }),
    EditorView.theme({
      '.cm-content .cm-line.next, .cm-gutter .cm-gutterElement.next': {
        backgroundColor: 'var(--highlight)',
      },
      '.cm-content .cm-line.next': { boxShadow: 'inset 3px 0 var(--bad)' },
    }),
    // The page runs the code with this key.
    keymap.of([{ key: 'Mod-Enter', run: () => true }]),
    EditorView.contentAttributes.of({ 'aria-label': 'Code' }),
  ],
}
