import { useEffect } from 'react'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { weakMemoize } from '../../../core/lib/memoize'
import type { WrongAnswer } from '../../../linearizability/wrong-answers'
import { loadOnce } from '../../../runtime/cluster/task-queue'
import type { ClientVerdict } from '../../../playground/debug/verdicts/watch-clients'
import { useStores, type Stores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** The answers in the shown branch that are not linearizable, earliest first. They are found a moment later. */
export function useWrongAnswers(): readonly WrongAnswer[] {
  return useClientVerdict(({ wrong }) => wrong)
}

/** Reads the verdict on what clients saw. The first use loads and starts the check. */
export function useClientVerdict<T>(selector: (verdict: ClientVerdict) => T): T {
  const { store, start } = checkOf(useStores().cluster)
  useEffect(() => {
    const unknown = 'Not known: the checker could not be loaded.'
    start().catch(() => store.setState({ unknown }))
  }, [store, start])
  return useFrameStore(store, selector)
}

interface Check {
  readonly store: StoreApi<ClientVerdict>
  readonly start: () => Promise<void>
}

const checkOf = weakMemoize((cluster: Stores['cluster']): Check => {
  const store = createStore<ClientVerdict>(() => ({
    wrong: [],
    unknown: null,
    progress: 'behind',
    isCut: false,
  }))
  const start = loadOnce(async () => {
    const [{ watchClients }, { checkInWorker }] = await Promise.all([
      import('../../../playground/debug/verdicts/watch-clients'),
      import('../../../runtime/cluster/live/checker-thread'),
    ])
    watchClients({
      cluster,
      check: checkInWorker,
      onVerdict: (verdict) => store.setState(verdict),
    })
  })
  return { store, start }
})
