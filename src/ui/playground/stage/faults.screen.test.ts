import { createElement } from 'react'
import { expect, it } from 'vitest'

import { sampleWorld } from '../../../core/world/testing/sample-world'
import { openApp } from '../../app/testing/open-app'
import { all, attributesOf, becomes, one } from '../../app/testing/read-page'
import { inSandbox, threeInStep } from '../../picture/testing/pictures'
import { SandboxFaults } from './SandboxFaults'
import { endFault } from '../../actions/fault-actions'

it('each fault has a chip that ends it', async () => {
  const scenario = `${threeInStep}cut S1>S2\nfreeze S3\ndisk S2 full`
  const app = await openApp('#/sandbox', {
    scenario,
    only: inSandbox(createElement(SandboxFaults)),
  })
  await one('[data-fault]')
  expect(attributesOf('[data-fault]', 'aria-label')).toMatchInlineSnapshot(`
    [
      "S1 → S2 cut: heal",
      "S2 disk full: reset",
      "S3 frozen: thaw",
    ]
  `)
  for (const left of [2, 1, 0]) {
    const chip = await one('[data-fault]')
    chip.click()
    await becomes(() => all('[data-fault]').length, left)
  }
  expect(app.requests.map((request) => JSON.stringify(request))).toMatchInlineSnapshot(`
    [
      "{"type":"heal","from":null,"to":null}",
      "{"type":"disk","server":"S2","delayMs":0,"isFull":false}",
      "{"type":"thaw","server":"S3"}",
    ]
  `)
})

it('a fault that can only be ended in paused time pauses a running cluster for just that long', async () => {
  const world = sampleWorld()
  const { cluster, requests } = await openApp('#/sandbox', { world, only: createElement('div') })
  const request = { type: 'setDisk', disk: 'auto' } as const
  await endFault(cluster, [request], true)
  expect(requests.map(({ type }) => type)).toEqual(['pause', 'setDisk', 'play'])
  await cluster.request({ type: 'pause' })
  await endFault(cluster, [request], false)
  expect(requests.slice(3).map(({ type }) => type)).toEqual(['pause', 'setDisk'])
})
