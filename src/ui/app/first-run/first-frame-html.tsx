import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'

import {
  clusterFromSettings,
  newHeader,
  defaultSettings,
} from '../../../runtime/cluster/reload/settings'
import { createStillCluster } from '../../../playground/store/still-cluster'
import { newWorld } from '../../../core/world/new-world'
import { App } from '../App'
import { StoresContext, openStores } from '../../parts/stores'
import { FirstSizeContext, type Size } from '../../parts/use-size'
import { HeroStage } from '../../picture/stage/HeroStage'

/** Any sizes of the picture on a large and on a small screen. `first-frame.ts` moves everything to its place. */
const large: Size = { width: 852, height: 852 }
const small: Size = { width: 350, height: 450 }

/**
 * The first page as HTML, with the world before its servers have started. The build puts it into `index.html`
 * (`vite.config.ts`), so that a new visitor sees it before any other file has arrived.
 */
export function firstFrameHtml(): string {
  const header = newHeader('', '', clusterFromSettings('', defaultSettings))
  const stores = openStores(createStillCluster(newWorld(header)), {
    route: { page: 'intro', isPresenting: false },
  })
  const draw = (size: Size, part: ReactNode) =>
    renderToStaticMarkup(
      <FirstSizeContext value={size}>
        <StoresContext value={stores}>{part}</StoresContext>
      </FirstSizeContext>,
    )
  const page = draw(large, <App />)
  const smallStage = draw(small, <HeroStage />)
  const html = `<div id="first-frame" hidden inert>${page}<template>${smallStage}</template></div>`
  // The page's policy allows styles only from files and scripts.
  return html.replaceAll(/ style="[^"]*"/g, '')
}
