import { useEffect, type RefObject } from 'react'

import type { ClusterState } from '../../../playground/store/cluster-store'
import type { ViewStore } from '../../../playground/store/selection-store'
import { keyOf } from '../../parts/pressed-key'
import { rove } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { useDocumentEvent } from '../../parts/use-document-event'

/** Closes the menu on the stage. Its server or link stays selected. */
export function closeMenu(view: ViewStore): void {
  view.setState(({ selection }) => ({ selectionWithoutMenu: selection }))
}

/** Closes a server's menu on a move in time or a press elsewhere, and puts it behind its server in the order of Tab. */
export function useServerMenu(menu: RefObject<HTMLElement | null>, server: string | null): void {
  const { clusterStore, viewStore } = useStores()
  useEffect(() => {
    if (server === null) return
    return clusterStore.subscribe((now, before) => {
      if (isMoveInTime(before, now)) closeMenu(viewStore)
    })
  }, [server, clusterStore, viewStore])
  useDocumentEvent('pointerdown', ({ target }) => {
    if (server === null || !(target instanceof Element) || menu.current?.contains(target)) return
    if (target.closest('[data-server]') === null) closeMenu(viewStore)
  })
  useDocumentEvent('keydown', (event) => {
    if (server === null || menu.current === null) return
    const disc = discOf(menu.current, server)
    const key = keyOf(event)
    const isEntering = key === 'ArrowDown' && event.target === disc
    if (key === 'Tab' || isEntering) tabThrough(menu.current, disc, event)
    else if (key === 'Escape' && menu.current.contains(document.activeElement)) disc?.focus()
    else rove(event, menu.current)
  })
}

/** Time that was running and runs on is no move, and neither is a pause. */
function isMoveInTime(before: ClusterState, now: ClusterState): boolean {
  if (before.present !== null || now.present !== null) return before.world !== now.world
  if (before.world?.perMille !== 0) return false
  return now.world?.perMille !== 0 || now.world.at !== before.world.at
}

/** The disc that a menu belongs to. */
export function discOf(menu: HTMLElement | null, server: string): HTMLElement | undefined {
  const discs = menu?.closest('[data-stage]')?.querySelectorAll<HTMLElement>('button[data-server]')
  return [...(discs ?? [])].find(({ dataset }) => dataset['server'] === server)
}

/** The button of the link that a menu belongs to. A client's link has none. */
export function selectedLinkButton(menu: HTMLElement | null): HTMLElement | null | undefined {
  return menu?.closest('[data-stage]')?.querySelector('[data-links] [aria-pressed=true]')
}

function tabThrough(menu: HTMLElement, disc: HTMLElement | undefined, event: KeyboardEvent): void {
  const stops = [disc, ...menu.querySelectorAll('button')]
  const place = stops.findIndex((stop) => stop === event.target)
  if (place < 0) return
  const next = stops[place + (event.shiftKey ? -1 : 1)]
  // At either end, the browser goes on from the disc.
  if (next === undefined) return disc?.focus()
  event.preventDefault()
  next.focus()
}
