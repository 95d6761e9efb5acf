// What `npm run bench:kit` times: a test that only gets a page, and five fault tests with the kit's defaults.
import { expect, test as base } from 'raft-playground/playwright'

// Playwright's own duration of a test leaves out the start of the cluster and its final check.
const test = base.extend({
  wholeTime: [
    // oxlint-disable-next-line no-unused-vars -- Naming the fixture makes Playwright start the browser before the clock.
    async ({ browser: _ }, provide, { annotations }) => {
      const start = performance.now()
      await provide()
      annotations.push({ type: 'ms', description: String(Math.round(performance.now() - start)) })
    },
    { auto: true },
  ],
})

// oxlint-disable-next-line no-unused-vars -- Naming the fixture makes Playwright open the page.
test('empty', async ({ page: _ }) => {})

/** Starts a load, and waits until it is under way. */
async function loadOn(cluster, commands) {
  const load = await cluster.load({ commands })
  await load.untilAcknowledged(5)
  return load
}

async function expectAgreement(cluster) {
  await expect(cluster).toConverge()
  await expect(cluster).toBeLinearizable()
}

test('bridge partition', async ({ cluster }) => {
  const load = await loadOn(cluster, 60)
  const leader = await cluster.leader()
  const [near, , ...far] = (await cluster.servers('all')).filter((id) => id !== leader.id)
  const partition = await cluster.partition([leader, near], far)
  await expect(cluster).toCommit()
  await load.finish()
  await partition.undo()
  await expectAgreement(cluster)
})

test('crash in mid-write', async ({ cluster }) => {
  const load = await loadOn(cluster, 60)
  const { server } = await cluster.disk('leader', { delayMs: 100 })
  await cluster.until(
    ({ servers }, slow) =>
      servers.some((one) => one.id === slow && one.lastIndex > one.commitIndex),
    server,
  )
  const crashed = await cluster.crash(server, { type: 'tearLast' })
  await expect(cluster).toHaveLeader({ not: server })
  await crashed.undo()
  await load.finish()
  await expectAgreement(cluster)
})

test('lossy links under load', async ({ cluster }) => {
  const faults = { lossPercent: 20, duplicatePercent: 10, delayMinMs: 5, delayMaxMs: 40 }
  const lossy = await cluster.network(faults)
  await (await cluster.load({ commands: 60 })).finish()
  await lossy.undo()
  await expectAgreement(cluster)
})

test('rolling restart', async ({ cluster }) => {
  const load = await cluster.load({ commands: 10_000 })
  for (const server of await cluster.servers('all')) {
    const crashed = await cluster.crash(server)
    await load.untilAcknowledged(5)
    await crashed.undo()
  }
  await load.stop()
  await expectAgreement(cluster)
})

test('membership change', async ({ cluster }) => {
  const load = await loadOn(cluster, 10_000)
  await cluster.addServer()
  await cluster.until(({ servers }) => servers.at(5)?.membership === 'voter')
  await expect(cluster).toCommit()
  const removed = await cluster.leader()
  await cluster.removeServer(removed)
  await expect(cluster).toHaveLeader({ not: removed })
  await load.untilAcknowledged(5)
  await load.stop()
  await expectAgreement(cluster)
})
