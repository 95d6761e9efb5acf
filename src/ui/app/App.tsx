import { useCallback, useEffect, useState, useSyncExternalStore } from 'react'

import { closeDialog } from '../../playground/store/navigate'
import type { Page, Route } from '../../route'
import type { DialogName, ViewState, ViewStore } from '../../playground/store/selection-store'
import { Dialogs } from './dialogs/Dialogs'
import { FirstRunPage } from './first-run/FirstRunPage'
import type { FirstRun } from './first-run/use-first-run'
import { DialogContext } from '../parts/Dialog'
import { Region, lazy } from '../parts/Region'
import { useStores } from '../parts/stores'
import { useIsPhone } from '../parts/use-media'
import { useFullScreen } from '../playground/present/use-full-screen'
import styles from './App.module.css'
import { Header } from '../controls/header/Header'
import { useTheme } from '../parts/use-theme'
import { guardDoubleClicks, keepFocus } from './used-controls'

// A new visitor needs none of these before the first click.
const Screen = lazy(async () => ({ default: (await import('../playground/screen/Screen')).Screen }))
const LearnPage = lazy(async () => ({
  default: (await import('../course/pages/LearnPage')).LearnPage,
}))
const LessonPage = lazy(async () => ({
  default: (await import('../course/lesson/LessonPage')).LessonPage,
}))
const Figure2Page = lazy(async () => ({
  default: (await import('../course/pages/Figure2Page')).Figure2Page,
}))
const ExamPage = lazy(async () => ({ default: (await import('../course/exam/ExamPage')).ExamPage }))
const WholeCourse = lazy(async () => ({
  default: (await import('../course/pages/WholeCourse')).WholeCourse,
}))
const SolutionPage = lazy(async () => ({
  default: (await import('../course/pages/SolutionPage')).SolutionPage,
}))
const LessonEditor = lazy(async () => ({
  default: (await import('../course/editor/LessonEditor')).LessonEditor,
}))
const Present = lazy(async () => ({
  default: (await import('../playground/present/Present')).Present,
}))
const FirstRunSlide = lazy(async () => ({
  default: (await import('./first-run/FirstRunSlide')).FirstRunSlide,
}))
const FirstRunProgress = lazy(async () => ({
  default: (await import('./first-run/use-first-run')).FirstRunProgress,
}))
const TracePage = lazy(async () => ({ default: (await import('../judge/TracePage')).TracePage }))
const WorkshopPage = lazy(async () => ({
  default: (await import('../workshop/WorkshopPage')).WorkshopPage,
}))
const LinkPage = lazy(async () => ({ default: (await import('./sharing/LinkPage')).LinkPage }))
const OpenRun = lazy(async () => ({ default: (await import('./sharing/OpenRun')).OpenRun }))
const Notices = lazy(async () => ({ default: (await import('./Notices')).Notices }))
const Announcer = lazy(async () => ({ default: (await import('./Announcer')).Announcer }))

/** Each page, and how App.module.css arranges it. A slide has no header. */
const layouts = {
  intro: 'first-run',
  panels: 'screen',
  trace: 'screen',
  lessons: 'list',
  figure2: 'list',
  solution: 'list',
  wholeCourse: 'list',
  workshop: 'list',
  tour: 'slide',
  lesson: 'slide',
  exam: 'slide',
  edit: 'slide',
  present: 'slide',
  link: 'slide',
} as const

function pageOf({ page, isPresenting }: Route): keyof typeof layouts {
  if (page !== 'sandbox' && page !== 'debug') return page
  return isPresenting ? 'present' : 'panels'
}

/** The state of the user's own cluster doesn't belong above pictures of other servers. */
function hasPlainHeader(page: keyof typeof layouts, isPhone: boolean): boolean {
  return page === 'intro' || page === 'wholeCourse' || (layouts[page] === 'list' && isPhone)
}

