import type { Page } from '@playwright/test'

import { expect, test, type Another, type Cluster } from '../kit/playwright/index'

/* The examples of the kit's reference, which `kit/reference.test.ts` copies from here. Each gets a new cluster. */

type Example = (cluster: Cluster, page: Page) => Promise<void>

function runAll(title: string, options: Another, examples: Readonly<Record<string, Example>>) {
  test(`the examples ${title}`, async ({ another, page }) => {
    for (const [name, example] of Object.entries(examples))
      await test.step(name, async () => {
        await example(await another(options), page)
        await page.unrouteAll({ behavior: 'ignoreErrors' })
      })
  })
}

const running: Record<string, Example> = {
  async put(cluster) {
    await cluster.put('x', '1')
    expect(await cluster.put('x', '2')).toBe('1')
  },
  async get(cluster) {
    await cluster.put('x', '1')
    expect(await cluster.get('x')).toBe('1')
  },
  async append(cluster) {
    expect(await cluster.append('list', 'a')).toBe('a')
  },
  async delete(cluster) {
    await cluster.put('x', '1')
    expect(await cluster.delete('x')).toBe('1')
  },
  async cas(cluster) {
    expect(await cluster.cas('lock', null, 'mine')).toBe('mine')
  },
  async increment(cluster) {
    expect(await cluster.increment('n', 5)).toBe('5')
  },
  async exists(cluster) {
    expect(await cluster.exists('x')).toBe('false')
  },
  async crash(cluster) {
    await using crashed = await cluster.crash('leader', { type: 'tearLast' })
    await expect(cluster).toHaveLeader({ not: crashed.server })
  },
  async freeze(cluster) {
    await using asleep = await cluster.freeze('leader')
    await expect(cluster).toHaveLeader({ not: asleep.server })
  },
  async isolate(cluster) {
    await using alone = await cluster.isolate('leader')
    await expect(cluster).not.toCommit({ on: alone.server })
  },
  async partition(cluster) {
    await using _ = await cluster.partition(['S1', 'S2'], ['S3', 'S4', 'S5'])
    await expect(cluster).toCommit()
  },
  async cut(cluster) {
    await using _ = await cluster.cut('leader', 'follower')
    await expect(cluster).toCommit()
  },
  async network(cluster) {
    await using _ = await cluster.network({ lossPercent: 20 })
    await expect(cluster).toCommit()
  },
  async disk(cluster) {
    await using _ = await cluster.disk('all', { delayMs: 50 })
    await expect(cluster).toCommit()
  },
  async clock(cluster) {
    await using _ = await cluster.clock('S1', 2)
    await expect(cluster).toCommit()
  },
  async without(cluster) {
    await using _ = await cluster.without('confirmReads')
    expect((await cluster.state()).rules.confirmReads).toBe(false)
  },
  async state(cluster) {
    expect((await cluster.state()).servers).toHaveLength(5)
  },
  async leader(cluster) {
    const old = await cluster.leader()
    await cluster.crash(old)
    expect((await cluster.leader({ after: old.term })).id).not.toBe(old.id)
  },
  async servers(cluster) {
    expect(await cluster.servers(['S1', 'S3'])).toEqual(['S1', 'S3'])
  },
  async restart(cluster) {
    await cluster.crash(['S1', 'S2'])
    await cluster.restart(['S1', 'S2'])
  },
  async thaw(cluster) {
    await cluster.freeze('S1')
    await cluster.thaw('S1')
  },
  async ask(cluster) {
    const result = await cluster.ask.cas('x', 'old', 'new')
    expect(result).toMatchObject({ type: 'done', reply: { type: 'mismatch', actual: null } })
  },
  async request(cluster) {
    const result = await cluster.request({ type: 'put', key: 'x', value: '1' })
    expect(result.type).toBe('done')
  },
  async until(cluster) {
    await cluster.until(({ worldTime }) => worldTime > 1000)
  },
  async elect(cluster) {
    await cluster.elect('S3')
    await expect(cluster).toHaveLeader('S3')
  },
  async stepUntil(cluster) {
    await cluster.stepUntil('count(S.role == leader) > 0')
  },
  async load(cluster) {
    const load = await cluster.load({ commands: 40, mix: { cas: 1, get: 3 } })
    await load.finish()
    await expect(cluster).toBeLinearizable()
  },
  async chaos(cluster) {
    expect((await cluster.chaos({ faults: 1 })).verdict).toBe('pass')
  },
  async open(cluster) {
    await cluster.open('cluster S1 S2 S3\ntimeout S2\nsettle')
    await expect(cluster).toHaveLeader('S2')
  },
  async outlook(cluster) {
    await cluster.open('#/board?logs=1,2;1,2;1')
    expect((await cluster.outlook()).canWin).toEqual(['S1', 'S2'])
  },
  async address(cluster) {
    expect(await cluster.address()).toContain('#/run')
  },
  async asTest(cluster) {
    await cluster.put('x', '1')
    expect(await cluster.asTest()).toContain("put('x', '1')")
  },
  async story(cluster) {
    await cluster.crash('S1')
    expect((await cluster.story()).join('\n')).toContain('S1 crashes')
  },
  async register(cluster) {
    await cluster.register('A', 'leader')
  },
  async heal(cluster) {
    await cluster.isolate('leader')
    await cluster.heal()
  },
  async link(cluster) {
    const rule = { delayMinMs: 80, delayMaxMs: 90, lossPercent: 0, duplicatePercent: 0 }
    await cluster.link({ type: 'one', from: 'S1', to: 'S2' }, rule)
  },
  async pause(cluster) {
    await cluster.pause()
    expect((await cluster.state()).mode).toBe('paused')
  },
  async play(cluster) {
    await cluster.pause()
    await cluster.play()
  },
  async setSpeed(cluster) {
    await cluster.setSpeed(0.5)
  },
  async timeout(cluster) {
    await cluster.timeout('leader', 'heartbeat')
  },
  async transfer(cluster) {
    await cluster.transfer('follower')
  },
  async addServer(cluster) {
    await expect(cluster).toCommit()
    await cluster.addServer('learner')
  },
  async promote(cluster) {
    await expect(cluster).toCommit()
    await cluster.addServer('learner')
    await expect(cluster).toCommit()
    await cluster.promote('S6')
  },
  async demote(cluster) {
    await expect(cluster).toCommit()
    await cluster.demote('follower')
  },
  async removeServer(cluster) {
    await expect(cluster).toCommit()
    await cluster.removeServer('follower')
  },
  async changeVoters(cluster) {
    await expect(cluster).toCommit()
    await cluster.changeVoters(['S1', 'S2', 'S3'])
  },
  async snapshot(cluster) {
    await cluster.put('x', '1')
    await cluster.snapshot('leader')
  },
  async skewClock(cluster) {
    await cluster.skewClock('S1', 0.5)
  },
  async setOptions(cluster) {
    await cluster.setOptions({ reads: 'lease', heartbeatInterval: 20_000 })
  },
  async setRule(cluster) {
    await cluster.setRule('confirmReads', false)
  },
  async dropNext(cluster) {
    await cluster.dropNext('follower')
    await cluster.put('x', '1')
  },
  async newCluster(cluster) {
    await cluster.newCluster(3)
    expect(await cluster.servers('all')).toHaveLength(3)
  },
  async 'load.untilAcknowledged'(cluster) {
    const load = await cluster.load()
    await load.untilAcknowledged(10)
  },
  async 'load.stop'(cluster) {
    const load = await cluster.load({ commands: 10_000 })
    await load.untilAcknowledged(10)
    await load.stop()
  },
  async 'load.finish'(cluster) {
    const load = await cluster.load({ commands: 20 })
    await load.finish()
  },
  async 'load.interrupt'(cluster) {
    const load = await cluster.load()
    await load.untilAcknowledged(10)
    await load.interrupt()
  },
  async 'load.acknowledged'(cluster) {
    const load = await cluster.load({ commands: 20 })
    await load.finish()
    expect(await load.acknowledged()).toBe(20)
  },
  async 'load.expectExactlyOnce'(cluster) {
    const load = await cluster.load({ commands: 20 })
    await load.finish()
    await expect(cluster).toConverge()
    await load.expectExactlyOnce((await cluster.state()).servers)
  },
  async 'fault.undo'(cluster) {
    const crashed = await cluster.crash('S1')
    await crashed.undo()
  },
  async 'expect.toHaveLeader'(cluster) {
    await expect(cluster).toHaveLeader({ after: 0 })
  },
  async 'expect.toHold'(cluster) {
    await cluster.put('x', '1')
    await expect(cluster).toHold('x', '1', { on: 'follower' })
  },
  async 'expect.toConverge'(cluster) {
    await expect(cluster).toConverge({ timeout: 5000 })
  },
  async 'expect.toHaveSnapshot'(cluster) {
    await cluster.put('x', '1')
    await cluster.snapshot('leader')
    await expect(cluster).toHaveSnapshot('leader')
  },
  async 'expect.toBreak'(cluster) {
    await cluster.open(
      'cluster S1 S2 S3 S4\nopt oneVotePerTerm=false\ntimeout S1\ntimeout S4\nsettle',
    )
    await expect(cluster).toBreak('Election Safety')
  },
  async 'expect.toCommit'(cluster) {
    await using _ = await cluster.crash(['S1', 'S2', 'S3'])
    await expect(cluster).not.toCommit()
  },
  async 'expect.toBeLinearizable'(cluster) {
    await Promise.all([cluster.put('x', '1'), cluster.get('x')])
    await expect(cluster).toBeLinearizable()
  },
}
runAll('of a cluster that runs', { simulated: true, seed: 1 }, running)

