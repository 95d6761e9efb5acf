import { expect, test, type Cluster } from '../kit/playwright/index'
import { expectFinalFailure, falsifyHashes, reloadFromInside } from './pages/kit'

/*
 * Every matcher and every final check of the kit, in a situation in which it must fail. Tests of final checks are
 * expected failures, which the list reporter marks with a cross.
 */
test.use({ raft: { patient: true, servers: 3 } })

/** For states that cannot change any more. */
const now = { timeout: 0 }
const fails = (assertion: Promise<unknown>, reason: string | RegExp) =>
  expect(assertion).rejects.toThrow(reason)

const elected = 'cluster S1 S2 S3\ntimeout S1\nsettle\n'
const twoLeaders = 'cluster S1 S2 S3 S4\nopt oneVotePerTerm=false\ntimeout S1\ntimeout S4\nsettle\n'

test.describe('in virtual time, paused', () => {
  test.use({ raft: { simulated: true, seed: 1, speed: 0 } })

  test('matchers and names', async ({ cluster, another }) => {
    await test.step('unknown names are errors, also under not', async () => {
      for (const that of [expect(cluster), expect(cluster).not]) {
        await fails(that.toBreak('Electoin Safty'), 'There is no invariant Electoin Safty')
        await fails(that.toHaveLeader('S99'), 'There is no server S99')
        await fails(that.toHaveLeader({ not: 'S99' }), 'There is no server S99')
        await fails(that.toHaveLeader({ sever: 'S1' } as object), 'did you mean server?')
        await fails(that.toHold('x', null, { on: 'leadr' }), 'did you mean leader?')
        await fails(that.toHold('x', 1 as never), 'a value as text or null')
        await fails(that.toHaveSnapshot('S99'), 'There is no server S99')
        await fails(that.toCommit({ on: 'S99' }), 'There is no server S99')
      }
      await fails(cluster.isolate('S99'), 'There is no server S99')
      await fails(cluster.cut('S1', 'S1'), 'cuts no link')
      await fails(cluster.disk('S1', { full: true } as object), 'did you mean isFull?')
      await fails(cluster.drop('RequestVote', { form: 'S1' } as object), 'did you mean from?')
      await fails(cluster.load({ comands: 1 } as object), 'did you mean commands?')
      await fails(another({ server: 3 } as object), 'did you mean servers?')
      await fails(cluster.until((async () => false) as never), 'must not be async')
    })

    await test.step('matchers of states fail, with and without not', async () => {
      await fails(expect(cluster).toHaveLeader(now), 'toHaveLeader: The condition was not met')
      await fails(expect(cluster).not.toCommit(now), 'Time is paused')
      await cluster.open(elected)
      await fails(expect(cluster).not.toConverge(now), 'not.toConverge')
      await cluster.open(`${elected}part S1,S2|S3\nput A x=1 @S1\nsettle\nsnapshot S1`)
      await fails(expect(cluster).toConverge(now), 'toConverge')
      await fails(expect(cluster).toHaveLeader('follower', now), 'toHaveLeader server "S2"')
      await fails(expect(cluster).toHaveLeader({ not: 'leader' }, now), 'toHaveLeader not "S1"')
      await fails(expect(cluster).toHaveLeader({ after: 1 }, now), 'toHaveLeader after 1')
      await fails(expect(cluster).not.toHaveLeader('leader', now), 'not.toHaveLeader server "S1"')
      await fails(expect(cluster).toHaveSnapshot('all', now), 'toHaveSnapshot')
      await fails(expect(cluster).not.toHaveSnapshot('leader', now), 'not.toHaveSnapshot')
      await fails(expect(cluster).toBreak('Log Matching', now), 'Log Matching holds')

      await expect(cluster).not.toHold('x', '1')
      await expect(cluster).toHold('x', '2', { on: 'none' })
      for (const key of ['constructor', '__proto__']) await expect(cluster).toHold(key, null)
      await fails(expect(cluster).toHold('x', '1', now), 'S3 null')
      await fails(expect(cluster).toHold('x', '1', { on: 'none', ...now }), 'S1 "1"')
      await fails(expect(cluster).not.toHold('x', '1', { on: 'leader', ...now }), 'S1 "1"')
      await cluster.crash('all')
      await fails(expect(cluster).not.toHold('x', '1', { on: 'S1', ...now }), 'S1 not known')
      await fails(expect(cluster).toHold('x', '1', { on: 'none', ...now }), 'S1 not known')
    })

    await test.step('roles work in lists, links and the ends of messages', async () => {
      await cluster.open(`${elected}put A x=1 @S1\nsettle`)
      await cluster.elect('leader')
      await cluster.changeVoters(['leader', 'follower'])
      await cluster.drop('AppendEntries', { from: 'leader', to: 'follower' })
      await cluster.link(
        { type: 'one', from: 'leader', to: 'S3' },
        (await cluster.state()).links.clients,
      )
      expect((await cluster.partition(['leader', 'follower'])).servers).toEqual(['S1', 'S2'])
      expect((await cluster.leader()).configuration?.voters).toEqual(['S1', 'S2'])
    })
  })
})

