import type { EditorView } from '@codemirror/view'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { count } from '../../../core/explain/words'
import { digest } from '../../../core/lib/digest'
import { traitsOf } from '../../../runtime/scenario/language/keywords'
import type { ScenarioError } from '../../../runtime/scenario/language/reading'
import { parseLesson, type Lesson } from '../../../deck/lesson'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { navigate } from '../../../playground/store/navigate'
import { firstPosition, isLinked, lessonPage, type StepLabel } from '../../../route'
import {
  editScenario,
  isVersionOf,
  markPlayed,
  openScenario,
  resumeDraft,
  scenarioStore,
} from '../../../playground/store/scenario-store'
import { PuzzleButtons } from '../lesson/puzzle/Puzzle'
import { StepButtons } from '../lesson/StepButtons'
import { lessonText } from '../../playground/sharing/lesson-text'
import type { PositionStore } from '../../player/deck-player'
import { positionOf } from '../lesson/position'
import { useLessonSlide } from '../lesson/use-lesson-slide'
import { useLessonPlayer, type LessonPlayer } from '../lesson/use-lesson-player'
import { PageBar } from '../../controls/header/PageBar'
import { Region } from '../../parts/Region'
import { StoresContext, openStores, useStores } from '../../parts/stores'
import { useAsync } from '../../parts/use-async'
import { Slide } from '../../playground/present/Slide'
import { mistakesInLesson } from './lesson-mistakes'
import styles from './LessonEditor.module.css'
import { ScenarioEditor } from '../../playground/scenarios/ScenarioEditor'
import { ScenarioFiles } from '../../playground/scenarios/ScenarioFiles'
import { ScenarioHelp } from '../../playground/scenarios/ScenarioHelp'
import { Complaints } from '../../playground/scenarios/ScenarioResults'

interface LessonEditorProps {
  readonly name: string | null
  readonly step: StepLabel | null
}

/** The text of a lesson beside a preview of the step that is being written. Without a name, the editor's last text. */
export function LessonEditor({ name, step }: LessonEditorProps) {
  const { viewStore } = useStores()
  const [editor, setEditor] = useState<EditorView | null>(null)
  const { text } = useStore(scenarioStore)
  const original = useOriginal(name)
  const [position] = useState(() => createStore(() => firstPosition))
  const { valid, errors: syntaxErrors } = useParsed(text, editor, position, step)
  const mistakes = useAsync(valid && [valid], async (signal) =>
    valid === null ? [] : mistakesInLesson(valid.lesson.scenario, signal),
  )
  const errors = syntaxErrors.length > 0 ? syntaxErrors : (mistakes ?? syntaxErrors)
  function play(): void {
    markPlayed()
    navigate(viewStore, lessonPage(scenarioLink(text)))
  }
  function close(): void {
    // The lesson would show none of the changes, so go to the page that lists the user's own lessons.
    if (original?.text !== text) return navigate(viewStore, { page: 'lessons' })
    const { learn } = viewStore.getState().lastPages
    // The lesson that was open has the teacher's answers.
    const isOpen = learn.page === 'lesson' && learn.name === name
    navigate(viewStore, isOpen ? learn : lessonPage(name, step))
  }
  return (
    <main className={styles.page}>
      <PageBar title="Edit a lesson">
        <button type="button" onClick={close}>
          Close the editor
        </button>
        {original !== null && original.text !== text && (
          <button type="button" onClick={() => openScenario(original.text, original.name)}>
            Show the original
          </button>
        )}
        <button
          type="button"
          className="btn ink"
          disabled={valid?.text !== text || errors.length > 0}
          onClick={play}
        >
          Play as a lesson
        </button>
      </PageBar>
      <div className={styles.source}>
        <ScenarioFiles />
        <ScenarioEditor
          editor={editor}
          onOpen={setEditor}
          text={text}
          onEdit={editScenario}
          mistakes={errors}
          next={null}
        />
        <p id="scenario-state" className="kicker" role="status">
          {errors.length === 0
            ? 'The preview shows the step that you type in.'
            : `The text has ${count(errors.length, 'error')}.`}
          {syntaxErrors.length > 0 && ' The preview waits.'}
        </p>
        <Complaints title="Errors in the text" complaints={errors} editor={editor} />
        <ScenarioHelp />
      </div>
      <section className="single-cell" aria-label="Preview">
        <Region key={valid?.text} name="The preview">
          {valid !== null && <Preview lesson={valid.lesson} position={position} />}
        </Region>
      </section>
    </main>
  )
}

