import type { EditorView } from '@codemirror/view'
import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { flushSync } from 'react-dom'
import { useStore } from 'zustand'

import { defaultSeeds } from '../../workshop/protocol'
import { goToPlace } from '../parts/editor/text-editor'
import screenStyles from '../playground/screen/Screen.module.css'
import { Icon } from '../parts/Icon'
import { Tabs } from '../parts/Tabs'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useMedia } from '../parts/use-media'
import { Api, TaskRules } from './Reference'
import { CodePane } from './CodePane'
import { FileMenu } from './FileMenu'
import { ResultPane } from './ResultPane'
import styles from './Workshop.module.css'
import { WorkshopHeader } from './WorkshopHeader'
import { draftKey } from './drafts'
import { moveCursor } from './move-cursor'
import { notRun, runStore, startRun, stopRun, updateRun } from './runs'
import {
  addressOf,
  drafts,
  lastStageOf,
  markDone,
  originWords,
  type Task,
  type TaskCode,
} from './tasks'

const tabs = [
  { id: 'code', words: 'Code' },
  { id: 'result', words: 'Result' },
  { id: 'task', words: 'Task' },
  { id: 'api', words: 'API' },
] as const

type Tab = (typeof tabs)[number]['id']

interface TaskPageProps {
  readonly task: Task
  readonly draftId: string | null
}

/** The code beside its result. On a narrow screen, the code is one more tab. */
export function TaskPage(props: TaskPageProps) {
  const { task } = props
  const { code, isSaved, inheritedStage } = useCode(props)
  const isWide = useMedia('(min-width: 960px)')
  const [chosen, setTab] = useState<Tab>(() => firstTab(code))
  const tab = isWide && chosen === 'code' ? 'result' : chosen
  const [editor, setEditor] = useState<EditorView | null>(null)
  const { progress, result, cursor, run } = useRun(code, () => setTab('result'))

  function showLine(line: number): void {
    flushSync(() => setTab('code'))
    if (editor !== null) goToPlace(editor, line, Infinity)
  }

  const tabList = (
    <Tabs
      name="pane"
      label="Panes"
      className={screenStyles.tabs}
      tabs={isWide ? tabs.slice(1) : tabs}
      chosen={tab}
      onChoose={setTab}
    />
  )
  return (
    <>
      <WorkshopHeader back="Workshop" href={addressOf(null)} title={`${task.note}: ${task.title}`}>
        <FileMenu {...code} />
        <RunButton isRunning={progress !== null} onRun={run} />
      </WorkshopHeader>
      <main className={styles.task} data-tab={tab}>
        <Brief {...code} inheritedStage={inheritedStage} />
        {!isWide && tabList}
        <CodePane
          {...code}
          {...{ isSaved, editor, result, cursor }}
          isShown={isWide || tab === 'code'}
          onOpen={setEditor}
        />
        {isWide && tabList}
        <div
          id="pane-panel"
          role="tabpanel"
          tabIndex={0}
          aria-labelledby={`pane-${tab}`}
          className={styles.pane}
          key={tab}
        >
          {tab === 'result' && (
            <ResultPane {...code} {...{ progress, result, cursor }} onLine={showLine} />
          )}
          {tab === 'task' && <TaskRules task={task} />}
          {tab === 'api' && <Api />}
        </div>
        <p role="status" className="vh">
          {result && `${result.title}. ${result.text}`}
        </p>
      </main>
    </>
  )
}

function RunButton({
  isRunning,
  onRun,
}: {
  readonly isRunning: boolean
  readonly onRun: () => void
}) {
  return (
    <button
      type="button"
      className={`btn ink ${styles.run}`}
      title="Ctrl Enter"
      onClick={isRunning ? stopRun : onRun}
    >
      <Icon name={isRunning ? 'pause' : 'play'} />
      {isRunning ? 'Stop' : 'Run'}
    </button>
  )
}

/** The draft, or else what the task begins with. */
function useCode({ task, draftId: id }: TaskPageProps) {
  const all = useStore(drafts.store)
  const draft = all[draftKey(task.name, id)]
  const inherited = draft === undefined ? lastStageOf(task, all) : null
  const text = draft?.text ?? inherited?.text ?? task.code
  const code: TaskCode = { task, id, origin: draft?.origin ?? 'own', text }
  return { code, isSaved: draft?.isSaved, inheritedStage: inherited?.stage }
}

function firstTab({ task, id, text }: TaskCode): Tab {
  if (runStore.getState()[draftKey(task.name, id)]?.result || isExercise({ task, id, text }))
    return 'result'
  return task.part === 'write' && id === null ? 'task' : 'code'
}

/** Only an exercise as we wrote it runs without a click. */
function isExercise({ task, id, text }: Omit<TaskCode, 'origin'>): boolean {
  return task.part === 'fix' && id === null && text === task.code
}

function useRun(code: TaskCode, onRun: () => void) {
  const { task, id, origin, text } = code
  const { viewStore } = useStores()
  const key = draftKey(task.name, id)
  const { progress, result, move } = useFrameStore(runStore, (all) => all[key] ?? notRun)
  const failure = result?.failure ?? null
  const cursor = useMemo(
    () => failure && moveCursor(failure, move, (next) => updateRun(key, { move: next })),
    [failure, move, key],
  )

  function start(): void {
    const seeds = {
      ...defaultSeeds,
      from: (isExercise(code) ? task.seed : undefined) ?? defaultSeeds.from,
    }
    void startRun(key, text, { stage: task.stage, seeds }).then((hasPassed) => {
      if (hasPassed && origin !== 'link') markDone(viewStore, task)
    })
  }

  function run(): void {
    // Code that takes all memory can end the tab.
    drafts.save({ ...code, task: task.name })
    onRun()
    start()
  }

  const onOpen = useEffectEvent(() => isExercise(code) && result === null && start())
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || event.repeat) return
    event.preventDefault()
    run()
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event)
    document.addEventListener('keydown', listener)
    onOpen()
    return () => {
      document.removeEventListener('keydown', listener)
      stopRun()
    }
  }, [])
  return { progress, result, cursor, run }
}

function Brief({
  task,
  id,
  origin,
  inheritedStage,
}: TaskCode & { readonly inheritedStage: number | undefined }) {
  return (
    <div className={styles.brief}>
      {id !== null ? (
        <p>
          <b>{originWords[origin]}.</b> It is a separate draft, and runs only when you press Run.{' '}
          <a href={addressOf(task.name)}>Back to your code</a>
        </p>
      ) : inheritedStage !== undefined ? (
        <p>
          This is your code from stage {inheritedStage}. Go on with it, or{' '}
          <button type="button" onClick={() => drafts.replaceOwn(task.name, task.code)}>
            start from ours
          </button>
          .
        </p>
      ) : (
        <p>{task.brief}</p>
      )}
      {task.hint !== undefined && (
        <details>
          <summary>Hint</summary>
          {task.hint}
        </details>
      )}
    </div>
  )
}
