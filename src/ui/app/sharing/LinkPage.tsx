import { useEffect, useState } from 'react'

import { navigate } from '../../../playground/store/navigate'
import type { LinkPage as Link } from '../../../route'
import { Logo } from '../../parts/Icon'
import { problemText } from '../../parts/problem-text'
import { useStores } from '../../parts/stores'
import { usePageTitle } from '../../parts/use-page-title'
import plain from '../../parts/PlainPage.module.css'
import { WaitingPage, openingText } from '../first-run/WaitingPage'
import styles from './OpenRun.module.css'
import { openLink } from './open-link'

/** Opens a link. Until its run is ready, the page shows five servers and the progress, or why the link can't be opened. */
export function LinkPage({ link }: { readonly link: Link }) {
  const { viewStore } = useStores()
  const { done, problem } = useLink(link)
  const title = problem === null ? openingText : 'This link could not be opened.'
  usePageTitle(title)
  if (problem === null) return <WaitingPage done={done} />
  return (
    <main className={`${plain.page} ${styles.link}`}>
      <Logo />
      <h1>{title}</h1>
      <p role="alert">{problem}</p>
      <button
        type="button"
        className="btn ink"
        onClick={() => navigate(viewStore, { page: 'sandbox' })}
      >
        Open the sandbox
      </button>
    </main>
  )
}

interface LinkState {
  /** From 0 to 1, or null if it is not known. */
  readonly done: number | null
  readonly problem: string | null
}

export function useLink({ kind, link }: Link): LinkState {
  const stores = useStores()
  const [state, setState] = useState<LinkState>({ done: null, problem: null })
  useEffect(() => {
    const onProgress = (done: number) =>
      setState((before) => ({ done: Math.max(done, before.done ?? 0), problem: null }))
    openLink({ page: 'link', kind, link }, stores, onProgress).catch((error: unknown) => {
      stores.place?.noteFailure()
      setState({ done: null, problem: problemText(error) })
    })
  }, [kind, link, stores])
  return state
}
