import { useCallback, useEffect, useState } from 'react'
import { useStore } from 'zustand'

import type { DialogName } from '../../playground/store/selection-store'
import type { Page } from '../../route'
import type { FirstRun } from './first-run/use-first-run'
import { DialogContext } from '../parts/Dialog'
import { Region, lazy } from '../parts/Region'
import { useStores } from '../parts/stores'
import styles from './App.module.css'
import { Header } from '../controls/header/Header'
import { useTheme } from '../parts/use-theme'
import { partOf, viewOf } from './pages'

const FirstRunProgress = lazy(
  async () => (await import('./first-run/use-first-run')).FirstRunProgress,
)
const OpenRun = lazy(async () => (await import('./sharing/OpenRun')).OpenRun)
const Notices = lazy(async () => (await import('./Notices')).Notices)
const Announcer = lazy(async () => (await import('./Announcer')).Announcer)
const Overlays = lazy(async () => (await import('./Overlays')).Overlays)

/** Loads the code of a page. On a slow network it resolves first, so that the app can say that it is loading. */
export async function preloadPage(page: Page): Promise<void> {
  const loaded = Promise.all([partOf(page)?.preload(), Overlays.preload()])
  await Promise.race([loaded, new Promise((resolve) => setTimeout(resolve, 1000))])
}

/** The page of the place where the user is, with what all pages share. */
export function App() {
  const { viewStore } = useStores()
  // Both are read at once, so that the next key goes to the new page.
  const route = useStore(viewStore, (state) => state.route)
  const dialog = useStore(viewStore, (state) => state.dialog)
  const view = viewOf(route.page)
  const isPresenting = route.isPresenting && view.canPresent === true
  const landings = useLandings(route.page === 'intro')
  const [firstPage] = useState(route.page)
  const [firstRun, setFirstRun] = useState<FirstRun | null>(null)
  useEffect(() => {
    for (const part of view.next ?? []) void part.preload()
  }, [view])
  const open = useCallback((name: DialogName) => viewStore.setState({ dialog: name }), [viewStore])
  useTheme()
  return (
    <DialogContext value={open}>
      <div className={styles.app}>
        {!isPresenting && (
          <Region name="The header" area="head">
            <Header hasCluster={view.hasCluster === true} canPresent={view.canPresent === true} />
          </Region>
        )}
        {(!isPresenting || view.key === 'panels') && view.hidesNotices !== true && (
          <Region name="The notices" area="notices" isSmall>
            <Notices />
          </Region>
        )}
        <Region
          key={view.key ?? route.page}
          name="The screen"
          area="main"
          loading={view.key !== 'panels' && <p className={styles.loading}>Loading…</p>}
        >
          {view.draw(route, firstRun)}
        </Region>
      </div>
      {landings > 0 && (
        <Region key={landings} name="The introduction">
          <FirstRunProgress
            isFirstPage={firstPage === 'intro' && landings === 1}
            onChange={setFirstRun}
          />
        </Region>
      )}
      <Region name="Opening files">
        {view.isSilent !== true && <Announcer />}
        <OpenRun />
      </Region>
      <Region name="The dialogs">
        <Overlays dialog={dialog} isPresenting={isPresenting} />
      </Region>
    </DialogContext>
  )
}

/** How often the visitor has come to the first page. The introduction begins anew each time. */
function useLandings(isLanding: boolean): number {
  const [last, setLast] = useState({ isLanding, count: Number(isLanding) })
  if (last.isLanding !== isLanding) setLast({ isLanding, count: last.count + Number(isLanding) })
  return last.count
}
