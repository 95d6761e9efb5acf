import { searchSize } from '../src/core/lib/testing/search-size'
import type { Debug } from './pages/debug'
import { productionOptions, type RaftPage } from './pages/raft-page'
import { expect, test } from './pages/test'

test.use({ profile: 'kept' })

test('a put is on a majority of disks before it is acknowledged', async ({ raft }) => {
  await raft.open({ speed: 1 })
  const leader = await raft.pauseWithLeader()
  const [one = '', two = '', ...others] = await raft.othersThan(leader.id)
  await raft.partition([leader.id, one, two], others)
  await raft.play()

  const acknowledged = await raft.storm.putAndCrashAll('proof', 'on-the-disks-of-a-majority')

  expect(acknowledged).toMatchObject({ type: 'done' })
  expect(await raft.disks.holding('on-the-disks-of-a-majority')).toEqual(
    [leader.id, one, two].toSorted(),
  )
})

test('crashes and restarts under load lose no acknowledged write', async ({ raft }) => {
  // The new elections take minutes on a machine that is busy with other work.
  test.slow()
  const rounds = searchSize({ usual: 6, nightly: 20 })
  await raft.openWithLeader()
  const load = await raft.startLoad({ commands: 100_000, inFlight: 4 })

  await raft.storm.crashAndRestart({ rounds, load })
  await load.stop()

  const { servers } = await raft.untilConverged()
  expect(await load.acknowledged()).toBeGreaterThan(5 * rounds)
  await load.expectExactlyOnce(servers)
  expect(servers.map(({ incarnation }) => incarnation - 1).reduce((a, b) => a + b)).toBe(rounds)
})

test('the disks outlast the page and the browser', async ({ raft, restartBrowser }) => {
  await test.step('a reload brings back the same terms, votes, logs and values', async () => {
    await raft.open()
    await playFromStop(raft)
    const load = await raft.startLoad({ commands: 60, inFlight: 8 })
    await load.finish()
    await raft.untilConverged()

    const { before, after } = await reloadSame(raft)
    await load.expectExactlyOnce(after.servers)
    expect(after.servers.map(({ values }) => values)).toEqual(
      before.servers.map(({ values }) => values),
    )
  })

  await test.step('the browser ends and starts again: nothing acknowledged is lost', async () => {
    await raft.put('kept', 'through the end of the browser')
    const before = await raft.untilConverged()

    const again = await restartBrowser()
    await again.visit('./?speed=1&greeting=off')
    await again.openedWithLeader()

    const { servers } = await again.untilConverged()
    expect(servers.map(({ values }) => values)).toEqual(before.servers.map(({ values }) => values))
    expect(await again.get('kept')).toMatchObject({
      reply: { type: 'ok', value: 'through the end of the browser' },
    })
  })
})

test('a person leaves their cluster for a fork, and comes back to it under Branches', async ({
  raft,
  debug,
  view,
}) => {
  await raft.openWithLeader()
  await raft.put('x', 'before the fork')
  const past = (await debug.where()).event
  await raft.put('x', 'of my cluster')
  await forkAt(past, raft, debug)
  expect(await raft.put('y', 'of the fork')).toMatchObject({ type: 'done' })
  await raft.untilConverged()
  await expect(view.playback).toHaveText('Live')
  await expect(view.button('Back to my run')).toBeHidden()

  await debug.openBranches()
  await debug.branch('main').click()
  await debug.action('Continue').click()
  await debug.untilPresent()
  await raft.until(({ servers }) => servers.some(({ values }) => values['x'] === 'of my cluster'))
  // Time was still paused.
  await raft.play()
  expect(await raft.put('z', 'after it')).toMatchObject({ type: 'done' })
  const { servers } = await raft.untilConverged()
  const mine = { x: 'of my cluster', z: 'after it' }
  expect(servers.map(({ values }) => values)).toEqual(Array(5).fill(mine))
  await debug.rename('fork 1', 'another way')
  await raft.disks.untilKept('another way')

  await raft.reload()
  await debug.openBranches()
  await debug.showEnd('another way')
  await raft.until(({ mode }) => mode === 'review')
  expect((await raft.server('S1')).values).toEqual({ x: 'before the fork', y: 'of the fork' })
  await view.button('Back to my run').click()
  await raft.until(({ servers }) => servers.every(({ values }) => values['z'] === 'after it'))
})

