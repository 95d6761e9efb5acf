import { pageClientOptions } from '../../core/client/client'
import type { ClientHost } from '../../core/client/host'
import type { ClientId } from '../../core/server/messages'
import type { World } from '../../core/world/world'

/**
 * Returns a function for each new world. It makes clients without a session ask for one, if time runs and there is a
 * leader.
 */
export function earlyRegistration(
  hosts: ReadonlyMap<ClientId, ClientHost>,
): (world: World) => void {
  /** World time of the last session requests. The world may show them a little later. */
  let registeredAt = -Infinity
  return ({ clients, servers, perMille, at }) => {
    if (perMille === 0 || at < registeredAt + pageClientOptions.attemptTimeout) return
    if (!Object.values(servers).some(({ server }) => server?.raft.role.type === 'leader')) return
    for (const [id, host] of hosts) {
      const client = clients[id]
      if (client?.options.registersEarly !== true || client.session !== null) continue
      registeredAt = at
      host.wake()
    }
  }
}
