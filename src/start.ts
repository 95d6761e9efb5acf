import { demoIn, isTalk, pageOfRun, parseRoute, type Page } from './route'
import { isOtherPage, nextFrame, showFirstFrame } from './ui/app/first-run/first-frame'
import type * as Still from './ui/app/stills/show-still'

/** The longest time for which a still keeps the app from loading. */
const stillWaitMs = 2000

const tooOld =
  'This browser is too old for the Raft playground, which needs Chrome or Edge 125, Firefox 126, Safari 17, or later.'

/*
 * The first script. It is small, and everything else waits until its picture is drawn. The build puts it into the page,
 * and also into a file for hosts that forbid inline scripts (`scripts/site-build.ts`). The copy that runs first takes the
 * app's address away from the other.
 */
const tag = document.querySelector('script[data-app]')
if (tag !== null) {
  const file = tag.getAttribute('data-app') ?? ''
  tag.removeAttribute('data-app')
  if (isBrowserSupported()) void start(file)
  else showSentence(tooOld)
}

/** Whether the browser has the newest features without which the page fails. Those that only refine its looks don't count. */
function isBrowserSupported(): boolean {
  return (
    'toSorted' in Array.prototype &&
    'popover' in HTMLElement.prototype &&
    CSS.supports('selector(:has(a))')
  )
}

async function start(file: string): Promise<void> {
  // Some hosts show a folder's page at an address without the last slash, where the browser would look for its files in
  // the folder above.
  if (/\/[^/.]+$/.test(location.pathname))
    history.replaceState(null, '', `${location.pathname}/${location.search}${location.hash}`)
  const app = new URL(file, location.href).href
  if (!document.querySelector<HTMLStyleElement>('style#first-styles')?.sheet) await loadStyles()
  const drawn = showFirstFrame(new URL(location.href)) ? nextFrame() : null
  const route = parseRoute(location.hash)
  // On a slow network, the app's files would otherwise crowd the still out.
  if (route !== null && !isOtherPage(new URL(location.href).searchParams, route.page))
    await Promise.race([
      requestStills(route).catch(() => {}),
      new Promise((resolve) => setTimeout(resolve, stillWaitMs)),
    ])
  // Not in the HTML: there, the browser would read the app before it draws.
  void addLink('modulepreload', app)
  preloadPage(route)
  await drawn
  await import(/* @vite-ignore */ app)
}

/** Shows a lesson or a demo as the build has drawn it. Resolves when that has arrived. If it doesn't, the app draws the page. */
async function requestStills(route: Page): Promise<void> {
  const { hash } = location
  const [folder, ...names] = metaContent('stills').split(' ')
  const name = route.page === 'lesson' ? route.name : talkIn(route)
  // A service worker has the app at hand.
  if (name === null || !names.includes(name) || navigator.serviceWorker?.controller) return
  const [{ showLesson, showDemo }, stills] = await Promise.all([
    import(/* @vite-ignore */ new URL(`${folder}show.js`, location.href).href) as Promise<
      typeof Still
    >,
    fetch(`${folder}${name}.json`).then((file) => file.json() as Promise<Still.LessonStills>),
    addLink('stylesheet', `${folder}show.css`, { id: 'still-styles' }),
  ])
  void (route.page === 'lesson' ? showLesson(stills, route.step, hash) : showDemo(stills, hash))
}

/** The name of the stills of the talk that a page opens, or null. */
function talkIn(route: Page): string | null {
  if (route.page !== 'link' || route.kind !== 'demo' || !isTalk(pageOfRun(route.link))) return null
  return `demo-${demoIn(route.link)}`
}

function metaContent(name: string): string {
  return document.querySelector(`meta[name=${name}]`)?.getAttribute('content') ?? ''
}

/** For hosts that forbid inline styles. */
async function loadStyles(): Promise<void> {
  const links = document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet][disabled]')
  await Promise.all(Array.from(links, ({ href }) => addLink('stylesheet', href)))
}

/** Resolves once the file has loaded or failed. */
function addLink(rel: string, href: string, more: Partial<HTMLLinkElement> = {}): Promise<unknown> {
  return new Promise((resolve) => {
    const link = document.createElement('link')
    document.head.append(
      Object.assign(link, more, { rel, href, onload: resolve, onerror: resolve }),
    )
  })
}

function showSentence(text: string): void {
  document.body.textContent = text
  document.body.style.padding = '2em'
}

/** Requests the files of a page together with the app, which would ask for them in several rounds once it runs. */
function preloadPage(route: Page | null): void {
  const isLanding = document.querySelector('#first-frame:not([hidden], [data-returning])') !== null
  const page = route?.page === 'link' ? route.kind : (route?.page ?? 'sandbox')
  const frame = page === 'lesson' || page === 'demo' ? `framed-${page}` : 'framed-run'
  const name = new URL(location.href).searchParams.has('embed') ? frame : isLanding ? 'intro' : page
  const lists = document.querySelectorAll<HTMLMetaElement>('meta[name^=later]')
  const later = Array.from(lists).flatMap(({ content }) => content.split(' '))
  for (const place of metaContent(`files-${name}`).match(/\d+/gu) ?? []) {
    const file = later[Number(place)] ?? ''
    if (file.endsWith('.js')) void addLink('modulepreload', file)
    else void addLink('preload', file, { as: 'style', crossOrigin: '' })
  }
}
