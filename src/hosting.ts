import { newVersionStore } from './playground/store/new-version-store'
import type { ViewStore } from './playground/store/selection-store'
import { holdSharedLock } from './runtime/adapters/lock-web'
import { keepThreadScripts } from './runtime/cluster/live/thread-scripts'

/** Prepares the page for changes of the site that serves it, and for strict pages that embed it. */

/**
 * Makes the browser load all files that the page may need later. So an open page keeps working if a new version
 * replaces the site's files or the network fails. If a file can't be loaded now, the page tries again when it
 * needs it.
 */
export function loadRest(): void {
  // The build adds this tag, see `scripts/site-build.ts`.
  const later = document.querySelector('meta[name=later]')?.getAttribute('content') ?? ''
  const files = later.split(' ').filter((name) => name !== '')
  async function loadInTurn(): Promise<void> {
    for (let file = files.shift(); file !== undefined; file = files.shift()) await loadFile(file)
  }
  keepThreadScripts().catch(() => {})
  for (let i = 0; i < filesAtOnce; i++) void loadInTurn()
}

/** More would take all of a browser's six connections, and what the user asks for would wait behind the whole site. */
const filesAtOnce = 3

/** Resolves once the file has loaded or failed. */
function loadFile(href: string): Promise<unknown> {
  return new Promise((resolve) => {
    const rel = href.endsWith('.css') ? 'stylesheet' : 'modulepreload'
    const link = document.createElement('link')
    document.head.append(Object.assign(link, { rel, href, onload: resolve, onerror: resolve }))
  })
}

/** Makes the site work without a network from the next visit on, and offers a new version once it is stored. */
export async function keepOffline(view: ViewStore): Promise<void> {
  // Pages without https have no service workers, and frames without an origin may not ask for them.
  if (import.meta.env.DEV || origin === 'null' || !('serviceWorker' in navigator)) return
  // The service worker keeps the files of this version as long as a page holds this lock.
  holdSharedLock(`raft-app/${import.meta.url}`)
  const registration = await navigator.serviceWorker.register('./service-worker.js')
  // A hard reload bypasses the worker, which also serves `api/v1`.
  if (navigator.serviceWorker.controller === null) registration.active?.postMessage('claim')
  navigator.serviceWorker.addEventListener('controllerchange', () => {
    isOutdated().then(
      (isOffered) => newVersionStore.setState({ isOffered }),
      () => {},
    )
  })
  lookForUpdates(registration, view)
}

const updateIntervalMs = 10 * 60_000

/**
 * By itself, a browser looks for a new service worker only when a page loads, or after a day. A new `#` is no page
 * load. So this looks when the user comes back to the tab or goes to another page, and now and then.
 */
function lookForUpdates(registration: ServiceWorkerRegistration, view: ViewStore): void {
  function look(): void {
    // It rejects without a network.
    if (!document.hidden) registration.update().catch(() => {})
  }
  document.addEventListener('visibilitychange', look)
  view.subscribe(({ route }, before) => {
    if (route.page !== before.route.page) look()
  })
  setInterval(look, updateIntervalMs)
}

/** Whether the site's page no longer names the script that contains this function. */
async function isOutdated(): Promise<boolean> {
  const page = await (await fetch('./')).text()
  return !page.includes(import.meta.url.replace(/^.*\//, ''))
}

interface TrustedTypes {
  createPolicy(name: string, rules: { createScriptURL(address: string): string }): unknown
}

/**
 * Declares this site's own scripts as trusted, in pages that require Trusted Types. Scripts are only used to
 * start threads.
 */
export function trustOwnScripts(): void {
  const { trustedTypes } = window as { readonly trustedTypes?: TrustedTypes }
  trustedTypes?.createPolicy('default', {
    createScriptURL(address) {
      const { href } = new URL(address, location.href)
      const isOwn = [new URL('.', location.href).href, `blob:${origin}/`].some((own) =>
        href.startsWith(own),
      )
      if (!isOwn) throw new TypeError(`${href} is no script of this site.`)
      return address
    },
  })
}
