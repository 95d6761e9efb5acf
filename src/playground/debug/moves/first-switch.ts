import type { Request } from '../../../core/world/request'
import type { World } from '../../../core/world/world'
import type { Cluster } from '../../../runtime/cluster/cluster'
import type { Audience } from '../debugger'

/** It goes before a person's first act, so that servers vote as in Figure 2, even while they hear from a leader. */
export const firstSwitch: Request = { type: 'setOptions', options: { sticky: false } }

/** These only let happen what would happen anyway, or leave the run. In the past, a switch would make them fork. */
const withoutSwitch: ReadonlySet<Request['type']> = new Set([
  'play',
  'pause',
  'setSpeed',
  'step',
  'advance',
  'deliver',
  'complete',
  'wake',
  'newCluster',
])

/** Whether `firstSwitch` must go before a request in this world. A request that names stickiness is the person's choice. */
export function needsSwitch(request: Request, world: World, audience: Audience): boolean {
  if (audience === 'script' || world.options.isUnchosen !== true) return false
  if (request.type === 'setOptions') return request.options.sticky === undefined
  return !withoutSwitch.has(request.type)
}

/** Resolves once the world shows the switch, because a crash or a command would overtake it. */
export async function makeSwitch(cluster: Cluster): Promise<void> {
  // A browser whose storage is full refuses new options. The act must still happen.
  await cluster.request(firstSwitch).catch(() => undefined)
  await cluster.caughtUp()
}
