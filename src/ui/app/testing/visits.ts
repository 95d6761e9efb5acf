import { readFileSync } from 'node:fs'

import { expect } from 'vitest'

import { plainHeader } from '../../../core/world/testing/header'
import type { Branch } from '../../../playground/debug/debugger'
import { shownBranch } from '../../../playground/store/debug-store'
import { navigate } from '../../../playground/store/navigate'
import { fragmentOf, parseRoute } from '../../../route'
import { afterMs } from '../../../runtime/cluster/task-queue'
import { openRunFile } from '../../playground/sharing/show-run'
import { drawn } from './clock'
import { openApp, type OpenedApp } from './open-app'
import { becomes } from './read-page'

/* For screen tests of what outlasts a page: visits to one site, whose sandbox is saved. */

export const savedName = 'default'
const fixture = (name: string): string => readFileSync(`src/playground/testing/${name}`, 'utf8')
export const sharedLink = fragmentOf(fixture('format-3.link.txt').trim()) ?? ''
export const sharedFile = fixture('format-3.raftrun.json')

let visits = 0

/** Opens the app, and waits until its run can be used. Without an address, the history entry stays. */
export async function visit(address: string | null = '#/sandbox'): Promise<OpenedApp> {
  const header = { ...plainHeader, run: `visit-${++visits}` }
  const app = await openApp(address, { header, savedAs: savedName })
  await app.places.reopening()
  await linkOpened(app)
  return app
}

/** Ends the page. Its history entry and its storage stay. */
export async function leave(app: OpenedApp): Promise<void> {
  await allWritten()
  dispatchEvent(new Event('pagehide'))
  app.close()
}

export async function reload(app: OpenedApp): Promise<OpenedApp> {
  await leave(app)
  return visit(null)
}

/** The test's clock moves only while the page is idle, so this passes every pending write without any real wait. */
export async function allWritten(): Promise<void> {
  await drawn()
  await afterMs(6000)
}

/** Goes to an address, and waits until its link, if it is one, has opened. */
export async function follow(app: OpenedApp, address: string): Promise<void> {
  navigate(app.viewStore, parseRoute(address) ?? expect.fail(`${address} opens nothing`))
  await linkOpened(app)
}

export async function openFile(app: OpenedApp, text: string): Promise<void> {
  await openRunFile(
    new File([text], 'run.raftrun.json'),
    app.places.shown.getState().stores,
    () => {},
  )
  await linkOpened(app)
}

export function shown({ cluster }: Pick<OpenedApp, 'cluster'>): Branch {
  return shownBranch(cluster.state())
}

/** Each server's state, or null if it is down. Unlike the world, it stays the same when a run is continued. */
export function raftStatesOf({ clusterStore }: OpenedApp): readonly unknown[] {
  const slots = Object.values(clusterStore.getState().world?.servers ?? {})
  return slots.map(({ server }) => server?.raft ?? null)
}

function linkOpened({ viewStore }: OpenedApp): Promise<void> {
  return becomes(() => viewStore.getState().route.page === 'link', false)
}
