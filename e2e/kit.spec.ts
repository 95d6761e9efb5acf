import { expect, test, type Cluster } from '../kit/playwright/index'
import { runRecorded } from './pages/recorded'

/*
 * Fault tests as the kit's users write them: a few lines each. At the end of every test, the kit checks the
 * recording, all invariants, and what was acknowledged.
 */
test.use({ raft: { patient: true } })

/** Several faults share a page, since its start costs more than most of them. Each begins once the servers agree. */
async function stepFromCalm(
  cluster: Cluster,
  title: string,
  body: () => Promise<void>,
): Promise<void> {
  await test.step(title, async () => {
    await expect(cluster).toConverge()
    await body()
  })
}

test('faults of the leader', async ({ cluster }) => {
  await stepFromCalm(cluster, 'a server that sleeps through an election', async () => {
    await using asleep = await cluster.freeze('leader')
    await expect(cluster).toHaveLeader({ not: asleep.server })
    await asleep.undo()
    await expect(cluster).toConverge()
  })

  await stepFromCalm(cluster, 'a link cut in one direction holds nobody up', async () => {
    await using cut = await cluster.cut('leader', 'follower')
    await cluster.put('x', '1')
    await cut.undo()
    await expect(cluster).toHold('x', '1')
  })

  await stepFromCalm(cluster, 'leadership is handed over', async () => {
    const { id } = await cluster.leader()
    // A single transfer fails if its target is late.
    await cluster.elect(id === 'S1' ? 'S2' : 'S1')
    await expect(cluster).toHaveLeader({ not: id })
  })

  await stepFromCalm(
    cluster,
    'an error after waiting says what the servers do instead',
    async () => {
      const never = () => {
        throw new Error('This never comes.')
      }
      const told = /^This never comes\.\n {2}S1: \w+ in term \d+, log ends at \d+/
      await expect(cluster.until(never, null)).rejects.toThrow(told)
    },
  )
})

test('loss, copies and messages that overtake each other', async ({ cluster }) => {
  await using _ = await cluster.network({ lossPercent: 20, duplicatePercent: 10, delayMinMs: 1 })
  await (await cluster.load({ commands: 60 })).finish()
  await expect(cluster).toBeLinearizable()
})

test('all servers stop under load', async ({ cluster }) => {
  await stepFromCalm(
    cluster,
    'all servers crash at once and keep what was acknowledged',
    async () => {
      const load = await cluster.load({ commands: 10_000, inFlight: 8 })
      await load.untilAcknowledged(50)
      await (await cluster.crash('all')).undo()
      await load.untilAcknowledged(50)
      await load.stop()
    },
  )

  await stepFromCalm(cluster, 'a reload in mid-write', async () => {
    const load = await cluster.load({ commands: 10_000, inFlight: 20 })
    await load.untilAcknowledged(100)
    await cluster.reload()
    await expect(cluster).toCommit()
  })
})

test('faults of disks and clocks', async ({ cluster }) => {
  await stepFromCalm(cluster, 'a full disk ends its server, and nobody else', async () => {
    await using full = await cluster.disk('follower', { isFull: true })
    await cluster.put('x', '1')
    await cluster.until(
      ({ servers }, id) => servers.every((one) => one.isUp === (one.id !== id)),
      full.server,
    )
    await full.undo()
    await expect(cluster).toHold('x', '1', { on: full.server })
  })

  await stepFromCalm(cluster, 'a slow disk', async () => {
    await cluster.put('x', 'opens the session')
    await using _ = await cluster.disk('all', { delayMs: 100 })
    const before = await cluster.state()
    await cluster.put('x', 'waits for a majority of the disks')
    expect((await cluster.state()).worldTime - before.worldTime).toBeGreaterThanOrEqual(100)
    await (await cluster.load({ commands: 30 })).finish()
  })

  await stepFromCalm(cluster, 'clocks that run apart', async () => {
    await using fast = await cluster.clock('S1', 2)
    await using slow = await cluster.clock('S2', 0.5)
    await (await cluster.load({ commands: 30 })).finish()
    expect((await cluster.state()).servers.slice(0, 2)).toMatchObject([
      { id: fast.server, clockRate: 2 },
      { id: slow.server, clockRate: 0.5 },
    ])
  })
})

test('changes of the members', async ({ cluster }) => {
  await stepFromCalm(cluster, 'members change while a server is down', async () => {
    await using _ = await cluster.crash('follower')
    await expect(cluster).toCommit()
    await cluster.addServer()
    await cluster.until(({ servers }) => servers[5]?.membership === 'voter')
    await expect(cluster).toCommit()
  })

  await stepFromCalm(cluster, 'the leader is removed under load', async () => {
    // A leader changes the members only after it has committed an entry of its term.
    await expect(cluster).toCommit()
    const load = await cluster.load({ commands: 60 })
    let removed = ''
    // The load may cause an election, during which the change is refused.
    await expect(async () => {
      removed = (await cluster.leader()).id
      await cluster.removeServer(removed)
    }).toPass({ timeout: 60_000 })
    await expect(cluster).toHaveLeader({ not: removed })
    await load.finish()
  })
})

