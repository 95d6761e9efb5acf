import { useEffect, useEffectEvent, useRef } from 'react'

import type { MessageId } from '../../../core/server/messages'
import type { InFlight } from '../../../core/world/world'
import { drawnFlights } from '../../picture/layout/detail'
import { useStage } from '../../picture/layout/stage-context'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'
import { catchMessage } from './catch-message'
import { findAimedAt, trailMs } from './trail'

/** Up to this many pixels, a press is a click and not a drag. */
const clickDistance = 10

/**
 * While time runs, a click on a message, or on where it just was, catches it. Such a message is chosen when the
 * button goes down, because it may be gone when the button comes up.
 */
export function useCatching(layer: HTMLElement | null): void {
  const stores = useStores()
  const { cluster, clusterStore } = stores
  const { ring, layout } = useStage()
  const flights = useFrameStore(clusterStore, ({ world }) =>
    drawnFlights(world, ring.getState().perMille),
  )
  const { run } = useRequest('notice')
  const drawn = useRef<readonly InFlight[]>([])
  useEffect(() => {
    const since = cluster.worldNow() - trailMs * (clusterStore.getState().world?.perMille ?? 0)
    drawn.current = [...new Set([...drawn.current.filter(({ due }) => due > since), ...flights])]
  }, [cluster, clusterStore, flights])

  const aimedAt = useEffectEvent((event: MouseEvent, box: DOMRect): MessageId | null => {
    const { world, present } = clusterStore.getState()
    const { target } = event
    if (!world?.perMille || present !== null || !(target instanceof Element)) return null
    const id = target.closest<HTMLElement>('[data-message]')?.dataset['id']
    if (id !== undefined) return drawn.current.find((flight) => flight.id === id)?.id ?? null
    if (target.closest('button, a') !== null) return null
    const scale = layout.size.width / box.width
    const point = { x: (event.clientX - box.x) * scale, y: (event.clientY - box.y) * scale }
    // Messages fly 8 pixels beside their link, which has to stay easy to click.
    const reach = getComputedStyle(target).cursor === 'pointer' ? 4 : 28
    const moment = { world, now: cluster.worldNow(), lane: layout.lane }
    return findAimedAt(drawn.current, point, reach, moment)
  })

  useEffect(() => {
    const stage = layer?.closest<HTMLElement>('[role=group]')
    if (layer == null || stage == null) return
    const listening = new AbortController()
    const options = { capture: true, signal: listening.signal }
    let pressed: { readonly id: MessageId | null; readonly at: PointerEvent } | null = null
    const onDown = (at: PointerEvent) => {
      pressed = { id: at.button === 0 ? aimedAt(at, layer.getBoundingClientRect()) : null, at }
    }
    const onUp = ({ x, y }: PointerEvent) => {
      if (pressed === null) return
      const { id, at } = pressed
      if (id === null || Math.hypot(x - at.x, y - at.y) > clickDistance) pressed = null
      else run(() => catchMessage(stores, id))
    }
    const onClick = (event: MouseEvent) => {
      // A key clicks without a press.
      const id = event.detail === 0 ? aimedAt(event, layer.getBoundingClientRect()) : null
      if (id !== null) run(() => catchMessage(stores, id))
      if (id !== null || (event.detail > 0 && pressed !== null)) event.stopPropagation()
      pressed = null
    }
    stage.addEventListener('pointerdown', onDown, options)
    stage.addEventListener('pointerup', onUp, options)
    stage.addEventListener('click', onClick, options)
    return () => listening.abort()
  }, [layer, run, stores])
}
