import { NotCommitted, defineClusterFixture, expect, test } from '../kit/playwright/index'
import { released } from '../kit/testing/released'

/* What releases have offered must keep working. The parts that need no browser are in `kit/public-surface.slow.test.ts`. */
test.use({ raft: { patient: true, servers: 1, speed: 1, options: {}, keepRun: 'always' } })

const missing = (names: readonly string[], owner: object) =>
  names.filter((name) => Reflect.get(owner, name) === undefined)

test('the kit keeps its names', async ({ cluster }) => {
  expect(
    missing(['raft', 'raftSite', 'cluster', 'another', 'openCluster'], defineClusterFixture()),
  ).toEqual([])
  expect(missing(released.cluster, cluster)).toEqual([])
  expect(missing(released.matchers, expect(cluster))).toEqual([])
  expect(
    missing(released.load, await cluster.load({ commands: 1, inFlight: 1, prefix: 'a' })),
  ).toEqual([])
  expect(missing(['server', 'servers', 'undo'], await cluster.clock('S1', 1))).toEqual([])
  await expect(cluster.cas('x', '1', '2')).rejects.toBeInstanceOf(NotCommitted)
})

test('the site keeps its addresses', async ({ page, request }) => {
  expect(await (await request.get('scenarios/08-figure-8.raft')).text()).toContain('\ncluster S1')
  await page.goto('?cluster=old&speed=500&greeting=off')
  await page.waitForFunction(() => 'raft' in window && window.raft.state().speed === 0.5)
  await page.evaluate(() => window.raft.ready())
  expect(await page.evaluate(() => window.raft.clusters())).toMatchObject([{ name: 'old' }])
  await page.evaluate(() => window.raft.request({ type: 'setSpeed', perMille: 20 }))
  expect(await page.evaluate(() => window.raft.state().speed)).toBe(0.02)
})

test('<raft-run> keeps its methods and the fields of its state', async ({ page }) => {
  await page.goto('article.html')
  const { methods, state } = await page.evaluate(async () => {
    const element = document.createElement('raft-run')
    element.setAttribute('src', '#/learn/split-vote/2')
    document.body.replaceChildren(element)
    await new Promise((resolve) => element.addEventListener('state', resolve))
    return {
      methods: Object.getOwnPropertyNames(Object.getPrototypeOf(element)),
      state: Reflect.get(element, 'state'),
    }
  })
  expect(methods).toEqual(expect.arrayContaining(['goTo', 'next', 'previous', 'play', 'pause']))
  expect(missing(['step', 'steps', 'text', 'isPlaying', 'height'], state)).toEqual([])
})
