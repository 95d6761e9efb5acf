import { getItem } from '../../../runtime/adapters/web-storage'
import type { ServerId } from '../../../core/raft/index'
import { isRouteLike, parseRoute } from '../../../route'
import { pathOf } from '../../picture/layout/lane'
import { layoutStage } from '../../picture/layout/stage-layout'

/**
 * Whether a new visitor to this address gets the first page. Not with a link to a run or a lesson, nor where the
 * address says `greeting=off` or asks for another kind of page.
 */
export function isGreeted({ hash, searchParams }: URL): boolean {
  return !isRouteLike(hash) && !isOtherPage(searchParams) && searchParams.get('greeting') !== 'off'
}

/** A link is presented only once it is open, and a demo's address gets `present` by itself. */
export function isOtherPage(parameters: URLSearchParams, page?: unknown): boolean {
  if (parameters.has('present') && page !== 'link') return true
  return ['bench', 'embed', 'server'].some((name) => parameters.has(name))
}

/**
 * Shows a new visitor the first page, which is in the HTML (`first-frame-html.tsx`), until the app draws the same.
 * A visitor who opens a link or returns to the cluster sees `WaitingPage`. Returns false if there is nothing to show.
 */
export function showFirstFrame(address: URL): boolean {
  const { theme, hasStarted, mode } = keptView(address)
  if (typeof theme === 'string' && theme !== 'auto')
    document.documentElement.dataset['theme'] = theme
  const frame = document.getElementById('first-frame')
  if (frame === null) return false
  const isLanding = hasStarted !== true && isGreeted(address)
  if (!isLanding && !showWaiting(frame, address, mode)) return false
  frame.hidden = false
  arrange(frame, isLanding)
  hideAdviceUntilFailure()
  return true
}

/** Replaces the first page. Returns false if the address leads to no run. */
function showWaiting(frame: HTMLElement, { hash, searchParams }: URL, mode: unknown): boolean {
  const place = isRouteLike(hash) ? parseRoute(hash)?.page : (mode ?? 'sandbox')
  const waiting = frame.querySelector<HTMLTemplateElement>('template[data-waiting]')?.content
  const hasRun = place === 'link' || place === 'sandbox' || place === 'debug'
  if (!hasRun || isOtherPage(searchParams, place) || waiting === undefined) return false
  if (place !== 'link') waiting.querySelector('h1')?.replaceChildren('Starting your cluster…')
  frame.querySelector('main')?.replaceWith(waiting)
  frame.dataset['returning'] = ''
  return true
}

/**
 * The HTML has a text for visitors whose scripts don't run, which appears after some seconds. On a slow network it
 * would cover the frame. The first script rejects if it can't load the app, and only then is the text needed.
 */
function hideAdviceUntilFailure(): void {
  const style = document.querySelector<HTMLElement>('.not-started')?.style
  style?.setProperty('visibility', 'hidden')
  addEventListener('unhandledrejection', () => style?.removeProperty('visibility'), { once: true })
}

/**
 * What the browser keeps of the view. Only a database knows which of the two names the site has (`nameSite`). The
 * first script must stay small, so it reads the value without `storageKeys` and its schemas.
 */
function keptView({ pathname }: URL): Readonly<Record<string, unknown>> {
  const folder = encodeURIComponent(pathname.replace(/[^/]*$/, ''))
  const keptAs = (site: string) => getItem('local', `raft-view/${site}view`) as object | null
  return { ...keptAs(''), ...keptAs(`${folder}/`) }
}

/** Puts the servers and their links where the app does. */
function arrange(frame: HTMLElement, hasCaptions: boolean): void {
  const stage = frame.querySelector('[data-stage]')
  if (stage === null) return
  const size = { width: stage.clientWidth, height: stage.clientHeight }
  const discs = [...frame.querySelectorAll<HTMLElement>('[data-place]')]
  const ids = discs.map(({ dataset }) => dataset['place'] as ServerId)
  const { servers, disc, links, line } = layoutStage(ids, size, {}, hasCaptions)
  for (const { dataset, style } of discs) {
    const { x = 0, y = 0 } = servers.get(dataset['place'] ?? '') ?? {}
    style.left = `${x - disc / 2}px`
    style.top = `${y - disc / 2}px`
    style.width = style.height = `${disc}px`
  }
  // The words beside the servers come with the app, which knows their places.
  for (const caption of frame.querySelectorAll('[data-label]')) caption.remove()
  for (const { a, b } of links) {
    const way = line(a, b)
    for (const path of frame.querySelectorAll(`[data-link="${a}-${b}"] path`))
      if (way !== null) path.setAttribute('d', pathOf(way))
  }
}

/** Resolves once the browser has drawn a frame, or at once in a hidden tab, which draws none. */
export function nextFrame(): Promise<void> {
  return new Promise((resolve) => {
    if (document.hidden) return resolve()
    requestAnimationFrame(() => setTimeout(resolve))
    document.addEventListener('visibilitychange', () => resolve(), { once: true })
  })
}
