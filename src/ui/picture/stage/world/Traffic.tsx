import { useEffect, useMemo, useState } from 'react'

import { entries } from '../../../../core/lib/persistent-map'
import { serverId } from '../../../../core/raft/index'
import { isCut } from '../../../../core/server/links'
import { usualSpec } from '../../../parts/picture-context'
import { Region, lazy } from '../../../parts/Region'
import { useGestures, useScene, useSceneSource, useSceneSupply } from '../../scene/SceneProvider'
import linkStyles from '../../links/LinkLine.module.css'
import { isDrawn } from '../../layout/detail'
import { pathOf } from '../../layout/lane'
import { StageContext, useStage } from '../../layout/stage-context'
import { Flights } from '../../links/Flights'
import { createTraffic } from './world-flights'
import { shownPerMille, worldRing } from './world-ring'

const MessageCard = lazy(async () => (await import('../../message-card/MessageCard')).MessageCard)

/** Draws the page's card of a message, or else loads the plain one once a message is selected. */
export function CardLoader({ layer }: { readonly layer: HTMLElement }) {
  const { Card } = useSceneSupply()
  const needsCard = useScene(({ selection }) => selection?.type === 'message')
  if (Card !== undefined) return <Card layer={layer} />
  return (
    needsCard && (
      <Region name="The message card" isSmall>
        <MessageCard layer={layer} />
      </Region>
    )
  )
}

const heroPicture = { spec: usualSpec, isOnSlide: false, step: { from: 0, before: null } }

/** Adds the messages to the stage of the first page, which begins without them. */
export function HeroFlights() {
  const source = useSceneSource()
  const gestures = useGestures()
  const stage = useStage()
  const withTraffic = useMemo(
    () => ({
      ...stage,
      ring: worldRing(source, gestures, createTraffic(gestures, heroPicture, new Map())),
    }),
    [stage, source, gestures],
  )
  return (
    <StageContext value={withTraffic}>
      <Flights Card={CardLoader} />
    </StageContext>
  )
}

/**
 * At high speeds single messages would only flicker. Instead, a link that carried one in the last second is
 * drawn thicker.
 */
export function BusyLinks() {
  const { layout } = useStage()
  const busy = useBusyLinks()
  return (
    <svg className={linkStyles.layer} aria-hidden="true">
      {busy.map((key) => {
        const [a = '', b = ''] = key.split('>')
        const line = layout.line(serverId(a), serverId(b))
        return line === null ? null : (
          <path key={key} className={linkStyles.busy} d={pathOf(line)} />
        )
      })}
    </svg>
  )
}

const lookEveryMs = 100
const staysMs = 1000

/** The links as `S1>S2`, with the names in alphabetical order. */
function useBusyLinks(): readonly string[] {
  const source = useSceneSource()
  const [busy, setBusy] = useState<readonly string[]>([])
  useEffect(() => {
    const lastSeen = new Map<string, number>()
    let timer: ReturnType<typeof setTimeout> | undefined
    const lookSoon = () => (timer ??= setTimeout(look, lookEveryMs))
    const look = () => {
      timer = undefined
      const { world } = source.getState()
      if (world === null) return
      const now = performance.now()
      for (const [, flight] of entries(world.inFlight)) {
        const { from, to } = flight
        const isFast = !isDrawn(flight, shownPerMille(source.getState()))
        if (!flight.isStray && isFast && !isCut(world.links, from, to))
          lastSeen.set(from < to ? `${from}>${to}` : `${to}>${from}`, now)
      }
      for (const [key, seen] of lastSeen) if (now - seen > staysMs) lastSeen.delete(key)
      const keys = [...lastSeen.keys()].toSorted()
      setBusy((old) => (old.join() === keys.join() ? old : keys))
      // Some link will go back to its normal width, even if nothing happens.
      if ([...lastSeen.values()].some((seen) => seen < now)) lookSoon()
    }
    lookSoon()
    const unsubscribe = source.subscribe(lookSoon)
    return () => {
      unsubscribe()
      clearTimeout(timer)
    }
  }, [source])
  return busy
}
