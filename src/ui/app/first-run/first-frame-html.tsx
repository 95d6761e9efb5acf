import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'

import { newWorld } from '../../../core/world/new-world'
import {
  clusterFromSettings,
  newHeader,
  defaultSettings,
} from '../../../runtime/cluster/reload/settings'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { App } from '../App'
import { StoresContext, openStores } from '../../parts/stores'
import { FirstSizeContext, type Size } from '../../parts/use-size'
import { WaitingPage } from './WaitingPage'

/** Any size of the picture. `first-frame.ts` moves everything to its place. */
const size: Size = { width: 640, height: 640 }

/**
 * The first page as HTML, with the world before its servers have started. The build puts it into `index.html`
 * (`scripts/site-build.ts`), so that a new visitor sees it before any other file has arrived. A template has the
 * page that takes its place for a link, and for a visitor who returns.
 */
export function firstFrameHtml(): string {
  const header = newHeader('', '', clusterFromSettings('', defaultSettings))
  const stores = openStores(openSimulatedCluster(header), {
    route: { page: 'intro', isPresenting: false },
  })
  // A simulated cluster starts its servers at once, and the visitor's have yet to start.
  stores.clusterStore.setState({ world: newWorld(header) })
  const draw = (page: ReactNode) =>
    renderToStaticMarkup(
      <FirstSizeContext value={size}>
        <StoresContext value={stores}>{page}</StoresContext>
      </FirstSizeContext>,
    )
  const waiting = `<template data-waiting>${draw(<WaitingPage />)}</template>`
  const html = `<div id="first-frame" hidden inert>${draw(<App />)}${waiting}</div>`
  // The page's policy allows styles only from files and scripts.
  return html.replaceAll(/ style="[^"]*"/g, '')
}
