import { useLayoutEffect, type ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { useStore } from 'zustand'

import type { Move } from '../../../playground/debug/debugger'
import { setPresenting } from '../../../playground/store/navigate'
import { useMoveKeys } from '../../../ui/controls/time/use-move-keys'
import { useStores } from '../../../ui/parts/stores'
import { useFullScreen, useIsPresenting } from '../../../ui/playground/present/use-full-screen'
import screenStyles from '../../../ui/playground/screen/Screen.module.css'
import styles from './Trace.module.css'

/** Present for Check and the workshop. It covers its page, which keeps what the user has typed. */
export function Presentation({ children }: { readonly children: ReactNode }) {
  useFullScreen(true)
  useLayoutEffect(() => {
    const focused = document.activeElement
    // An inert live region would say nothing, and an inert dialog that opens would block the whole page.
    const covered = document.querySelectorAll(
      'body > :not([data-presenting]) > :not([data-announcer], dialog)',
    )
    for (const element of covered) element.toggleAttribute('inert', true)
    return () => {
      for (const element of covered) element.removeAttribute('inert')
      if (focused instanceof HTMLElement) focused.focus()
    }
  }, [])
  return createPortal(
    <div className={`${screenStyles.screen} ${styles.present}`} data-presenting>
      {children}
    </div>,
    document.body,
  )
}

/** The keys of Check and the workshop: those for Present and the help, and any that move through a trace. */
export function usePageKeys(
  move: ((to: Move) => void) | null = null,
  others: Readonly<Record<string, () => void>> = {},
  isPlaying = false,
): void {
  const { viewStore } = useStores()
  const hasKeys = useStore(viewStore, (state) => state.hasKeys)
  const isPresenting = useIsPresenting()
  const present = () => setPresenting(viewStore, !isPresenting)
  const keys = { ...others, present, help: () => viewStore.setState({ dialog: 'help' }) }
  const talk = isPresenting ? { turn: move, isPresenting, needsSpace: isPlaying } : null
  useMoveKeys(move, hasKeys, keys, talk)
}
