import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished } from 'vitest'
import { page } from 'vitest/browser'

import { patiently } from '../../../core/lib/testing/patiently'
import { s1, s2 } from '../../../core/server/testing/servers'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { debugPage } from '../../../route'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { App } from '../../app/App'
import '../../parts/base.css'
import { StoresContext, openStores } from '../../parts/stores'
import '../../parts/tokens.css'

const textOf = (selector: string) => document.querySelector(selector)?.textContent
const facts = '[aria-label="Message and changes"]'
const rules = '[aria-label=Rules]'

async function openStep() {
  await page.viewport(1280, 720)
  const element = document.body.appendChild(document.createElement('div'))
  const root = createRoot(element)
  const route = { ...debugPage(), isPresenting: false }
  const stores = openStores(openSimulatedCluster(sampleHeader), { route })
  root.render(createElement(StoresContext, { value: stores }, createElement(App)))
  onTestFinished(async () => {
    root.unmount()
    element.remove()
    await stores.cluster.close()
  })
  await patiently(() => expect(textOf('[aria-label="Next events"]')).toContain('times out'))
  await document.fonts.ready
  return stores
}

function expectNoScrolling(): void {
  for (const selector of [facts, rules, '#tab-panel > *']) {
    const box = document.querySelector(selector) ?? expect.unreachable()
    expect(box.scrollHeight, box.textContent).toBe(box.clientHeight)
  }
}

it('shows the message, the deciding line, the changes and what is next, without a selection', async () => {
  const { cluster, viewStore } = await openStep()
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await cluster.runUntil({ type: 'predicate', text: 'S2.votedFor == S1' })
  await patiently(() => expect(textOf(`${facts} h2`)).toBe(`RequestVote ${s1} to ${s2}`))
  expect(textOf(facts)).toContain('votedFornull → S1')
  expect(textOf(`${rules} li[data-decides=true]`)).toContain('granted')
  expect(viewStore.getState().selection).toBeNull()
  expectNoScrolling()
})

it('says where an option departs from Figure 2', async () => {
  const { cluster } = await openStep()
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  await cluster.runUntil({ type: 'predicate', text: 'leaders == 1' })
  await patiently(() => expect(textOf(rules)).toContain('Unlike Figure 2, a new leader appends'))
  expectNoScrolling()
})
