import type { EditorView } from '@codemirror/view'
import { useEffect, useEffectEvent, useMemo, useState } from 'react'
import { flushSync } from 'react-dom'
import { useStore } from 'zustand'

import { PageBar } from '../../../ui/controls/header/PageBar'
import { PresentButton } from '../../../ui/controls/header/Header'
import { goToPlace } from '../../../ui/parts/editor/text-editor'
import paneStyles from '../../../ui/parts/Panes.module.css'
import { Icon } from '../../../ui/parts/Icon'
import { isCtrlKey } from '../../../ui/parts/pressed-key'
import { TabPanel, Tabs } from '../../../ui/parts/Tabs'
import { useStores } from '../../../ui/parts/stores'
import { useDocumentEvent } from '../../../ui/parts/use-document-event'
import { useFrameStore } from '../../../ui/parts/use-frame-store'
import { useMedia } from '../../../ui/parts/use-media'
import { Api, TaskRules } from './Reference'
import { CodePane } from './CodePane'
import { FileMenu } from './FileMenu'
import { CodeContext } from './MoveList'
import { ResultPane } from './ResultPane'
import { Variables } from './Variables'
import styles from './Workshop.module.css'
import { draftKey } from './drafts'
import { moveCursor } from './move-cursor'
import { notRun, runStore, startRun, stopRun, updateRun } from './runs'
import {
  completesTask,
  firstTab,
  isUneditedExercise,
  jobOf,
  openedCode,
  type OpenedCode,
} from './task-code'
import { addressOf, drafts, markDone, originWords, type Task, type TaskCode } from './tasks'

const tabs = [
  { id: 'code', words: 'Code' },
  { id: 'result', words: 'Result' },
  { id: 'task', words: 'Task' },
  { id: 'api', words: 'API' },
] as const

interface TaskPageProps {
  readonly task: Task
  readonly draftId: string | null
}

/** The code beside its result. On a narrow screen, the code is one more tab. */
export function TaskPage({ task, draftId }: TaskPageProps) {
  const { code, isSaved, ...source } = openedCode(task, draftId, useStore(drafts.store))
  const isWide = useMedia('(width >= 60rem)')
  const [chosen, setTab] = useState(() => firstTab(code, hasResult(code)))
  const tab = isWide && chosen === 'code' ? 'result' : chosen
  const [editor, setEditor] = useState<EditorView | null>(null)
  const { run, ...outcome } = useRun(code, () => setTab('result'))
  const { progress, result, cursor } = outcome

  function showLine(line: number): void {
    flushSync(() => setTab('code'))
    if (editor !== null) goToPlace(editor, line, Infinity)
  }

  const showsFailure = tab === 'result' && progress === null && cursor !== null
  const variables = cursor !== null && <Variables cursor={cursor} />
  const tabList = (
    <Tabs
      name="pane"
      label="Panes"
      className={paneStyles.tabs}
      tabs={isWide ? tabs.slice(1) : tabs}
      chosen={tab}
      onChoose={setTab}
    />
  )
  return (
    <main className={styles.task} data-tab={tab}>
      <PageBar title={`${task.note}: ${task.title}`}>
        {showsFailure && <PresentButton />}
        <FileMenu {...code} />
        <RunButton isRunning={progress !== null} onRun={run} />
      </PageBar>
      <Brief {...code} {...source} />
      {!isWide && tabList}
      <CodeContext value={{ ran: result?.code ?? '', edited: code.text, onLine: showLine }}>
        <CodePane
          {...code}
          isSaved={isSaved}
          editor={editor}
          {...outcome}
          isShown={isWide || tab === 'code'}
          onOpen={setEditor}
        >
          {isWide && variables}
        </CodePane>
        {isWide && tabList}
        <TabPanel name="pane" chosen={tab} tabIndex={0} className={styles.pane} key={tab}>
          {tab === 'result' && (
            <ResultPane {...code} {...outcome}>
              {!isWide && variables}
            </ResultPane>
          )}
          {tab === 'task' && <TaskRules task={task} />}
          {tab === 'api' && <Api />}
        </TabPanel>
      </CodeContext>
      <p role="status" className="vh">
        {result && `${result.title}. ${result.text}`}
      </p>
    </main>
  )
}

function hasResult({ task, id }: TaskCode): boolean {
  const { result } = runStore.getState()[draftKey(task.name, id)] ?? notRun
  return result !== null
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

/** Runs the code on request and on Ctrl Enter. An unedited exercise also runs when the page opens. */
function useRun(code: TaskCode, onRun: () => void) {
  const { task, id, text } = code
  const { viewStore } = useStores()
  const key = draftKey(task.name, id)
  const { progress, result, move } = useFrameStore(runStore, (all) => all[key] ?? notRun)
  const failure = result?.failure ?? null
  const cursor = useMemo(
    () => failure && moveCursor(failure, move, (next) => updateRun(key, { move: next })),
    [failure, move, key],
  )

  function start(): void {
    void startRun(key, text, jobOf(code)).then((hasPassed) => {
      if (completesTask(code, hasPassed)) markDone(viewStore, task)
    })
  }

  function run(): void {
    // A save that was refused is tried again, because a run that takes all memory can crash the tab.
    if (drafts.store.getState()[key]?.isSaved === false) drafts.save({ ...code, task: task.name })
    onRun()
    start()
  }

  const onOpen = useEffectEvent(() => {
    if (isUneditedExercise(code) && result === null) start()
  })
  useDocumentEvent('keydown', (event) => {
    if (!isCtrlKey(event, 'Enter') || event.repeat) return
    event.preventDefault()
    run()
  })
  useEffect(() => {
    onOpen()
    return () => stopRun()
  }, [])
  return { progress, result, cursor, run }
}

type BriefProps = TaskCode & Pick<OpenedCode, 'inheritedStage' | 'newer'>

function Brief(props: BriefProps) {
  const { task } = props
  return (
    <div className={styles.brief}>
      <Introduction {...props} />
      {task.hint !== undefined && (
        <details>
          <summary>Hint</summary>
          {task.hint}
        </details>
      )}
    </div>
  )
}

/** Says where the code comes from, or else what to do with it. */
function Introduction({ task, id, origin, inheritedStage, newer }: BriefProps) {
  if (id !== null)
    return (
      <p>
        <b>{originWords[origin]}.</b> It is a separate draft, and runs only when you press Run.{' '}
        <a href={addressOf(task.name)}>Back to your code</a>
      </p>
    )
  if (newer !== undefined)
    return (
      <p>
        <b>Your code of stage {newer.stage} is newer than this.</b>{' '}
        <button type="button" onClick={() => drafts.replaceOwn(task.name, newer.text)}>
          Use the newer code
        </button>
        . This version then stays under File.
      </p>
    )
  if (inheritedStage === undefined) return <p>{task.brief}</p>
  return (
    <p>
      This is your code from stage {inheritedStage}. Go on with it, or{' '}
      <button type="button" onClick={() => drafts.replaceOwn(task.name, task.code)}>
        start from ours
      </button>
      .
    </p>
  )
}
