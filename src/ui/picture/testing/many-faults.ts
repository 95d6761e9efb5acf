import { expect } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { defaultLinkRule, type LinkRule } from '../../../core/server/links'
import { serversOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import type { Stores } from '../../parts/stores'

const S = (number: number) => serverId(`S${number}`)

/** Gives a paused cluster of five or more servers two waiting writes and then eleven faults. */
export async function pileUpFaults({ cluster, clusterStore }: Stores): Promise<void> {
  const world = () => clusterStore.getState().world!
  const servers = serversOf(world())
  await cluster.request({ type: 'timeout', server: S(1), timer: 'election' })
  while (world().committed.index === 0) await cluster.request({ type: 'step' })
  for (const value of ['1', '2']) {
    const put = { type: 'put', key: 'x', value, server: S(1), mode: null, as: null } as const
    cluster.request(put).catch(() => {})
  }
  await expect
    .poll(() => Object.values(world().clients).flatMap(({ pending }) => pending))
    .toHaveLength(2)
  const faults: readonly Request[] = [
    { type: 'partition', groups: [servers.slice(0, 2), servers.slice(2)] },
    { type: 'crash', server: S(5), fault: null },
    { type: 'freeze', server: S(2) },
    linkFault(3, 4, { lossPercent: 50 }),
    linkFault(1, 2, { delayMinMs: 100, delayMaxMs: 300 }),
    { type: 'disk', server: S(4), delayMs: 200, isFull: true },
    { type: 'link', which: { type: 'servers' }, rule: { ...defaultLinkRule, lossPercent: 20 } },
    { type: 'skewClock', server: S(4), rate: 2 },
    { type: 'disk', server: S(1), delayMs: 200, isFull: false },
    { type: 'skewClock', server: S(2), rate: 0.5 },
    linkFault(3, 5, { lossPercent: 10, duplicatePercent: 30, delayMaxMs: 200 }),
  ]
  for (const fault of faults) await cluster.request(fault)
}

function linkFault(from: number, to: number, rule: Partial<LinkRule>): Request {
  const which = { type: 'one', from: S(from), to: S(to) } as const
  return { type: 'link', which, rule: { ...defaultLinkRule, ...rule } }
}