test('several clusters know nothing of each other', async ({ cluster, another }) => {
  // Two clusters in real time can starve each other on a busy machine.
  await cluster.setSpeed(0.25)
  const other = await another({ servers: 3, speed: 0.25 })
  await cluster.put('x', 'here')
  await other.put('x', 'there')
  await expect(cluster).toHold('x', 'here')
  await expect(other).toHold('x', 'there')
})

test('what was done is written as a test', async ({ cluster, another }) => {
  await cluster.put('x', '1')
  await (await cluster.crash('leader')).undo()
  await cluster.increment('x')
  await cluster.get('x')
  await cluster.get('never')
  const text = await cluster.asTest()
  expect(text).toMatch(/get\('x'\)\)\.toBe\('2'\).*toBe\(null\).*toHold\('never', null\)/s)
  await cluster.page.close()
  await runRecorded(text, await another({ speed: 0.25 }), expect)
})

test('speed 0 starts paused with any number of servers', async ({ another }) => {
  const cluster = await another({ speed: 0, servers: 3 })
  expect(await cluster.state()).toMatchObject({ speed: 0, servers: { length: 3 } })
})

test('a recorded test repeats a cas mismatch and disk faults', async ({ another }) => {
  const cluster = await another({ servers: 3 })
  await cluster.put('x', '1')
  await cluster.ask.cas('x', null, '2')
  await cluster.disk('leader', { delayMs: 5 })
  const full = await cluster.disk('follower', { isFull: true })
  await cluster.put('y', '1')
  await cluster.until(({ servers }) => servers.some(({ isUp }) => !isUp))
  await full.undo()
  const text = await cluster.asTest()
  expect(text).toMatch(/newCluster\(3\).*'mismatch'.*"delayMs":5.*"isFull":true.*until.*restart/s)
  await cluster.page.close()
  await runRecorded(text, await another({ simulated: true, seed: 1 }), expect)
})

test('a recorded test begins with the values from before a reload', async ({ another }) => {
  const cluster = await another({ servers: 1 })
  await cluster.put('n', '41')
  await cluster.reload()
  await cluster.increment('n')
  const replay = await another({ simulated: true, seed: 1, speed: 0 })
  await runRecorded(await cluster.asTest(), replay, expect)
  await expect(replay).toHold('n', '42')
})

test.describe('with time paused', () => {
  test.use({ raft: { patient: true, seed: 7, speed: 0, servers: 3 } })

  test('a recorded test repeats a scenario', async ({ cluster, another }) => {
    await cluster.open('cluster S1 S2 S3\ntimeout S1\nsettle\npart S1,S2|S3\nput A x=1 @S1\nsettle')
    const replay = await another({ speed: 0 })
    await runRecorded(await cluster.asTest(), replay, expect)
    await expect(replay).toHold('x', '1', { on: 'leader' })
  })

  test('a link is a fixture', async ({ cluster, another }) => {
    await cluster.timeout('S2')
    const other = await another({ run: await cluster.address() })
    for (const each of [cluster, other]) await each.stepUntil('S2.role == leader')
    expect((await other.state()).servers).toEqual((await cluster.state()).servers)
  })
})

test.describe('in virtual time', () => {
  test.use({ raft: { simulated: true, seed: 7 } })

  test('faults of the network', async ({ cluster }) => {
    await stepFromCalm(cluster, 'a write to a leader in the minority is lost', async () => {
      await using alone = await cluster.isolate('leader')
      await expect(cluster.put('x', 'lost', alone.server)).rejects.toThrow('x is not confirmed')
      // Without a successor, the old leader could win again and commit x.
      await expect(cluster).toHaveLeader({ not: alone.server })
      await alone.undo()
      await expect(cluster).toConverge()
      await expect(cluster).toHold('x', 'lost', { on: 'none' })
    })

    await stepFromCalm(
      cluster,
      'a local read may be old, and a linearizable one is refused',
      async () => {
        await using _ = await cluster.partition(['S1'])
        await cluster.put('y', 'new')
        expect(await cluster.get('y', 'S1', 'local')).toBeNull()
        await expect(cluster.get('y', 'S1', 'readIndex')).rejects.toThrow('not confirmed')
      },
    )

    await stepFromCalm(cluster, 'a command that arrives twice takes effect once', async () => {
      await using _ = await cluster.network({ duplicatePercent: 100 })
      await cluster.increment('n')
      expect(await cluster.increment('n')).toBe('2')
    })

    await stepFromCalm(
      cluster,
      'elect tries again after a transfer that was given up',
      async () => {
        await using alone = await cluster.isolate('follower')
        await expect(cluster.elect(alone.server)).rejects.toThrow(`${alone.server} was not elected`)
      },
    )
  })
})

test.describe('in virtual time, paused', () => {
  test.use({ raft: { simulated: true, seed: 7, speed: 0, servers: 3 } })

  test('a recorded test begins with a board', async ({ cluster, another }) => {
    await cluster.open('#/board?logs=1,2;1;1')
    await cluster.timeout('S1')
    await cluster.stepUntil('count(S.role == leader) > 0')
    const replay = await another({ speed: 0 })
    await runRecorded(await cluster.asTest(), replay, expect)
    const { servers } = await replay.state()
    expect(servers[0]).toMatchObject({ role: 'leader', term: 3, lastIndex: 2 })
  })
})
