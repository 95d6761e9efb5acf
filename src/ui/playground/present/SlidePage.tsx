import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react'

import { setPresenting } from '../../../playground/store/navigate'
import { useShortcuts, type StepKeys } from '../../actions/use-shortcuts'
import { PageBar } from '../../controls/header/PageBar'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { SafetyVerdict } from '../../controls/verdicts/Verdicts'
import { Slide, type SlideContent } from './Slide'
import styles from './SlidePage.module.css'
import { useIsPresenting } from './use-full-screen'

const Inspect = lazy(async () => (await import('./Inspect')).Inspect)

interface SlidePageProps extends SlideContent {
  readonly title: string
  /** Draws the buttons beside the title, and gets the function that opens Inspect. Present leaves them out. */
  readonly tools?: (inspect: () => void) => ReactNode
  readonly keys?: StepKeys
  /** The slide that Inspect continues on real servers, once it stands still. Otherwise null. */
  readonly restingSlide?: number | null
  /** Called when Inspect has closed and time is paused. */
  readonly onInspected?: () => void
  readonly children?: ReactNode
}

/** A slide that fills the page, with its title, its tools and the page's keys. All details are behind Inspect. */
export function SlidePage(props: SlidePageProps) {
  const { title, tools, keys, restingSlide = null, onInspected, ...slide } = props
  const isPresenting = useIsPresenting()
  const [isInspecting, setInspecting] = useState(false)
  const hasDetails = isInspecting && !isPresenting
  useServersAt(hasDetails ? restingSlide : null)
  usePauseAfter(hasDetails, onInspected)
  // The verdict is about the page's servers, so it waits until they are in the picture.
  const isLive = slide.still == null && slide.view !== 'none' && slide.banner == null
  useShortcuts(keys && { ...keys, isWatched: keys.isWatched === true && !hasDetails })
  const bar = (
    <SlideBar title={title} verdict={isLive && <SafetyVerdict />}>
      {hasDetails && (
        <button type="button" onClick={() => setInspecting(false)}>
          Stop inspecting
        </button>
      )}
      {tools?.(() => setInspecting(true))}
    </SlideBar>
  )
  return (
    <main className={styles.page} data-inspecting={hasDetails}>
      <Slide {...slide} size={isPresenting ? 'hall' : 'page'} heading={bar} />
      {hasDetails && (
        <Region name="The inspector">
          <Inspect />
        </Region>
      )}
    </main>
  )
}

/** In the deck's recording, Inspect would list the later slides, and Play would give them away. */
function useServersAt(slide: number | null): void {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  useEffect(() => {
    if (slide !== null && cluster.state().moment !== null) run(() => cluster.fork())
  }, [slide, cluster, run])
}

/** Only Inspect has a Pause button, so time stops when it closes. */
function usePauseAfter(isOpen: boolean, onPaused: (() => void) | undefined): void {
  const { cluster, clusterStore } = useStores()
  const { run } = useRequest('notice')
  const wasOpen = useRef(isOpen)
  const pause = useEffectEvent(() =>
    run(async () => {
      const { moment, isPausedByMove } = cluster.state()
      const isRunning = moment === null && (clusterStore.getState().world?.perMille ?? 0) > 0
      if (isRunning || isPausedByMove) await cluster.request({ type: 'pause' })
      onPaused?.()
    }),
  )
  useEffect(() => {
    if (wasOpen.current && !isOpen) pause()
    wasOpen.current = isOpen
  }, [isOpen])
}

interface SlideBarProps {
  readonly title: string
  readonly verdict?: ReactNode
  readonly children?: ReactNode
}

/** The bar of a page that can be presented. In Present, the way out takes the place of its tools. */
export function SlideBar({ title, verdict, children }: SlideBarProps) {
  const { viewStore } = useStores()
  const stop = (
    <button
      type="button"
      title="Stop presenting (P)"
      onClick={() => setPresenting(viewStore, false)}
    >
      Stop presenting
    </button>
  )
  return (
    <PageBar title={title}>
      {verdict}
      {useIsPresenting() ? stop : children}
    </PageBar>
  )
}
