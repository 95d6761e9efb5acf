import { use } from 'react'
import { useStore } from 'zustand'

import { hasOwnRun, isLinked, sectionOf, type Page } from '../../route'
import { WaitingPage } from './first-run/WaitingPage'
import { Region, lazy } from '../parts/Region'
import { ReopeningContext, useStores } from '../parts/stores'
import styles from './App.module.css'
import { Header } from '../controls/header/Header'
import { useSectionTitle } from '../parts/use-page-title'
import { useTheme } from '../parts/use-theme'
import { Announcer } from './Announcer'
import { NotSaved } from './NotSaved'
import { Overlays } from './Overlays'
import { viewOf } from './pages'
import { OpenRun } from './sharing/OpenRun'

// Lazy, so that the first frame in the HTML has no alert: a lesson's still would make way for it.
const Notices = lazy(async () => (await import('./Notices')).Notices)

/** The page of the place where the user is, with what all pages share. */
export function App() {
  const { viewStore, place } = useStores()
  const isReopening = use(ReopeningContext)
  // Read at once, so that the next key goes to the new page.
  const route = useStore(viewStore, (state) => state.route)
  const view = viewOf(route.page)
  const isPresenting = route.isPresenting && view.canPresent === true
  const isWaiting = isReopening && view.hasCluster === true && !hasOwnRun(route)
  useTheme()
  useSectionTitle(sectionOf(route))
  return (
    <>
      <div className={styles.app}>
        {!isPresenting && (
          <Region name="The header" area="head">
            <Header
              hasCluster={view.hasCluster === true && !isWaiting}
              canPresent={view.canPresent === true}
            />
          </Region>
        )}
        <NotSaved />
        {(!isPresenting || view.key === 'panels') && view.hidesNotices !== true && (
          <Region name="The notices" area="notices" isSmall>
            <Notices />
          </Region>
        )}
        <Region
          key={`${view.key ?? route.page} ${place?.visit}`}
          name="The screen"
          area="main"
          loading={<Loading page={route} />}
        >
          {isWaiting ? <p className={styles.loading}>Opening your run…</p> : view.draw(route)}
        </Region>
      </div>
      <Announcer />
      <Region name="Opening files">
        <OpenRun />
      </Region>
      <Region name="The dialogs">
        <Overlays isPresenting={isPresenting} />
      </Region>
    </>
  )
}

/** Stands for a page until its code has arrived. A link keeps one picture until its run is shown. */
export function Loading({ page }: { readonly page: Page }) {
  const isOfLink = page.page === 'lesson' ? isLinked(page.name) : hasOwnRun(page)
  if (isOfLink) return <WaitingPage />
  return viewOf(page.page).key !== 'panels' && <p className={styles.loading}>Loading…</p>
}
