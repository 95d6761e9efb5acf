import { autocompletion } from '@codemirror/autocomplete'
import { EditorState, RangeSetBuilder } from '@codemirror/state'
import { Decoration, EditorView, ViewPlugin, type DecorationSet } from '@codemirror/view'
import { useLayoutEffect } from 'react'

import type { ScenarioError } from '../../../runtime/scenario/language/reading'
import { tokensOf } from '../../../runtime/scenario/language/tokens'
import { isTooLong } from '../../../runtime/scenario/language/words'
import { addNotice } from '../../../playground/store/cluster-store'
import { tooLong } from '../../../playground/store/scenario-store'
import { TextEditor, type TextEditorProps } from '../../parts/editor/TextEditor'
import { keepInSight, markLines } from '../../parts/editor/editor-marks'
import type { EditorLanguage } from '../../parts/editor/text-editor'
import { useStores } from '../../parts/stores'
import { complete } from './complete'
import { foldRecording } from './fold-recording'
import styles from './Scenario.module.css'

interface ScenarioEditorProps extends Pick<
  TextEditorProps,
  'editor' | 'onOpen' | 'text' | 'onEdit'
> {
  readonly mistakes: readonly ScenarioError[]
  /** The line that the running scenario executes next, or null. */
  readonly next: number | null
}

/** The text of a scenario, with its mistakes and the line that comes next. */
export function ScenarioEditor({ mistakes, next, ...props }: ScenarioEditorProps) {
  const { editor } = props
  const { clusterStore } = useStores()
  useLayoutEffect(() => {
    if (editor === null) return
    markLines(editor, mistakes, next === null ? [] : [next])
    if (next !== null) keepInSight(editor, next)
  }, [editor, mistakes, next])
  return (
    <TextEditor
      {...props}
      language={language}
      describedBy="scenario-state"
      className={styles.editor}
      onTooLong={() => addNotice(clusterStore, tooLong)}
    />
  )
}

/** Gives the visible words their colours. */
const colours = ViewPlugin.define(
  (view) => ({
    words: coloursOf(view),
    update({ docChanged, viewportChanged, view: updated }) {
      if (docChanged || viewportChanged) this.words = coloursOf(updated)
    },
  }),
  { decorations: ({ words }) => words },
)

function coloursOf({ state: { doc }, viewport }: EditorView): DecorationSet {
  const builder = new RangeSetBuilder<Decoration>()
  const last = doc.lineAt(viewport.to).number
  for (let n = doc.lineAt(viewport.from).number; n <= last; n++) {
    const line = doc.line(n)
    for (const { from, to, kind } of tokensOf(line.text))
      builder.add(line.from + from, line.from + to, Decoration.mark({ class: kind }))
  }
  return builder.finish()
}

const language: EditorLanguage = {
  isTooLong,
  extensions: [
    colours,
    foldRecording,
    autocompletion({
      override: [complete],
      icons: false,
      filterStrict: true,
      // Enter begins a new line unless the user has chosen a word.
      selectOnOpen: false,
      interactionDelay: 0,
      activateOnCompletion: ({ label }) => /[=.>:]$/.test(label),
    }),
    EditorState.languageData.of(() => [{ commentTokens: { line: '#' } }]),
    EditorView.contentAttributes.of({ 'aria-label': 'Scenario' }),
  ],
}