/** Puts the user's draft of a lesson into the editor, or else the lesson. Returns the lesson as it is published. */
function useOriginal(name: string | null): { readonly name: string; readonly text: string } | null {
  const { viewStore } = useStores()
  const original = useMemo(() => {
    const text = name === null ? undefined : lessonText(name)
    if (name === null || text === undefined) return null
    return { name: isLinked(name) ? `lesson-${Math.abs(digest(text)).toString(36)}` : name, text }
  }, [name])
  useLayoutEffect(() => {
    if (original === null) return undefined
    resumeDraft(original)
    // If the address went on naming the lesson, a reload would put it in the place of another text.
    return scenarioStore.subscribe((now) => {
      if (!isVersionOf(original, now)) navigate(viewStore, { page: 'edit', name: null, step: null })
    })
  }, [original, viewStore])
  return original
}

interface Parsed {
  /** The latest text without errors. */
  readonly valid: { readonly text: string; readonly lesson: Lesson } | null
  readonly errors: readonly ScenarioError[]
}

const debounceMs = 250

/** Parses the text when the typing pauses, and moves the preview from the step `first` to the one at the caret. */
function useParsed(
  text: string,
  editor: EditorView | null,
  position: PositionStore,
  first: StepLabel | null,
): Parsed {
  const hasBegun = useRef(false)
  const [parsed, setParsed] = useState<Parsed>({ valid: null, errors: [] })
  useEffect(() => {
    const timer = setTimeout(() => {
      const lesson = parseLesson(text)
      if (!('steps' in lesson)) return setParsed(({ valid }) => ({ valid, errors: lesson }))
      const shown = hasBegun.current ? position.getState().step : positionOf(lesson, first)
      const step = editor?.hasFocus === true ? stepAtLine(lesson, caretLine(editor)) : shown
      hasBegun.current = true
      position.setState({ ...firstPosition, step: Math.min(step, lesson.steps.length) })
      setParsed({ valid: { text, lesson }, errors: [] })
    }, debounceMs)
    return () => clearTimeout(timer)
  }, [text, editor, position, first])
  return parsed
}

/**
 * The step in which a line of a lesson is seen. Both are counted from 1. A line that moves the servers is seen at the
 * next `say`, so the result may be one more than the number of steps.
 */
export function stepAtLine({ scenario }: Lesson, line: number): number {
  const types = scenario.lines.flatMap(({ number, statement }) =>
    number <= line && statement !== null ? [statement.type] : [],
  )
  const begun = types.filter((type) => type === 'say').length
  const last = types.at(-1)
  return last !== undefined && traitsOf(last).describesStep ? Math.max(1, begun) : begun + 1
}

function caretLine({ state }: EditorView): number {
  return state.doc.lineAt(state.selection.main.head).number
}

interface PreviewProps {
  readonly lesson: Lesson
  readonly position: PositionStore
}

/** Runs on a simulated cluster, which starts at once. */
function Preview(props: PreviewProps) {
  const [stores] = useState(() => openStores(openSimulatedCluster(emptyHeader), {}))
  return (
    <StoresContext value={stores}>
      <PlayedPreview {...props} />
    </StoresContext>
  )
}

function PlayedPreview({ lesson, position }: PreviewProps) {
  const player = useLessonPlayer(lesson, position)
  return player !== null && <PreviewSlide player={player} />
}

function PreviewSlide({ player }: { readonly player: LessonPlayer }) {
  const { content, puzzle } = useLessonSlide(player)
  return (
    <Slide {...content} size="page">
      {puzzle === null ? (
        <StepButtons player={player} onNext={() => player.nextOrReveal()} />
      ) : (
        <PuzzleButtons puzzle={puzzle} />
      )}
    </Slide>
  )
}