const paused: Record<string, Example> = {
  async deliver(cluster) {
    await cluster.timeout('S1')
    await cluster.deliver('RequestVote', { to: 'S2' })
  },
  async drop(cluster) {
    await cluster.timeout('S1')
    await cluster.drop('RequestVote', { from: 'S1' })
  },
  async hold(cluster) {
    await cluster.timeout('S1')
    await cluster.hold('RequestVote', { to: 'S2' })
  },
  async release(cluster) {
    await cluster.timeout('S1')
    await cluster.hold('RequestVote')
    await cluster.release('RequestVote', { to: 'S2' })
  },
  async duplicate(cluster) {
    await cluster.timeout('S1')
    await cluster.duplicate('RequestVote', { to: 'S2' })
  },
  async step(cluster) {
    await cluster.step()
  },
  async wake(cluster) {
    await expect(cluster.put('x', '1')).rejects.toThrow('Time is paused')
    const [request] = (await cluster.state()).messages
    await cluster.advance(1000)
    await cluster.wake(request?.from ?? '')
  },
  async advance(cluster) {
    await cluster.advance(100)
  },
  async setDisk(cluster) {
    await cluster.setDisk('hand')
  },
  async complete(cluster) {
    await cluster.setDisk('hand')
    await cluster.timeout('S1')
    await cluster.complete('S1')
  },
  async setConfiguration(cluster) {
    await cluster.setConfiguration(['S1'], ['S1'])
  },
}
runAll('of a paused cluster', { simulated: true, seed: 1, speed: 0 }, paused)

