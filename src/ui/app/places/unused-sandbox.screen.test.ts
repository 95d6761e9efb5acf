import { fireEvent } from '@testing-library/dom'
import { expect, it, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { newWorld } from '../../../core/world/new-world'
import { followShownRun } from '../../../playground/api/shown-run'
import * as savedSandbox from '../../../playground/store/saved/saved-sandbox'
import { openApp, screen, sees, type OpenedApp } from '../testing/open-app'
import { becomes, one } from '../testing/read-page'
import { allWritten, follow, leave, savedName, visit } from '../testing/visits'

const downIn = ({ places }: OpenedApp) =>
  Object.values(places.sandbox.clusterStore.getState().world?.servers ?? {})
    .filter(({ status }) => status === 'down')
    .map(({ id }) => id)

/** Crashes S1 in the sandbox, and comes back in a new page that shows the list of demos. */
async function returnToList(): Promise<OpenedApp> {
  const first = await visit()
  await first.cluster.request({ type: 'crash', server: serverId('S1'), fault: null })
  await leave(first)
  return visit('#/demos')
}

/** The next reopening waits until the returned function is called. */
function holdReopening() {
  let read = () => {}
  const isRead = new Promise<void>((resolve) => (read = resolve))
  const { openSavedSandbox } = savedSandbox
  vi.spyOn(savedSandbox, 'openSavedSandbox').mockImplementationOnce((...given) =>
    isRead.then(() => openSavedSandbox(...given)),
  )
  return read
}

it('leaves the sandbox alone on pages without a run, and reopens it when it is shown', async () => {
  const app = await returnToList()
  for (const address of ['#/demo/write', '#/learn', '#/learn/figure-2/voted-for/run'])
    await follow(app, address)
  await allWritten()
  expect(downIn(app)).toEqual([])

  await follow(app, '#/sandbox')
  await becomes(() => downIn(app), ['S1'])
})

it('gives a script’s first call the reopened sandbox, and stays on the page', async () => {
  const app = await returnToList()
  await followShownRun(app.places).raft.crash('S2')
  await allWritten()
  expect(downIn(app)).toEqual(['S1', 'S2'])
  expect(location.hash).toBe('#/demos')
})

it('reopens the sandbox for the search, whose action then changes that run', async () => {
  const app = await returnToList()
  await app.user.keyboard('{Control>}k{/Control}')
  const field = await screen.findByLabelText('Search actions')
  fireEvent.change(field, { target: { value: 'Restart S1' } })
  await app.press(/^Restart S1/u)
  await allWritten()
  expect(location.hash).toBe('#/sandbox')
  expect(downIn(app)).toEqual([])
})

it('lets an action of the search wait for a sandbox that is slow to reopen', async () => {
  const app = await returnToList()
  const read = holdReopening()
  await app.user.keyboard('{Control>}k{/Control}')
  const field = await screen.findByLabelText('Search actions')
  fireEvent.change(field, { target: { value: 'Crash S2' } })
  fireEvent.keyDown(field, { key: 'Enter' })
  await allWritten()
  read()
  await allWritten()
  expect(downIn(app)).toEqual(['S1', 'S2'])
})

it.each([
  ['newCluster', '#/demos'],
  ['commands', '#/sandbox'],
] as const)(
  'opens the dialog %s at %s only once the sandbox is reopened',
  async (dialog, address) => {
    const app = await returnToList()
    const read = holdReopening()
    await Promise.all([import('../dialogs/NewClusterDialog'), import('../dialogs/ActionPalette')])
    await follow(app, address)
    app.viewStore.setState({ dialog })
    await allWritten()
    await sees('Opening your run…')
    expect(document.querySelector('dialog[open]')).toBeNull()
    read()
    await one('dialog[open]')
    expect(downIn(app)).toEqual(['S1'])
  },
)

it.each(['#/sandbox', '#/demo/write'])(
  'lets no time pass in the sandbox until it is reopened, in a tab that began at %s',
  async (address) => {
    const read = holdReopening()
    const world = { ...newWorld(plainHeader), perMille: 1000 }
    const app = await openApp(address, { world, savedAs: savedName })
    const speed = () => app.places.sandbox.clusterStore.getState().world?.perMille
    await follow(app, '#/sandbox')
    await allWritten()
    expect(speed()).toBe(0)
    read()
    await becomes(speed, 1000)
  },
)