test('a person’s fork comes back after the end of the browser, and the old future is a branch', async ({
  raft,
  debug,
  restartBrowser,
}) => {
  await raft.openWithLeader()
  await raft.put('x', 'before the fork')
  await raft.untilConverged()
  const past = (await debug.where()).event
  await raft.put('x', 'of the old future')
  await raft.untilConverged()
  await forkAt(past, raft, debug)
  await raft.untilLeader()
  expect(await raft.put('y', 'of the fork')).toMatchObject({ type: 'done' })

  const again = await restartBrowser()
  await again.openWithLeader()
  await again.put('z', 'after it')

  const { servers } = await again.untilConverged()
  const mine = { x: 'before the fork', y: 'of the fork', z: 'after it' }
  expect(servers.map(({ values }) => values)).toEqual(Array(5).fill(mine))
  await expect.poll(() => again.disks.runs()).toHaveLength(1)
  await again.debug.openBranches()
  await again.debug.showEnd('main')
  await again.until((state) => state.servers[0]?.values['x'] === 'of the old future')
})

test('the own cluster comes back after the end of the browser, and not the scenario that ran', async ({
  raft,
  restartBrowser,
}) => {
  const [down = ''] = await raft.othersThan((await raft.openWithLeader()).id)
  await raft.put('x', 'before the crash')
  await raft.untilConverged()
  await raft.crash(down)
  const { log } = await raft.server(down)
  await raft.put('x', 'of my cluster')
  const scenario = 'cluster S1 S2 S3 S4 S5\ntimeout S1\nsettle\nput A y=1 @S1\nsettle'
  await raft.page.evaluate((text) => window.raft.scenario(text), scenario)

  const again = await restartBrowser()
  await again.visit('./?speed=0&greeting=off')
  await again.ready()

  expect((await again.server(down)).log).toEqual(log)
  await playFromStop(again)
  const { servers } = await again.untilConverged()
  expect(servers.map(({ values }) => values)).toEqual(Array(5).fill({ x: 'of my cluster' }))
  await expect.poll(() => again.disks.runs()).toHaveLength(1)
})

/** Goes on in real time. After a reload time is paused again, so that the test can look at what the disks brought back. */
async function playFromStop(raft: RaftPage): Promise<void> {
  await raft.setOptions(productionOptions)
  await raft.setSpeed(1)
  await raft.play()
  await raft.untilLeader()
}

/** Forks at a past event, so servers and time go on from there. */
async function forkAt(event: number, raft: RaftPage, debug: Debug): Promise<void> {
  await raft.pause()
  await debug.goTo(event)
  await debug.branchHere()
  await debug.untilPresent()
  await raft.play()
}

/** Reloads the page and checks that it found what was on all disks, then lets the cluster go on. */
async function reloadSame(raft: RaftPage) {
  await raft.pause()
  const before = await raft.stateOnceSettled()
  await raft.reloadFromDisks()
  const reloaded = await raft.state()
  expect(reloaded.servers.map(persistent)).toEqual(before.servers.map(persistent))
  await playFromStop(raft)
  return { before, after: await raft.untilConverged() }
}

/** What Figure 2 calls persistent state. */
function persistent({
  id,
  term,
  votedFor,
  log,
}: {
  readonly id: string
  readonly term: number
  readonly votedFor: string | null
  readonly log: unknown
}) {
  return { id, term, votedFor, log }
}
