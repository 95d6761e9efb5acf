import { serverId } from '../../../core/raft/index'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import type { ServerSlot, World } from '../../../core/world/world'
import type { ActionState } from '../subjects'

/** The page at the present of the sample world, with time paused and S1 selected. */
export function sampleState(): ActionState {
  return {
    world: sampleWorld(),
    selection: { type: 'server', server: serverId('S1') },
    showsRun: true,
    isPaused: true,
    event: 318,
    last: 318,
    earliest: 1,
    branches: 1,
    firstError: null,
    perMille: 50,
    isPlaying: false,
    isPast: false,
    canResume: false,
    isLive: true,
    canGoLive: false,
    isBusy: false,
    takenOver: null,
    isBesideOwn: false,
    isChaosRunning: false,
    loadRate: 0,
  }
}

export function slotIn(world: World, name: string): ServerSlot {
  const slot = world.servers[serverId(name)]
  if (slot === undefined) throw new Error(`There is no server ${name}.`)
  return slot
}

/** The world with these servers in another status. */
export function withStatus(
  status: ServerSlot['status'],
  names: readonly string[],
  world = sampleWorld(),
): World {
  const changed = names.map((name) => {
    const slot = slotIn(world, name)
    const isRunning = status === 'up' || status === 'frozen'
    return [name, { ...slot, status, server: isRunning ? slot.server : null }] as const
  })
  return { ...world, servers: { ...world.servers, ...Object.fromEntries(changed) } }
}

export function withoutLeader(): World {
  return withStatus('down', ['S1'])
}

/** The sample world with exactly these directions cut, each written as `S1>S2`. */
export function withCuts(cuts: readonly string[]): World {
  const world = sampleWorld()
  return { ...world, links: { ...world.links, cuts } }
}
