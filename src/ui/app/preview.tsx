import { createRoot } from 'react-dom/client'

import { createStillCluster } from '../../playground/testing/still-cluster'
import { sampleChange } from '../../core/world/testing/sample-change'
import { sampleWorld } from '../../core/world/testing/sample-world'
import { StoresContext, openStores } from '../parts/stores'
import { App } from './App'

/**
 * Shows the page with a sample state and no cluster, for work on the design: `?preview`, `?preview=first` or
 * `?preview=change`.
 */
export function preview(root: HTMLElement): void {
  const wanted = new URLSearchParams(location.search).get('preview')
  const cluster = createStillCluster(wanted === 'change' ? sampleChange() : sampleWorld())
  const stores = openStores(cluster, {
    route: { page: wanted === 'first' ? 'intro' : 'sandbox', isPresenting: false },
  })
  createRoot(root).render(
    <StoresContext value={stores}>
      <App />
    </StoresContext>,
  )
}
