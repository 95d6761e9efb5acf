import { useLayoutEffect, type CSSProperties, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { useStore } from 'zustand'

import { setPresenting } from '../../playground/store/navigate'
import { useStores } from '../parts/stores'
import { useFullScreen } from '../playground/present/use-full-screen'
import screenStyles from '../playground/screen/Screen.module.css'
import { StopPresenting } from '../playground/screen/StopPresenting'
import styles from './Trace.module.css'
import { TraceTimeBar } from './TraceTimeBar'
import type { CursorProps } from './use-cursor'

interface TracePresentProps extends CursorProps {
  readonly views: ReactNode
  readonly logs: ReactNode
  /** The sentence at the first error. */
  readonly finding: string | undefined
}

/** A trace in the layout of the sandbox's Present. It covers its page, which keeps what the user has typed. */
export function TracePresent({ cursor, views, logs, finding }: TracePresentProps) {
  useFullScreen(true)
  useLayoutEffect(() => {
    const focused = document.activeElement
    const covered = document.querySelectorAll(`body > :not([data-presenting])`)
    for (const element of covered) element.toggleAttribute('inert', true)
    return () => {
      for (const element of covered) element.removeAttribute('inert')
      if (focused instanceof HTMLElement) focused.focus()
    }
  }, [])
  const variables: CSSProperties & Record<'--servers', number> = {
    '--servers': cursor.run.servers.length,
  }
  return createPortal(
    <div className={`${screenStyles.screen} ${styles.present}`} data-presenting>
      <main className={screenStyles.main} style={variables} data-view={logs ? 'ring' : 'compare'}>
        <div className={`${screenStyles.stage} ${styles.main}`}>{views}</div>
        {logs && <div className={screenStyles.logs}>{logs}</div>}
        <div className={screenStyles.corner}>
          <StopPresenting />
        </div>
      </main>
      <TraceTimeBar cursor={cursor} finding={finding} />
    </div>,
    document.body,
  )
}

export function PresentButton() {
  const { viewStore } = useStores()
  return (
    <button type="button" title="Present (P)" onClick={() => setPresenting(viewStore, true)}>
      Present
    </button>
  )
}

export function useIsPresenting(): boolean {
  return useStore(useStores().viewStore, ({ route }) => route.isPresenting)
}
