import { getItem } from '../../../runtime/adapters/web-storage'
import type { ServerId } from '../../../core/raft/index'
import { isRouteLike, parseRoute } from '../../../route'
import { pathOf } from '../../picture/layout/lane'
import { layoutStage } from '../../picture/layout/stage-layout'

/**
 * Whether a new visitor to this address gets the introduction. Not with a link to a run or a lesson, nor where the
 * address says `greeting=off` or asks for another kind of page.
 */
export function isGreeted({ hash, searchParams }: URL): boolean {
  return !isRouteLike(hash) && !isOtherPage(searchParams) && searchParams.get('greeting') !== 'off'
}

export function isOtherPage(parameters: URLSearchParams): boolean {
  return ['bench', 'embed', 'present', 'preview', 'server'].some((name) => parameters.has(name))
}

/**
 * Shows a new visitor the first page, which is in the HTML (`first-frame-html.tsx`), until the app draws the same.
 * A visitor who returns to the cluster sees only its servers. Returns false if there is nothing to show.
 */
export function showFirstFrame(address: URL): boolean {
  const { theme, hasStarted, mode } = keptView(address)
  if (typeof theme === 'string' && theme !== 'auto')
    document.documentElement.dataset['theme'] = theme
  const frame = document.getElementById('first-frame')
  if (frame === null) return false
  if (hasStarted === true || !isGreeted(address)) {
    const place = isRouteLike(address.hash) ? parseRoute(address.hash)?.page : (mode ?? 'sandbox')
    if (isOtherPage(address.searchParams) || (place !== 'sandbox' && place !== 'debug'))
      return false
    reduceToServers(frame)
  }
  frame.hidden = false
  arrange(frame)
  return true
}

/** Leaves the header, and the servers about where the app will draw them. */
function reduceToServers(frame: HTMLElement): void {
  const caption = document.createElement('p')
  caption.textContent = 'Starting your cluster…'
  caption.style.cssText = 'grid-area: 3 / 1; text-align: center; color: var(--muted)'
  frame.replaceChildren(...frame.querySelectorAll('header, [data-stage]'), caption)
  frame.dataset['returning'] = ''
  // The stage's part of the height, in percent. A tablet has the logs below the stage.
  const height = matchMedia('(width < 68.75rem) and (height >= 31.25rem)').matches ? 45 : 71
  const isPhone = matchMedia('(width < 37.5rem)').matches
  frame.style.cssText = `display: grid; height: 100dvh; background: var(--surface);
    grid-template: 'head head' auto '. .' ${isPhone ? '18.75rem / 1fr 0' : `${height}dvh / 1fr 1fr`}`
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

/** Puts the servers and their links where `HeroStage` does. */
function arrange(frame: HTMLElement): void {
  const stage = frame.querySelector('[data-stage]')
  if (stage === null) return
  const size = { width: stage.clientWidth, height: stage.clientHeight }
  const discs = [...frame.querySelectorAll<HTMLElement>('[data-place]')]
  const ids = discs.map(({ dataset }) => dataset['place'] as ServerId)
  const { servers, disc, links, line } = layoutStage(ids, size, {}, true)
  for (const { dataset, style } of discs) {
    const { x = 0, y = 0 } = servers.get(dataset['place'] ?? '') ?? {}
    style.left = `${x - disc / 2}px`
    style.top = `${y - disc / 2}px`
    style.width = style.height = `${disc}px`
  }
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
