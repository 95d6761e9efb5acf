import { useCallback, useEffect, useState, useSyncExternalStore } from 'react'

import { lessonStore } from '../../store/lesson-store'
import type { ViewState } from '../../store/selection-store'
import { Dialogs } from '../dialogs/Dialogs'
import { FirstRunPage } from '../first-run/FirstRunPage'
import { isLessonAddress } from '../first-run/first-frame'
import type { FirstRun } from '../first-run/use-first-run'
import { DialogContext } from '../parts/Dialog'
import type { DialogName } from '../parts/Dialog'
import { Region, lazy } from '../parts/Region'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useIsPhone } from '../parts/use-media'
import { useFullScreen } from '../present/use-full-screen'
import styles from './App.module.css'
import { Header } from './Header'
import { useTheme } from './use-theme'
import { guardDoubleClicks, keepFocus } from './used-controls'

// A new visitor needs none of these before the first click.
const Screen = lazy(async () => ({ default: (await import('./Screen')).Screen }))
const LearnPage = lazy(async () => ({ default: (await import('../learn/LearnPage')).LearnPage }))
const LessonPage = lazy(async () => ({ default: (await import('../learn/LessonPage')).LessonPage }))
const LessonEditor = lazy(async () => ({
  default: (await import('../scenarios/LessonEditor')).LessonEditor,
}))
const Present = lazy(async () => ({ default: (await import('../present/Present')).Present }))
const FirstRunSlide = lazy(async () => ({
  default: (await import('../first-run/FirstRunSlide')).FirstRunSlide,
}))
const FirstRunProgress = lazy(async () => ({
  default: (await import('../first-run/use-first-run')).FirstRunProgress,
}))
const TracePage = lazy(async () => ({ default: (await import('../trace/TracePage')).TracePage }))
const OpenRun = lazy(async () => ({ default: (await import('../sharing/OpenRun')).OpenRun }))
const Notices = lazy(async () => ({ default: (await import('./Notices')).Notices }))
const Announcer = lazy(async () => ({ default: (await import('./Announcer')).Announcer }))

/** Each page, and how App.module.css arranges it. A slide has no header. */
const layouts = {
  landing: 'first-run',
  panels: 'screen',
  trace: 'screen',
  list: 'list',
  tour: 'slide',
  lesson: 'slide',
  editor: 'slide',
  present: 'slide',
} as const

function pageOf(view: ViewState, lesson: string | null, isEditing: boolean): keyof typeof layouts {
  if (view.trace !== null) return 'trace'
  if (!view.hasStarted) return 'landing'
  if (view.mode === 'learn') return isEditing ? 'editor' : lesson === null ? 'list' : 'lesson'
  if (view.isTouring && view.mode === 'sandbox') return 'tour'
  return view.isPresenting ? 'present' : 'panels'
}

/** Loads the page that an address most likely opens. On a slow network it resolves first, so that the app can say so. */
export async function preloadPage(address: URL): Promise<void> {
  const page = isLessonAddress(address)
    ? LessonPage
    : address.hash === '#/learn'
      ? LearnPage
      : Screen
  await Promise.race([page.preload(), new Promise((resolve) => setTimeout(resolve, 1000))])
}

const openLessonName = () => lessonStore.getState().name

/** The page of the place where the user is, with what all pages share. */
export function App() {
  const { viewStore } = useStores()
  // Read at once, so that the next key goes to the new lesson.
  const lesson = useSyncExternalStore(lessonStore.subscribe, openLessonName, openLessonName)
  const isEditing = useFrameStore(lessonStore, (state) => state.isEditing)
  const page = useFrameStore(viewStore, (view) => pageOf(view, lesson, isEditing))
  const isSlide = layouts[page] === 'slide'
  const isPresenting = useFrameStore(viewStore, (state) => state.isPresenting) && isSlide
  const isPhone = useIsPhone()
  const landings = useLandings(page === 'landing')
  const [firstRun, setFirstRun] = useState<FirstRun | null>(null)
  useEffect(() => {
    if (page === 'landing') for (const next of [FirstRunSlide, Screen]) void next.preload()
    if (page === 'list') void LessonPage.preload()
  }, [page])
  useFullScreen(isPresenting)
  useEffect(() => guardDoubleClicks(document), [])
  useEffect(() => keepFocus(document), [])
  const [dialog, setDialog] = useState<DialogName | null>(null)
  if (page === 'trace' && dialog !== null) setDialog(null)
  const close = useCallback(
    (name: DialogName) => setDialog((open) => (open === name ? null : open)),
    [],
  )
  useTheme()
  return (
    <DialogContext value={setDialog}>
      <div className={styles.app} data-page={layouts[page]}>
        {!isSlide && page !== 'trace' && (
          <Region name="The header" area="head">
            <Header isPlain={page === 'landing' || (page === 'list' && isPhone)} />
          </Region>
        )}
        {!isPresenting && (
          <Region name="The notices" area="notices" isSmall>
            <Notices />
          </Region>
        )}
        <Region
          key={page}
          name="The screen"
          area={page === 'landing' ? 'hero' : 'main'}
          loading={page !== 'panels' && <p className={styles.loading}>Loading…</p>}
        >
          {page === 'landing' && <FirstRunPage firstRun={firstRun} />}
          {page === 'tour' && firstRun?.isTold === true && <FirstRunSlide firstRun={firstRun} />}
          {page === 'list' && <LearnPage />}
          {page === 'lesson' && lesson !== null && <LessonPage name={lesson} />}
          {page === 'editor' && <LessonEditor name={lesson} />}
          {page === 'present' && <Present />}
          {page === 'panels' && <Screen />}
          {page === 'trace' && <TracePage />}
        </Region>
      </div>
      {landings > 0 && (
        <Region key={landings} name="The introduction">
          <FirstRunProgress onChange={setFirstRun} />
        </Region>
      )}
      <Region name="Opening links and files">
        {page !== 'trace' && <Announcer />}
        <OpenRun />
      </Region>
      <Dialogs open={dialog} onClose={close} />
    </DialogContext>
  )
}

/** How often the visitor has come to the first page. The introduction begins anew each time. */
function useLandings(isLanding: boolean): number {
  const [last, setLast] = useState({ isLanding, count: Number(isLanding) })
  if (last.isLanding !== isLanding) setLast({ isLanding, count: last.count + Number(isLanding) })
  return last.count
}
