import { useState } from 'react'
import { shallow } from 'zustand/vanilla/shallow'

import type { World } from '../../../../core/world/world'
import { drawnRole } from '../../../parts/server/server-view'
import { standsStill } from '../../scene/scene'
import { useScene } from '../../scene/SceneProvider'
import { logRestMs } from '../log-view'

/** If more entries than this are committed between two drawings, they can't be read, and drawings are rarer. */
const busyEntries = 8
const busyRestMs = 250

/** The world for the logs: at once while time is paused or the past is shown, else a few times a second. */
export function useLogsWorld(): { readonly world: World | null; readonly isBusy: boolean } {
  const isStill = useScene(standsStill)
  const [drawn, setDrawn] = useState({ committed: 0, isBusy: false })

  const restMs = isStill ? 0 : drawn.isBusy ? busyRestMs : logRestMs
  const [steady] = useState(steadyWorlds)
  const { world } = useScene((scene) => ({ world: steady(scene.world) }), restMs)
  const committed = world?.committed.index ?? 0
  if (committed !== drawn.committed)
    setDrawn({ committed, isBusy: committed - drawn.committed > busyEntries })
  return { world, isBusy: drawn.isBusy && !isStill }
}

/** Returns a function that keeps returning one world while its parts are the same, as they are after a heartbeat. */
export function steadyWorlds(partsOf = drawnParts): (world: World | null) => World | null {
  let last: { readonly world: World | null; readonly parts: readonly unknown[] } | undefined
  return (world) => {
    const parts = world === null ? [] : partsOf(world)
    if (last === undefined || !shallow(last.parts, parts)) last = { world, parts }
    return last.world
  }
}

/** Everything that the logs draw or tell of a world. */
export function drawnParts(world: World): readonly unknown[] {
  const servers = Object.values(world.servers).flatMap((slot): unknown[] => {
    const { server, disk } = slot
    const stored = [slot.id, slot.status, slot.fault, disk.log, disk.snapshot]
    if (server === null) return [...stored, disk, slot.writing]
    const { log, snapshot, commitIndex, currentTerm, votedFor, rules, role } = server.raft
    const progress = Object.values(role.type === 'leader' ? role.progress : {})
    return [
      stored,
      [log, snapshot, commitIndex, currentTerm, votedFor, rules, server.lastApplied],
      [drawnRole(slot), role.type === 'follower' ? role.leaderId : role.votes],
      progress.flatMap(({ matchIndex, nextIndex }) => [matchIndex, nextIndex]),
    ].flat()
  })
  return [world.header, world.rules, world.links.cuts, world.committed.index, ...servers]
}
