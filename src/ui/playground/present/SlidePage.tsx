import { useState, type ReactNode } from 'react'

import { setPresenting } from '../../../playground/store/navigate'
import { useShortcuts, type StepKeys } from '../../actions/use-shortcuts'
import { Menu } from '../../controls/header/Header'
import { Icon } from '../../parts/Icon'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { SafetyVerdict } from '../../picture/verdicts/Verdicts'
import { Slide, type SlideContent } from '../../picture/slide/Slide'
import styles from './SlidePage.module.css'

const Inspect = lazy(async () => ({ default: (await import('./Inspect')).Inspect }))

interface SlidePageProps extends SlideContent {
  readonly title: string
  /** Before the title: the way out. */
  readonly exit?: ReactNode
  /** Buttons of the top bar. Present leaves them out. */
  readonly tools?: ReactNode
  readonly keys?: StepKeys
  readonly children?: ReactNode
}

/** A slide that fills the page, with a top bar and the page's keys. All details are behind Inspect. */
export function SlidePage({ title, exit, tools, keys, ...slide }: SlidePageProps) {
  const { viewStore } = useStores()
  const isPresenting = useFrameStore(viewStore, (state) => state.route.isPresenting)
  const [isInspecting, setInspecting] = useState(false)
  const hasDetails = isInspecting && !isPresenting
  // The verdict is about the page's servers, so it waits until they are in the picture.
  const isLive = slide.still == null && slide.view !== 'none'
  useShortcuts(keys)
  const bar = (
    <div className={styles.bar}>
      {!isPresenting && exit}
      <h1>{title}</h1>
      <div className={styles.verdict}>{isLive && <SafetyVerdict />}</div>
      {isPresenting ? (
        <button
          type="button"
          aria-label="Stop presenting"
          title="Stop presenting (Esc)"
          onClick={() => setPresenting(viewStore, false)}
        >
          <Icon name="close" />
        </button>
      ) : (
        <>
          {tools}
          <button
            type="button"
            aria-expanded={hasDetails}
            onClick={() => setInspecting(!hasDetails)}
          >
            Inspect
          </button>
          <Menu />
        </>
      )}
    </div>
  )
  return (
    <main className={styles.page} data-inspecting={hasDetails}>
      <Slide {...slide} size={isPresenting ? 'hall' : 'page'} bar={bar} />
      {hasDetails && (
        <Region name="The inspector">
          <Inspect />
        </Region>
      )}
    </main>
  )
}