test.describe('in virtual time', () => {
  test.use({ raft: { simulated: true, seed: 1, servers: 3 } })

  test('toCommit fails, with and without not', async ({ cluster }) => {
    await cluster.crash('S3')
    await fails(expect(cluster).not.toCommit(), 'A command was committed.')
    await fails(expect(cluster).toCommit({ on: 'S3' }), 'S3 is down')
    await using down = await cluster.crash(['S1', 'S2'])
    // Together, since each waits until the client gives up.
    await Promise.all([
      fails(expect(cluster).toCommit(), 'no majority: S1, S2 and S3 are down'),
      fails(cluster.put('x', '1'), 'no majority: S1, S2 and S3 are down'),
    ])
    await fails(
      cluster.crash(['S1', 'S77']),
      'There is no server S77: there are S1, S2, S3, leader',
    )
    await cluster.restart(down.servers)
    await expect(cluster).toCommit()
  })
})

test.describe('with time paused', () => {
  test.use({ raft: { patient: true, speed: 0 } })

  const waysOut: Readonly<Record<string, (cluster: Cluster) => Promise<unknown>>> = {
    'a reload': (cluster) => cluster.reload(),
    'a reload by the page itself': ({ page }) => reloadFromInside(page),
    'a closed page': ({ page }) => page.close(),
  }
  for (const [name, leave] of Object.entries(waysOut))
    test(`a broken invariant fails the test after ${name}`, async ({ cluster }) => {
      await cluster.open(twoLeaders)
      await leave(cluster)
      await fails(expect(cluster).not.toBreak('Election Safety'), 'Election Safety is broken')
      // A toBreak that fails excuses nothing.
      await fails(expect(cluster).toBreak('Exactly Once', now), 'Exactly Once holds')
      await expectFinalFailure(cluster, ' is broken: ')
    })
})

test('a broken invariant fails the test after the undo has forked the run', async ({ cluster }) => {
  await cluster.put('x', '0')
  // The leader stays, and no other is elected. So it is the put that breaks the invariant, whatever the timing.
  await cluster.setOptions({ checkQuorum: false })
  await cluster.partition(['S1'], ['S2'], ['S3'])
  const { servers } = await cluster.state()
  const leader = servers.find(({ role }) => role === 'leader')?.id
  {
    await using _ = await cluster.without('majorityCommits')
    await cluster.put('x', '1', leader).catch(() => {})
    await cluster.until(({ violations, mode }) => violations.length > 0 && mode === 'review')
  }
  await expectFinalFailure(cluster, ' is broken: ')
})

test('a recording that differs from the servers fails the test', async ({ cluster }) => {
  await falsifyHashes(cluster.page)
  await fails(expect(cluster).not.toBreak('Election Safety'), 'Not known')
  await fails(expect(cluster).toBeLinearizable(), 'The recording differs')
  await expectFinalFailure(cluster, 'The recording differs from the servers')
})

