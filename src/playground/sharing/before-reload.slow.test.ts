import { expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { plainHeader } from '../../core/world/testing/header'
import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { decodeRunFile } from '../../runtime/recording/testing/decode-run-file'
import type { Debugger } from '../debug/debugger'
import { openDebugger } from '../debug/open-debugger'
import { restoreSandbox } from '../store/saved/restore-sandbox'
import { branchOf, endOf } from '../testing/saved-tab'
import { recordForReload, type LeftRun } from './before-reload'

const [s1, s2, s3] = [serverId('S1'), serverId('S2'), serverId('S3')]
const wholeFile = { complaints: [], run: { header: { image: null } } }

const openCluster = (run: string) => openDebugger(openSimulatedCluster({ ...plainHeader, run }))

/** Resolves, once the earlier events are read, with a function that gives the runs that the page would leave. */
async function record(cluster: Debugger): Promise<() => readonly LeftRun[]> {
  const current = recordForReload(cluster)
  await expect.poll(() => current()).not.toBeNull()
  return () => current() ?? []
}

async function makeScene(cluster: Debugger): Promise<void> {
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  for (let i = 0; i < 12; i++) await cluster.move('next')
  await cluster.request({ type: 'cut', from: s1, to: s2 })
  await cluster.request({ type: 'crash', server: s3, fault: null })
}

async function write(cluster: Debugger, value: string): Promise<void> {
  await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
  let isAnswered = false
  const put = { type: 'put', key: 'x', value, server: null, mode: null, as: null } as const
  const answer = cluster.request(put).finally(() => (isAnswered = true))
  for (let i = 0; i < 500; i++) if (!isAnswered) await cluster.move('next')
  expect(await answer).toMatchObject({ type: 'done' })
}

async function restore(runs: readonly LeftRun[]): Promise<Debugger> {
  const cluster = openCluster('next')
  await restoreSandbox(cluster, { own: runs[0], other: runs[1] }, null)
  expect(cluster.state().branches).toMatchObject([{ id: 'first', earliest: 0, divergence: null }])
  return cluster
}

it('keeps what was done before a long idle time, also if a later moment is shown or something happens', async () => {
  const cluster = openCluster('first')
  const leave = await record(cluster)
  await write(cluster, '1')
  while (branchOf(cluster).length < 11_000) await cluster.request({ type: 'step' })
  const { committed } = await endOf(cluster)
  expect((await endOf(await restore(leave()))).committed).toEqual(committed)

  await cluster.goTo(10_500)
  expect((await restore(leave())).state().moment?.world.committed).toEqual(committed)
  await cluster.backToPresent()
  await cluster.request({ type: 'crash', server: s3, fault: null })
  expect((await endOf(await restore(leave()))).servers[s3]?.status).toBe('down')
})

it('does not take elections for idle time', async () => {
  const cluster = openCluster('first')
  // Stepping fires the timers by hand. While time runs, they wake the servers.
  const subscribe: Debugger['subscribe'] = (listener) =>
    cluster.subscribe((event) => {
      if (event.type !== 'records') return listener(event)
      const steps = event.steps.map(({ record: made, ...step }) => ({
        ...step,
        record: made.type === 'step' ? { ...made, inputs: [] } : made,
      }))
      listener({ ...event, steps })
    })
  const leave = await record({ ...cluster, subscribe })
  for (const server of [s2, s3]) await cluster.request({ type: 'crash', server, fault: null })
  while (branchOf(cluster).length < 5500) await cluster.request({ type: 'step' })
  expect(leave()).toMatchObject([{ length: branchOf(cluster).length }])
})

it('keeps the story of many small entries and a large last one', async () => {
  const cluster = openCluster('first')
  const leave = await record(cluster)
  for (let i = 0; i < 8; i++) await write(cluster, `${i}`)
  await write(cluster, 'x'.repeat(50_000))
  expect((await endOf(await restore(leave()))).committed).toEqual((await endOf(cluster)).committed)
})

it('keeps a fork that runs, with the run that it left', async () => {
  const cluster = openCluster('first')
  const leave = await record(cluster)
  await makeScene(cluster)
  await cluster.goTo(8)
  await cluster.fork()
  await cluster.request({ type: 'crash', server: s2, fault: null })
  await expect
    .poll(() => leave().map(({ text }) => decodeRunFile(text)))
    .toMatchObject([wholeFile, wholeFile])
  expect(leave()).toMatchObject([
    { id: 'first', isOwn: true },
    { id: cluster.state().live, isOwn: false },
  ])
  expect(JSON.stringify(leave())).not.toMatch(/main|fork 1/u)
})

it('keeps what happened before it was started, and nothing until that is read', async () => {
  const cluster = openCluster('first')
  await makeScene(cluster)
  const current = recordForReload(cluster)
  expect(current()).toBeNull()
  await expect
    .poll(() => current()?.map(({ text }) => decodeRunFile(text)))
    .toMatchObject([wholeFile])
})
