import { useEffect } from 'react'
import { createStore, type StoreApi } from 'zustand/vanilla'

import { weakMemoize } from '../../../core/lib/memoize'
import type { WrongAnswer } from '../../../linearizability/wrong-answers'
import { loadOnce } from '../../../runtime/cluster/task-queue'
import type { ClientVerdict } from '../../../playground/debug/verdicts/watch-clients'
import { useStores, type Stores } from '../../parts/stores'
import { useFrameStore, type ReadableStore } from '../../parts/use-frame-store'

/** The answers in the shown branch that are not linearizable, earliest first. They are found a moment later. */
export function useWrongAnswers(): readonly WrongAnswer[] {
  return useClientVerdict(({ wrong }) => wrong)
}

/** Reads the verdict on what clients saw. The first use loads and starts the check. */
export function useClientVerdict<T>(selector: (verdict: ClientVerdict) => T): T {
  const { store, start } = checkOf(useStores().cluster)
  useEffect(start, [start])
  return useFrameStore(store, selector)
}

/** The same answers for a reader outside React. The first subscriber starts the check. */
export function wrongAnswersIn(cluster: Stores['cluster']): ReadableStore<readonly WrongAnswer[]> {
  const { store, start } = checkOf(cluster)
  return {
    getState: () => store.getState().wrong,
    subscribe(listener) {
      start()
      return store.subscribe(listener)
    },
  }
}

interface Check {
  readonly store: StoreApi<ClientVerdict>
  readonly start: () => void
}

const checkOf = weakMemoize((cluster: Stores['cluster']): Check => {
  const store = createStore<ClientVerdict>(() => ({
    wrong: [],
    unknown: null,
    progress: 'behind',
    isCut: false,
  }))
  const load = loadOnce(async () => {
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
  const unknown = 'Not known: the checker could not be loaded.'
  return { store, start: () => void load().catch(() => store.setState({ unknown })) }
})
