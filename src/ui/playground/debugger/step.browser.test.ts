import { expect, it } from 'vitest'

import { patiently } from '../../../core/lib/testing/patiently'
import type { RaftNode, ServerId } from '../../../core/raft/index'
import { s1, s2 } from '../../../core/server/testing/servers'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { drawPage } from '../../app/testing/laid-out-page'
import type { Stores } from '../../parts/stores'

const textOf = (selector: string) => document.querySelector(selector)?.textContent
const facts = '[aria-label="Message and changes"]'
const rules = '[aria-label=Rules]'

async function openStep() {
  const stores = await drawPage('#/debug', [1280, 720], openSimulatedCluster(sampleHeader))
  await patiently(() => expect(textOf('[aria-label="Next events"]')).toContain('times out'))
  return stores
}

/** Takes one event after the other until a server's state fits. A breakpoint's band would make the pane lower. */
async function stepUntil(stores: Stores, id: ServerId, fits: (raft: RaftNode) => boolean) {
  for (;;) {
    const raft = stores.clusterStore.getState().world?.servers[id]?.server?.raft
    if (raft !== undefined && fits(raft)) return
    await stores.cluster.request({ type: 'step' })
    await new Promise(requestAnimationFrame)
  }
}

function expectNoScrolling(): void {
  for (const selector of [facts, rules, '#tab-panel > *']) {
    const box = document.querySelector(selector) ?? expect.unreachable()
    expect(box.scrollHeight, box.textContent).toBe(box.clientHeight)
  }
}

it('shows the message, the deciding line, the changes and what is next, without a selection', async () => {
  const stores = await openStep()
  const { cluster, viewStore } = stores
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await stepUntil(stores, s2, ({ votedFor }) => votedFor === s1)
  await patiently(() => expect(textOf(`${facts} h2`)).toBe(`RequestVote ${s1} to ${s2}`))
  expect(textOf(facts)).toContain('votedFornull → S1')
  expect(textOf(`${rules} li[data-decides=true]`)).toContain('granted')
  expect(viewStore.getState().selection).toBeNull()
  expectNoScrolling()
})

it('says where an option departs from Figure 2', async () => {
  const stores = await openStep()
  await stores.cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await stepUntil(stores, s1, ({ role }) => role.type === 'leader')
  await patiently(() => expect(textOf(rules)).toContain('Unlike Figure 2, a new leader appends'))
  expectNoScrolling()
})
