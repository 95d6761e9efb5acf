import type { EditorView } from '@codemirror/view'
import { useDeferredValue, useMemo, useState, type ReactNode } from 'react'
import { useStore } from 'zustand'

import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { parseScenario } from '../../../runtime/scenario/language/parse'
import type { ScenarioError } from '../../../runtime/scenario/language/reading'
import type { Scenario } from '../../../runtime/scenario/language/syntax'
import { isLesson } from '../../../deck/lesson'
import type { SteppedState } from '../../../runtime/scenario/run/stepped-scenario'
import { navigate } from '../../../playground/store/navigate'
import { lessonPage } from '../../../route'
import { scenarioRunStore, stopScenario } from '../../../playground/store/scenario-run-store'
import {
  editScenario,
  markPlayed,
  openScenario,
  scenarioStore,
} from '../../../playground/store/scenario-store'
import controls from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { useSpoken } from '../../parts/use-spoken'
import styles from './Scenario.module.css'
import { runScenarioHere, stateOf, stateWords } from './scenario-run'
import { ScenarioEditor } from './ScenarioEditor'
import { ScenarioFiles } from './ScenarioFiles'
import { ScenarioHelp } from './ScenarioHelp'
import { Complaints, Transcript } from './ScenarioResults'

/** The scenario editor. Scenarios run on the page's own servers, all at once or line by line. */
export function ScenarioPanel() {
  const [editor, setEditor] = useState<EditorView | null>(null)
  // Read at once, because the editor must not get back a text that is a frame old.
  const { text, name } = useStore(scenarioStore)
  const { run, next, failures, problem } = useRunOf(text)
  const settled = useDeferredValue(text)
  const parsed = useMemo(() => parseScenario(settled), [settled])
  const errors = parsed.type === 'bad' ? parsed.errors : nothing
  const mistakes = useMemo(() => [...errors, ...failures], [errors, failures])
  const state = stateWords(run, errors.length, name)
  useSpoken(state)

  return (
    <div className={styles.scenario}>
      <ScenarioFiles />
      <ScenarioEditor
        editor={editor}
        onOpen={setEditor}
        text={text}
        onEdit={(edited, isPastedOver) => {
          if (run?.status === 'waiting') stopScenario()
          editScenario(edited, isPastedOver, 'scenario')
        }}
        mistakes={mistakes}
        next={next}
      />
      <RunButtons text={text} status={run?.status ?? null} canBegin={errors.length === 0}>
        {parsed.type === 'ok' && (
          <LessonButton scenario={parsed.scenario} text={settled} name={name} />
        )}
      </RunButtons>
      <p id="scenario-state" className={styles.state} data-state={stateOf(run, errors.length)}>
        {state}
      </p>
      <Complaints title="Errors in the text" complaints={errors} editor={editor} />
      <Problem text={problem} />
      <Complaints title="Failed expectations" complaints={failures} editor={editor} />
      {run !== null && run.lines.length > 0 && <Transcript run={run} />}
      <ScenarioHelp />
    </div>
  )
}

const nothing: readonly ScenarioError[] = []

/** The run under way, or the results of the last one. Results are hidden once their text has changed. */
function useRunOf(text: string) {
  const { run, text: runText, problem } = useFrameStore(scenarioRunStore, (state) => state)
  const isSame = runText === text
  const isUnderWay = run?.status === 'waiting' || run?.status === 'running'
  return {
    run: isSame || isUnderWay ? run : null,
    next: isSame ? (run?.next ?? null) : null,
    failures: isSame ? (run?.failures ?? nothing) : nothing,
    problem,
  }
}

interface RunButtonsProps {
  readonly text: string
  readonly status: SteppedState['status'] | null
  /** Whether the text has no errors. */
  readonly canBegin: boolean
  readonly children: ReactNode
}

function RunButtons({ text, status, canBegin, children }: RunButtonsProps) {
  const { cluster } = useStores()
  const isWaiting = status === 'waiting'
  const isRunning = status === 'running'
  const canGoOn = !isRunning && (canBegin || isWaiting)

  function start(how: 'step' | 'run'): void {
    const now = parseScenario(text)
    if (now.type === 'ok') runScenarioHere(how, { parsed: now.scenario, text }, cluster)
  }

  const buttons = [
    { words: isWaiting ? 'Continue' : 'Run', can: canGoOn, act: () => start('run') },
    { words: 'Step', can: canGoOn, act: () => start('step') },
    { words: 'Stop', can: isRunning || isWaiting, act: stopScenario },
  ]
  return (
    <div className={controls.row}>
      {buttons.map(({ words, can, act }, i) => (
        <button key={i} type="button" className={controls.small} disabled={!can} onClick={act}>
          {words}
        </button>
      ))}
      {children}
    </div>
  )
}

interface LessonButtonProps {
  readonly scenario: Scenario
  readonly text: string
  readonly name: string
}

/** Shows a scenario with sentences as learners will see it. Gives one without them those of its story. */
function LessonButton({ scenario, text, name }: LessonButtonProps) {
  const { viewStore } = useStores()
  const hasSentences = isLesson(scenario)
  const { run } = useRequest('notice')
  async function addSentences(): Promise<void> {
    const { narrate } = await import('../../../playground/sharing/lesson/narrate')
    const lines = await narrate(scenario)
    openScenario(`${lines.join('\n')}\n`, name)
  }
  function preview(): void {
    markPlayed()
    navigate(viewStore, lessonPage(scenarioLink(text)))
  }
  return (
    <button
      type="button"
      className={controls.small}
      onClick={hasSentences ? preview : () => run(addSentences)}
    >
      {hasSentences ? 'Play as a lesson' : 'Make it a lesson'}
    </button>
  )
}
