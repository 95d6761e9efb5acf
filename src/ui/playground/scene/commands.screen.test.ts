import { createElement, type ReactNode } from 'react'
import { expect, it } from 'vitest'

import { s1, s2 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openApp } from '../../app/testing/open-app'
import { attributesOf, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { CommandList } from '../../controls/commands/CommandList'
import { pageCommandReader } from './page-commands'

const list = (most: number) => createElement(CommandList, { most, hint: 'Send one.' })

/** S1 leads. It has committed x=1, S2 has refused y=2, and z=3 waits. */
async function openWithCommands(only: ReactNode) {
  const app = await openApp('#/sandbox', { header: plainHeader, only })
  const { cluster, clusterStore } = app
  const world = () => clusterStore.getState().world
  async function put(key: string, value: string, server: typeof s1): Promise<void> {
    const before = world()?.count
    cluster.request({ type: 'put', key, value, server, mode: null, as: null }).catch(() => {})
    await becomes(() => world()?.count === before, false)
  }
  async function finish(): Promise<void> {
    const isWaiting = () =>
      Object.values(world()?.clients ?? {}).some((it) => it.pending.length > 0)
    while (isWaiting()) await cluster.request({ type: 'step' })
  }
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 30; i++) await cluster.request({ type: 'step' })
  await put('x', '1', s1)
  await finish()
  await put('y', '2', s2)
  await finish()
  await put('z', '3', s1)
  return app
}

it('lists the last commands with their outcomes, newest first, and selects an entry', async () => {
  const app = await openWithCommands(list(3))
  await seesTexts('li code', ['put z=3', 'put y=2', 'put x=1'])
  expect(textsOf('li')).toMatchInlineSnapshot(`
    [
      "put z=3 to S1 waiting: sent to S1. Step on, or press Play",
      "put y=2 to S2 redirected: S2 did not lead, and named S1",
      "put x=1 to S1 S1: committed at index 3, 109 ms",
    ]
  `)
  expect(attributesOf('li button', 'data-state')).toMatchInlineSnapshot(`
    [
      "waiting",
      "refused",
      "done",
    ]
  `)
  await app.user.click(await one('li:last-child button'))
  expect(app.viewStore.getState().selection).toEqual({ type: 'entry', server: 'S1', index: 3 })
})

it('has a hint until there is a command', async () => {
  await openApp('#/sandbox', { only: list(2) })
  await seesTexts('p', ['Send one.'])
})

it('keeps two lines in their order when the first command is answered', async () => {
  const { cluster, clusterStore } = await openWithCommands(list(3))
  const read = pageCommandReader(cluster)
  const views = () => read(clusterStore.getState().world ?? expect.unreachable())
  for (let i = 0; i < 4; i++) await cluster.request({ type: 'step' })
  cluster
    .request({ type: 'put', key: 'w', value: '4', server: s1, mode: null, as: null })
    .catch(() => {})
  while ((await views()).every(({ result }) => result === null))
    await cluster.request({ type: 'step' })
  expect(await views()).toMatchObject([
    { operation: { key: 'z' }, result: { type: 'done' } },
    { operation: { key: 'w' }, result: null },
  ])
})

it('gives each command of one client a line, and the client one letter at their server', async () => {
  const { cluster } = await openWithCommands(undefined)
  cluster.request({ type: 'get', key: 'z', server: s1, mode: null, as: null }).catch(() => {})
  await seesTexts('[data-client] code', ['put z=3', 'get z'])
  expect(attributesOf('[data-owner]', 'data-owner')).toEqual(['S1'])
})
