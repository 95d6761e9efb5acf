import { createElement } from 'react'
import { expect, it } from 'vitest'

import { serverState } from '../../../playground/api/server-state'
import { runBoard } from '../../../playground/board/run-board'
import { scenarioStore } from '../../../playground/store/scenario-store'
import { boardOfLogs } from '../../../runtime/board/board'
import { printBoard } from '../../../runtime/board/board-text'
import { boardOf } from '../../../runtime/board/board-world'
import { embedOptions } from '../embed/embed-options'
import { Embed } from '../embed/open-embed'
import { openApp, sees, type OpenedApp } from '../testing/open-app'
import { becomes, one } from '../testing/read-page'
import { follow, raftStatesOf, reload, shown, visit } from '../testing/visits'

const address = '#/board?logs=1,1,4;1,3;;2'

function rowsOf({ clusterStore }: OpenedApp): string {
  const { world } = clusterStore.getState()
  return world === null || Object.keys(world.servers).length === 0 ? '' : printBoard(boardOf(world))
}

async function sharedBy(app: OpenedApp): Promise<string> {
  await app.press('Share')
  const { value } = (await one('dialog input[readonly]')) as HTMLInputElement
  app.viewStore.setState({ dialog: null })
  return new URL(value).hash
}

it('opens a board with both answers, and leaves the sandbox as it is', async () => {
  const app = await visit()
  const before = raftStatesOf(app)
  await follow(app, address)
  await becomes(() => rowsOf(app), 'S1: 1 1 4\nS2: 1 3\nS3:\nS4: 2')
  await sees('A board')
  expect(app.viewStore.getState()).toMatchObject({ showsWinners: true, showsFates: true })
  await follow(app, '#/sandbox')
  expect(raftStatesOf(app)).toEqual(before)
})

it.each([
  ['#/board?logs=2,1;1', 'S1: 2 1\nS2: 1'],
  ['#/board?logs=1,x;1,,2', 'S1: 1 x\nS2: 1,,2'],
  ['#/board', 'S1: 1 1 2\nS2: 1 1\nS3: 1'],
])('opens the editor at %s', async (link, text) => {
  expect((await visit(link)).viewStore.getState().boardText).toBe(text)
})

it('shares the short address until something happens, and the editor’s while that is open', async () => {
  const app = await visit(address)
  expect(await sharedBy(app)).toBe(address)
  await app.cluster.move('nextStep')
  expect(await sharedBy(app)).toMatch(/^#\/run\?/u)
  app.viewStore.setState({ boardText: '1 2\n1' })
  expect(await sharedBy(app)).toBe('#/board?logs=1,2;1')
})

it('makes a lesson of a board on which nothing has happened', async () => {
  const app = await visit(address)
  await app.press('Share')
  await app.press('Make it a lesson')
  await sees('Edit a lesson')
  expect(scenarioStore.getState().text).toContain('say "The run begins with 4 servers."')
})

it('lets the servers of a framed board run on', async () => {
  const only = createElement(Embed, embedOptions(new URL('?embed', location.origin)))
  const app = await openApp(`?embed${address}`, { only, isFrame: true })
  await app.press(/^Next/u)
  await sees(/term 5/u)
})

it.each(['#/sandbox', '#/demo/write'])('a reload brings back edited logs in %s', async (page) => {
  const app = await visit(page)
  const earlier = shown(app).id
  await runBoard(app.cluster, boardOfLogs([[1, 2], [1], []]))
  expect(app.cluster.state().branches.map(({ id }) => id)).toContain(earlier)
  const again = await reload(app)
  await becomes(() => rowsOf(again), 'S1: 1 2\nS2: 1\nS3:')
  expect(shown(again)).toMatchObject({ name: 'edited logs', beginning: { type: 'board' } })
  const [slot = expect.fail()] = Object.values(again.clusterStore.getState().world?.servers ?? {})
  expect(serverState(slot).log.map(({ type }) => type)).toEqual(['bare', 'bare'])
})
