import { expect, it } from 'vitest'
import { page, userEvent } from 'vitest/browser'

import { describeStep } from '../../../core/explain/sentences'
import { patiently } from '../../../core/lib/testing/patiently'
import type { RaftNode, ServerId } from '../../../core/raft/index'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { mainOf } from '../../../playground/debug/moves/stopping-places'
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
  for (const line of document.querySelectorAll(`${rules} li p`))
    expect(line.scrollWidth, line.textContent).toBe(line.clientWidth)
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

it('fits at each message of an election, a commit, and the repair of a log', async () => {
  const { cluster } = await openStep()
  const seen: string[] = []
  async function followUntil(words: RegExp): Promise<void> {
    do {
      await cluster.moveByMessage('next', null)
      const event = mainOf(await cluster.events(1, Infinity))
      const said = describeStep(event ?? expect.unreachable())
      await patiently(() => expect(textOf('[data-testid=sentence]')).toBe(said))
      for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame)
      expectNoScrolling()
      seen.push(said)
    } while (!words.test(seen.at(-1) ?? '') && seen.length < 60)
    expect(seen.at(-1)).toMatch(words)
  }
  await userEvent.click(page.getByRole('button', { name: 'Message', exact: true }))
  await cluster.request({ type: 'crash', server: s3, fault: null })
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await followUntil(/S1 commits/u)
  await cluster.request({ type: 'restart', server: s3 })
  await cluster.request({ type: 'transfer', server: s1, to: s2 })
  await followUntil(/S3 refuses S2’s entries/u)
  await followUntil(/S2 goes back/u)
})