test.describe('with one server', () => {
  test.use({ raft: { patient: true, servers: 1 } })

  test('not.toCommit fails if only the answer is lost', async ({ cluster }) => {
    await cluster.put('leader', 'follower', 'leader')
    await expect(cluster).toHold('leader', 'follower')
    const [put] = await cluster.page.evaluate(() => window.raft.history())
    await cluster.cut('leader', put?.client ?? '')
    await fails(expect(cluster).not.toCommit(), 'committed, but its client got no answer')
  })

  test('toBeLinearizable fails if a write is lost across a reload', async ({ cluster }) => {
    await cluster.put('x', '1')
    await cluster.reload()
    expect(await cluster.get('x')).toBe('1')
    await fails(expect(cluster).not.toBeLinearizable(), 'The history is linearizable')
    await cluster.crash('all', { type: 'erase' })
    await cluster.reload()
    expect(await cluster.get('x')).toBeNull()
    await fails(expect(cluster).toBeLinearizable(), 'No order explains')
    await cluster.open(elected)
    await fails(expect(cluster).not.toBreak('Linearizability'), 'No order explains')
  })

  test('toBeLinearizable follows a cluster into its next page, and a new cluster begins empty', async ({
    cluster,
    another,
  }) => {
    await cluster.put('x', '1')
    await cluster.newCluster(1)
    expect(await cluster.put('x', '2')).toBeNull()
    await cluster.crash('all', { type: 'erase' })
    await cluster.page.close()
    await expect(cluster).toBeLinearizable()
    const again = await another({ name: 'main' })
    expect(await again.get('x')).toBeNull()
    await fails(expect(again).toBeLinearizable(), 'No order explains')
  })

  test('an empty or incomplete history is not known, also under not', async ({ cluster }) => {
    const both = [expect(cluster), expect(cluster).not]
    for (const that of both) await fails(that.toBeLinearizable(), 'no command was answered')
    await cluster.put('x', '1')
    await reloadFromInside(cluster.page)
    for (const that of both) await fails(that.toBeLinearizable(), 'Not known: the page left a run')
  })

  test('a load of which nothing was acknowledged fails the test', async ({ cluster }) => {
    await cluster.crash('all')
    await cluster.load({ commands: 3 })
    await cluster.reload()
    await expectFinalFailure(cluster, 'None of the load’s 3 writes was acknowledged')
  })

  test('lost and doubled commands of a load fail the test, though its page is closed', async ({
    cluster,
  }) => {
    await (await cluster.load({ commands: 3 })).finish()
    await cluster.delete('key-0')
    await cluster.append('journal', '[1]')
    await cluster.increment('counter')
    await cluster.page.close()
    await expectFinalFailure(
      cluster,
      'Lost commands: 0. Executed twice: 1. The counter is 2 after 1',
    )
  })

  test('the keys of one load do not stand in for those of another', async ({ cluster }) => {
    for (const commands of [3, 3]) await (await cluster.load({ commands })).finish()
    await cluster.delete('load-2-key-0')
    await cluster.page.context().close()
    await expectFinalFailure(cluster, 'Lost commands: 0.')
  })

  test('a load whose results were lost with the page fails the test', async ({ cluster }) => {
    await cluster.load({ commands: 3 })
    await reloadFromInside(cluster.page)
    await expectFinalFailure(cluster, 'The results of a load were lost')
  })

  test('a load is checked in its branch, although the test has left that', async ({ cluster }) => {
    await (await cluster.load({ commands: 3 })).finish()
    const { event } = await cluster.page.evaluate(() => window.raft.where())
    await cluster.delete('key-0')
    await cluster.page.evaluate((past) => window.raft.goTo(past), event)
    await cluster.page.evaluate(() => window.raft.fork())
    await cluster.reload()
    await expectFinalFailure(cluster, 'Lost commands: 0.')
  })

  test('play goes on from the moment at which a broken rule has paused time', async ({
    cluster,
  }) => {
    await cluster.put('x', '1')
    await cluster.crash('S1', { type: 'erase' })
    await cluster.restart('S1')
    await expect(cluster).toBreak('Terms and Votes')
    await cluster.until(({ mode }) => mode === 'review')
    await cluster.play()
    expect((await cluster.state()).mode).not.toBe('review')
  })

  test('a reload continues the opened run in which the test has acted', async ({ cluster }) => {
    await cluster.open('cluster S1\ntimeout S1')
    await cluster.play()
    await cluster.put('x', '1')
    await cluster.reload()
    expect(await cluster.get('x')).toBe('1')
    await expect(cluster).toBeLinearizable()
  })

  test('a load passes although the test has opened demos', async ({ cluster }) => {
    const { page } = cluster
    await (await cluster.load({ commands: 3 })).finish()
    for (const [demo, size] of [
      ['write', 5],
      ['split-vote', 4],
    ] as const) {
      await page.goto(`${page.url().replace(/#.*/u, '')}#/demo/${demo}`)
      await cluster.until(({ mode, servers }, n) => mode === 'review' && servers.length === n, size)
    }
    // While a demo is shown, the kit has only what it read before the sandbox was left.
    await expect(cluster).toBeLinearizable()
    await page.evaluate(() => window.raft.backToOwn())
    await expect(cluster).toBeLinearizable()
  })

  test('correct loads pass after a new cluster, a fork and a closed page', async ({ cluster }) => {
    await (await cluster.load({ commands: 3 })).finish()
    await cluster.newCluster(1)
    const load = await cluster.load({ commands: 10_000 })
    await load.untilAcknowledged(10)
    await cluster.page.evaluate(() => window.raft.fork())
    await cluster.page.close()
    await expect(cluster).toBeLinearizable()
  })
})
