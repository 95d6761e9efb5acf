import { useMemo } from 'react'

import { micros, type ServerId } from '../../../../core/raft/index'
import { isCut, ruleOf } from '../../../../core/server/links'
import type { Peer } from '../../../../core/server/messages'
import { ownTime } from '../../../../core/server/own-clock'
import { serversOf } from '../../../../core/world/queries'
import type { World } from '../../../../core/world/world'
import { leaseLeft, roleWord, serverView, spokenServer } from '../../../parts/server/server-view'
import type { Arc, LinkState, RingModel, RingStore } from '../../layout/ring-model'
import type { Gestures, Scene } from '../../scene/scene'
import { useGestures, useSceneSource, type SceneSource } from '../../scene/SceneProvider'

/** Adds to the model of a moment, or changes it. */
type Refine = (ring: RingModel, scene: Scene) => Partial<RingModel>

/** Follows the scene. By itself it has only servers and links, which is all that the first page needs. */
export function worldRing(source: SceneSource, gestures: Gestures, refine?: Refine): RingStore {
  let last: { readonly scene: Scene; readonly ring: RingModel } | undefined
  return {
    getState() {
      const scene = source.getState()
      if (last?.scene !== scene) {
        const ring = ringOf(scene, gestures)
        last = { scene, ring: { ...ring, ...refine?.(ring, scene) } }
      }
      return last.ring
    },
    subscribe: source.subscribe,
  }
}

/** The plain ring of the scene around the component. */
export function usePlainRing(): RingStore {
  const source = useSceneSource()
  const gestures = useGestures()
  return useMemo(() => worldRing(source, gestures), [source, gestures])
}

function ringOf(scene: Scene, gestures: Gestures): RingModel {
  const { world, selection } = scene
  return {
    servers: serversOf(world),
    now: scene.now,
    perMille: shownPerMille(scene),
    isPlayed: () => scene.isPlayed,
    discOf(id) {
      const view = serverView(world, id)
      if (view === null) return null
      const { role, status, term } = view
      const spoken = spokenServer(id, view)
      return { name: id, spoken, role, status, term, arc: 'time' }
    },
    captionOf(id) {
      const view = serverView(world, id)
      return view === null ? '' : roleWord(view)
    },
    timeLeft: (id, arc, now) => timeLeft(world, id, now, arc),
    linkOf: ({ a, b }) => linkState(world, a, b),
    selection,
    onPick: gestures.toggle,
  }
}

/** The speed of the picture. A past moment stands still, though its world has the speed of that time. */
export function shownPerMille({ world, isPast }: Scene): number {
  return isPast ? 0 : (world?.perMille ?? 0)
}

/** The part of the circle that is left, by the server's own clock. */
function timeLeft(world: World | null, id: ServerId, now: number, kind: Arc): number {
  const slot = world?.servers[id]
  if (slot?.server == null) return 0
  const { role, options } = slot.server.raft
  if (role.type === 'leader')
    return ((kind === 'lease' && leaseLeft(slot, now)) || 0) / options.electionTimeoutMin
  const left = role.electionDeadline - ownTime(slot.clock, micros(Math.round(now)))
  return Math.min(1, Math.max(0, left / options.electionTimeoutMax))
}

export function linkState(world: World | null, a: Peer, b: Peer): LinkState {
  if (world === null) return 'ok'
  const there = isCut(world.links, a, b)
  const back = isCut(world.links, b, a)
  if (there && back) return 'cut'
  if (there || back) return there ? 'there' : 'back'
  if (isDown(world, a) || isDown(world, b)) return 'off'
  const loss = ruleOf(world.links, a, b).lossPercent + ruleOf(world.links, b, a).lossPercent
  return loss > 0 ? 'lossy' : 'ok'
}

/** A server that is starting is not down: it gets the messages that arrive meanwhile. */
function isDown(world: World, peer: Peer): boolean {
  return Object.values(world.servers).some(
    ({ id, server, status }) => id === peer && server === null && status !== 'starting',
  )
}