const routed: Record<string, Example> = {
  async route(cluster, page) {
    await cluster.route(
      page,
      '**/likes',
      async () => new Response(await cluster.increment('likes')),
    )
    const response = await page.goto('https://app.test/likes')
    expect(await response?.text()).toBe('1')
  },
  async loseNextReply(cluster, page) {
    await cluster.route(
      page,
      '**/likes',
      async () => new Response(await cluster.increment('likes')),
    )
    await cluster.loseNextReply({ url: /likes/ })
    await expect(page.goto('https://app.test/likes')).rejects.toThrow('ERR_CONNECTION_RESET')
    expect(await cluster.get('likes')).toBe('1')
  },
  async failNextRequests(cluster, page) {
    await cluster.route(page, '**/api/v1/**')
    await cluster.failNextRequests(1, { url: '**/kv/x', status: 503 })
    const response = await page.goto('https://app.test/api/v1/kv/x')
    expect(response?.status()).toBe(503)
  },
  async holdNextRequest(cluster, page) {
    await cluster.route(page, '**/api/v1/**')
    const held = await cluster.holdNextRequest()
    const reading = page.goto('https://app.test/api/v1/kv/x')
    await cluster.put('x', 'written later')
    await held.release()
    expect(await (await reading)?.text()).toBe('written later')
  },
  async holdNextReply(cluster, page) {
    await cluster.route(page, '**/api/v1/**')
    const held = await cluster.holdNextReply()
    const reading = page.goto('https://app.test/api/v1/kv/x')
    await held.untilHeld()
    await cluster.put('x', 'too late')
    await held.release()
    expect((await reading)?.status()).toBe(404)
  },
  async 'hold.untilHeld'(cluster, page) {
    await cluster.route(page, '**/api/v1/**')
    await using held = await cluster.holdNextRequest()
    page.goto('https://app.test/api/v1/kv/x').catch(() => {})
    await held.untilHeld()
  },
  async 'hold.release'(cluster, page) {
    await cluster.route(page, '**/api/v1/**')
    const held = await cluster.holdNextRequest()
    await Promise.all([page.goto('https://app.test/api/v1/kv/x'), held.release()])
  },
}
runAll('of a routed page', { simulated: true, seed: 1 }, routed)

const real: Record<string, Example> = {
  async reload(cluster) {
    await cluster.put('x', '1')
    await cluster.reload()
    expect(await cluster.get('x')).toBe('1')
  },
}
runAll('that need a real page', {}, real)
