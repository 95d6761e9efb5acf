import { useEffect, type ReactNode } from 'react'
import { useStore } from 'zustand'

import { formatRoute, workshopPage, type WorkshopPage as WorkshopRoute } from '../../../route'
import { Card, ListPage, ListSection, useDone } from '../../../ui/course/pages/CourseList'
import { problemText } from '../../../ui/parts/problem-text'
import courseStyles from '../../../ui/course/pages/CourseList.module.css'
import { useAsync } from '../../../ui/parts/use-async'
import { usePageTitle } from '../../../ui/parts/use-page-title'
import { TaskPage } from './TaskPage'
import styles from './Workshop.module.css'
import { unpackCode } from './code-transfer'
import { draftKey } from './drafts'
import { runStore } from './runs'
import { isServed, loadServedFailure } from './served-failure'
import { addressOf, drafts, parts, progressName, tasks, type Task } from './tasks'

/** The workshop: the list of its tasks, or one of them. */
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

/** Redirects to a task. If the address carries or names code, it saves the code as a draft, and redirects to that. */
function Forward({ task, code }: { readonly task: Task; readonly code: string | null }) {
  async function open(): Promise<undefined> {
    const { hash } = location
    const path = code !== null && isServed(code) ? code : null
    let id: string | null = null
    if (path !== null) id = await loadServedFailure(task.name, null, path)
    else if (code !== null) id = drafts.add(task.name, 'link', await unpackCode(code))
    if (location.hash === hash) location.replace(formatRoute(workshopPage(task.name, id, path)))
  }
  const problem = useAsync([task, code], () => open().catch(problemText))
  return problem !== undefined && <TaskList>{problem}</TaskList>
}

/** The children say why the list is shown instead of what the address names. */
function TaskList({ children }: { readonly children: ReactNode }) {
  usePageTitle('Workshop')
  return (
    <ListPage>
      {children && (
        <p role="alert" className={styles.problem}>
          {children}
        </p>
      )}
      <h1>Write your own Raft</h1>
      <p className={courseStyles.intro}>
        Here Raft is your code: about 120 lines of JavaScript. It runs on servers that lose messages
        and crash. If it goes wrong, you see a short run that shows how.
      </p>
      {Object.entries(parts).map(([part, words]) => (
        <ListSection key={part} {...words}>
          {tasks
            .filter((task) => task.part === part)
            .map(({ name, note, title }) => (
              <Card
                key={name}
                href={addressOf(name)}
                mark={progressName(name)}
                {...{ note, title }}
              />
            ))}
        </ListSection>
      ))}
    </ListPage>
  )
}
