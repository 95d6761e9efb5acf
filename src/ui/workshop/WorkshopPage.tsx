import { useEffect, useState, type ReactNode } from 'react'
import { useStore } from 'zustand'

import { formatRoute, workshopPage, type WorkshopPage as WorkshopRoute } from '../../route'
import courseStyles from '../course/pages/CourseList.module.css'
import learnStyles from '../course/pages/Learn.module.css'
import { Icon } from '../parts/Icon'
import { useStores } from '../parts/stores'
import { problemText } from '../parts/use-request'
import { TaskPage } from './TaskPage'
import styles from './Workshop.module.css'
import { unpackCode } from './code-transfer'
import { draftKey } from './drafts'
import { runStore } from './runs'
import { isServed, loadServedFailure } from './served-failure'
import { addressOf, drafts, parts, progressName, tasks, type Task } from './tasks'

/** The last chapter of Learn: the list of its tasks, or one of them. */
export function WorkshopPage({ route }: { readonly route: WorkshopRoute }) {
  const done = useDone()
  useFailureAfterReload(route)
  const key = draftKey(route.task ?? '', route.draft)
  const hasDraft = useStore(drafts.store, (all) => Object.hasOwn(all, key))
  const task = tasks.find(({ name }) => name === route.task)
  const inPart = tasks.filter(({ part }) => part === route.task)
  const next = inPart.find(({ name }) => !done.includes(progressName(name))) ?? inPart[0]
  if (task === undefined && next !== undefined) return <Forward task={next} code={null} />
  if (task === undefined)
    return <TaskList>{route.task && 'There is no task at this address.'}</TaskList>
  const { code } = route
  if (code !== null && !(isServed(code) && route.draft !== null && hasDraft))
    return <Forward key={code} task={task} code={code} />
  if (route.draft !== null && !hasDraft)
    return (
      <TaskList>
        This draft is stored in another browser. To pass code on, use “Copy link” under “File”.
      </TaskList>
    )
  return <TaskPage key={key} task={task} draftId={route.draft} />
}

/** A draft outlasts a reload, but its result doesn't. If `simulate --open` has ended, the draft is shown without one. */
function useFailureAfterReload({ task, draft, code }: WorkshopRoute): void {
  useEffect(() => {
    if (task === null || draft === null || code === null || !isServed(code)) return
    if (runStore.getState()[draftKey(task, draft)] === undefined)
      loadServedFailure(task, draft, code).catch(() => {})
  }, [task, draft, code])
}

function useDone(): readonly string[] {
  return useStore(useStores().viewStore, ({ lessonsDone }) => lessonsDone)
}

/** Redirects to a task. If the address carries or names code, it saves the code as a draft, and redirects to that. */
function Forward({ task, code }: { readonly task: Task; readonly code: string | null }) {
  const [problem, setProblem] = useState<string | null>(null)
  useEffect(() => {
    const { hash } = location
    async function open(): Promise<void> {
      const path = code !== null && isServed(code) ? code : null
      let id: string | null = null
      if (path !== null) id = await loadServedFailure(task.name, null, path)
      else if (code !== null) id = drafts.add(task.name, 'link', await unpackCode(code))
      if (location.hash === hash) location.replace(formatRoute(workshopPage(task.name, id, path)))
    }
    open().catch((error: unknown) => setProblem(problemText(error)))
  }, [task, code])
  return problem !== null && <TaskList>{problem}</TaskList>
}

interface TaskListProps {
  /** Why the list is shown instead of what the address names. */
  readonly children: ReactNode
}

function TaskList({ children }: TaskListProps) {
  const done = useDone()
  return (
    <main className={learnStyles.page}>
      <div className={`${learnStyles.middle} ${styles.list}`}>
        {children && (
          <p role="alert" className={styles.problem}>
            {children}
          </p>
        )}
        <h1>Write your own Raft</h1>
        <p className={courseStyles.intro}>
          Here Raft is your code: about 120 lines of JavaScript. It runs on servers that lose
          messages and crash. If it goes wrong, you see a short run that shows how.
        </p>
        {Object.entries(parts).map(([part, { title, about }]) => (
          <section key={part} className={courseStyles.chapter} aria-label={title}>
            <h2>{title}</h2>
            <p>{about}</p>
            <ol className={courseStyles.cards}>
              {tasks
                .filter((task) => task.part === part)
                .map((task) => (
                  <Card
                    key={task.name}
                    task={task}
                    isDone={done.includes(progressName(task.name))}
                  />
                ))}
            </ol>
          </section>
        ))}
      </div>
    </main>
  )
}

function Card({ task, isDone }: { readonly task: Task; readonly isDone: boolean }) {
  return (
    <li>
      <a className={courseStyles.card} href={addressOf(task.name)}>
        <span className={courseStyles.note}>
          {task.note}
          {isDone && (
            <span className={courseStyles.done}>
              <Icon name="ok" /> done
            </span>
          )}
        </span>
        <strong>{task.title}</strong>
      </a>
    </li>
  )
}
