import { panelOf } from './playground/store/navigate'
import { newVersionStore } from './playground/store/new-version-store'
import type { ViewStore } from './playground/store/selection-store'
import { sectionOf, type Page } from './route'
import { holdSharedLock } from './runtime/adapters/lock-web'
import { keepThreadScripts } from './runtime/cluster/live/thread-scripts'

/** Prepares the page for changes of the site that serves it, and for strict pages that embed it. */

/**
 * Makes the browser load the files that the page may need later, and those of a tool once it is opened. So an open page
 * keeps working if a new version replaces the site's files or the network fails. If a file can't be loaded now, the page
 * tries again when it needs it.
 */
export function loadRest(view: ViewStore): void {
  keepThreadScripts().catch(() => {})
  loadList('later')
  onToolOpened(view, (tool) => loadList(`later-${tool}`))
}

type Tool = 'lab' | 'editors'

/** The tool that a page belongs to. `scripts/bundles.ts` says which files it has. */
function toolOf(route: Page): Tool | null {
  if (sectionOf(route) === 'Lab') return 'lab'
  return route.page === 'edit' || panelOf(route) === 'scenario' ? 'editors' : null
}

/** Calls the listener whenever the user enters a tool, and at once if one is open. */
function onToolOpened(view: ViewStore, listener: (tool: Tool) => void): void {
  let last: Tool | null = null
  function look(): void {
    const tool = toolOf(view.getState().route)
    if (tool !== null && tool !== last) listener(tool)
    last = tool
  }
  view.subscribe(look)
  look()
}

/** Loads the files that a tag names, unless that has been done. The build adds these tags, see `scripts/site-build.ts`. */
function loadList(name: string): void {
  if (loadedLists.has(name)) return
  loadedLists.add(name)
  const list = document.querySelector(`meta[name=${name}]`)?.getAttribute('content') ?? ''
  const files = list.split(' ').filter((file) => file !== '')
  async function loadInTurn(): Promise<void> {
    for (let file = files.shift(); file !== undefined; file = files.shift()) await loadFile(file)
  }
  for (let i = 0; i < filesAtOnce; i++) void loadInTurn()
}

const loadedLists = new Set<string>()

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
  const opened = new Set<Tool>()
  async function keepOpened(): Promise<void> {
    const { active } = await navigator.serviceWorker.ready
    for (const keep of opened) active?.postMessage({ keep })
  }
  onToolOpened(view, (tool) => {
    opened.add(tool)
    void keepOpened()
  })
  const registration = await navigator.serviceWorker.register('./service-worker.js')
  // A hard reload bypasses the worker, which also serves `api/v1`.
  if (navigator.serviceWorker.controller === null) registration.active?.postMessage('claim')
  navigator.serviceWorker.addEventListener('controllerchange', () => {
    // The worker that was told may have been one that keeps no tools.
    void keepOpened()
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