/** Loads the page that an address most likely opens. On a slow network it resolves first, so that the app can say so. */
export async function preloadPage(named: Page | null): Promise<void> {
  const parts = { lesson: LessonPage, lessons: LearnPage, link: LinkPage }
  const part = Object.entries(parts).find(([page]) => page === named?.page)?.[1] ?? Screen
  await Promise.race([part.preload(), new Promise((resolve) => setTimeout(resolve, 1000))])
}

/** The page of the place where the user is, with what all pages share. */
export function App() {
  const { viewStore } = useStores()
  // Both are read at once, so that the next key goes to the new page.
  const route = useStoreNow(viewStore, (view) => view.route)
  const dialog = useStoreNow(viewStore, (view) => view.dialog)
  const page = pageOf(route)
  const isSlide = layouts[page] === 'slide'
  const isPresenting = route.isPresenting && isSlide
  const isPhone = useIsPhone()
  const landings = useLandings(page === 'intro')
  const [firstRun, setFirstRun] = useState<FirstRun | null>(null)
  useEffect(() => {
    if (page === 'intro') for (const next of [FirstRunSlide, Screen]) void next.preload()
    if (page === 'lessons') void LessonPage.preload()
    if (page === 'link') void Screen.preload()
  }, [page])
  useFullScreen(isPresenting)
  useEffect(() => guardDoubleClicks(document), [])
  useEffect(() => keepFocus(document), [])
  const open = useCallback((name: DialogName) => viewStore.setState({ dialog: name }), [viewStore])
  useTheme()
  return (
    <DialogContext value={open}>
      <div className={styles.app} data-page={layouts[page]}>
        {!isSlide && page !== 'trace' && page !== 'workshop' && (
          <Region name="The header" area="head">
            <Header isPlain={page === 'solution' || hasPlainHeader(page, isPhone)} />
          </Region>
        )}
        {!isPresenting && page !== 'link' && (
          <Region name="The notices" area="notices" isSmall>
            <Notices />
          </Region>
        )}
        <Region
          key={page}
          name="The screen"
          area={page === 'intro' ? 'hero' : 'main'}
          loading={page !== 'panels' && <p className={styles.loading}>Loading…</p>}
        >
          {page === 'intro' && <FirstRunPage firstRun={firstRun} />}
          {page === 'tour' && firstRun?.isTold === true && <FirstRunSlide firstRun={firstRun} />}
          {page === 'lessons' && <LearnPage />}
          {route.page === 'lesson' && <LessonPage name={route.name} />}
          {route.page === 'edit' && <LessonEditor name={route.name} step={route.step} />}
          {route.page === 'figure2' && <Figure2Page line={route.line} />}
          {route.page === 'exam' && <ExamPage route={route} />}
          {page === 'wholeCourse' && <WholeCourse />}
          {route.page === 'solution' && <SolutionPage key={route.fragment} link={route.fragment} />}
          {page === 'present' && <Present />}
          {page === 'panels' && <Screen />}
          {route.page === 'trace' && <TracePage route={route} />}
          {route.page === 'workshop' && <WorkshopPage route={route} />}
          {route.page === 'link' && <LinkPage key={route.link} link={route} />}
        </Region>
      </div>
      {landings > 0 && (
        <Region key={landings} name="The introduction">
          <FirstRunProgress onChange={setFirstRun} />
        </Region>
      )}
      <Region name="Opening files">
        {!['trace', 'workshop', 'link'].includes(page) && <Announcer />}
        <OpenRun />
      </Region>
      <Dialogs open={dialog} onClose={(name) => closeDialog(viewStore, name)} />
    </DialogContext>
  )
}

function useStoreNow<T>(view: ViewStore, selector: (state: ViewState) => T): T {
  const read = () => selector(view.getState())
  return useSyncExternalStore(view.subscribe, read, read)
}

/** How often the visitor has come to the first page. The introduction begins anew each time. */
function useLandings(isLanding: boolean): number {
  const [last, setLast] = useState({ isLanding, count: Number(isLanding) })
  if (last.isLanding !== isLanding) setLast({ isLanding, count: last.count + Number(isLanding) })
  return last.count
}
