import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { describeStep } from '../../../core/explain/sentences'
import { emptyList } from '../../../core/lib/persistent-list'
import { entries } from '../../../core/lib/persistent-map'
import { serverId } from '../../../core/raft/index'
import { leaderOf } from '../../../core/world/queries'
import type { Request } from '../../../core/world/request'
import { plainHeader } from '../../../core/world/testing/header'
import { storyOf } from '../../../playground/story/story'
import { parseCommand } from '../command-bar/parse-command'
import { openStores } from '../../parts/stores'
import { usualSpec } from '../../parts/picture-context'
import { isLateReply } from '../../picture/layout/detail'
import { commandViewOf } from '../../picture/commands/command-view'
import { commandReader } from './command-history'
import { commandRow } from './command-outcome'
import { pageCommandReader } from '../../playground/scene/page-commands'

const [S1, S2, S3] = [serverId('S1'), serverId('S2'), serverId('S3')]

/** Three servers led by S1, after `put x 1` was committed at index 3. */
async function sandbox(header = plainHeader, hasFirstPut = true) {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(header), {})
  const read = commandReader(cluster)
  const world = () => clusterStore.getState().world!
  const rows = async (reader = read) =>
    (await reader(cluster.state().shown, world(), 8)).map((each) => commandRow(each, world()))
  const texts = async () =>
    (await rows()).map(({ command, target, outcome }) =>
      `${command} ${target} | ${outcome}`.replace(/, [\d.]+ ms/, ''),
    )
  const views = async () =>
    (await pageCommandReader(cluster)(world()))
      .map((each) => commandViewOf(each, world(), usualSpec))
      .map(({ request, server, outcome }) => `${request} at ${server}, ${outcome}`)
  const stepUntil = async (isThere: () => boolean | Promise<boolean>) => {
    for (let left = 5000; !(await isThere()); left--) {
      if (left === 0) throw new Error(`Not reached: ${(await texts()).join('; ')}`)
      await cluster.request({ type: 'step' })
    }
  }
  const until = (text: string) => stepUntil(async () => (await texts()).join().includes(text))
  const send = async (line: string) => {
    const parsed = parseCommand(line)
    if (parsed.type === 'problem') throw new Error(parsed.text)
    const { operation, server, mode } = parsed
    const { count } = world()
    cluster.request({ ...operation, server, mode, as: null }).catch(() => {})
    await expect.poll(() => world().count, { timeout: 60_000, interval: 1 }).not.toBe(count)
  }
  const ask = (request: Request) => cluster.request(request)
  /** Cuts S1 off, and lets S3 lead the others. */
  const split = async () => {
    await ask({ type: 'partition', groups: [[S1], [S2, S3]] })
    await ask({ type: 'timeout', server: S3, timer: 'election' })
    await stepUntil(() => leaderOf(world()) === S3)
  }
  await ask({ type: 'timeout', server: S1, timer: 'election' })
  if (hasFirstPut) {
    await send('put x 1')
    await until('committed at index 3')
  }
  return { cluster, clusterStore, world, rows, texts, views, stepUntil, until, send, ask, split }
}

const first = 'put x=1 to any server | S1: committed at index 3'
const heal = { type: 'heal', from: null, to: null } as const

describe('a put on each side of a partition', () => {
  async function bothSides() {
    const page = await sandbox()
    await page.split()
    await page.send('put x 2 @S1')
    await page.send('put x 3 @S3')
    await page.until('S3: committed')
    return page
  }
  const waitsAndCommits = [
    'put x=3 to S3 | S3: committed at index 5',
    'put x=2 to S1 | waiting: S1 reaches 1 of 3 and needs 2',
    first,
  ]

  it('has no line that could be called wrong before its answer', async () => {
    const { cluster, world, send } = await bothSides()
    await send('append x 4 @S1')
    const commands = await pageCommandReader(cluster)(world())
    const views = commands.map((each) => commandViewOf(each, world(), usualSpec))
    const append = views.find(({ request }) => !request.startsWith('put'))
    expect(append).toMatchObject({ state: 'waiting', wrongWord: null })
  })

  it('waits on the minority and commits on the majority', async () => {
    const { texts, rows } = await bothSides()
    expect(await texts()).toEqual(waitsAndCommits)
    expect((await rows()).map(({ selection }) => selection)).toEqual([
      { type: 'entry', server: S3, index: 5 },
      { type: 'entry', server: S1, index: 4 },
      { type: 'entry', server: S1, index: 3 },
    ])
  })

  it('does not show a replaced write as waiting again after further commands', async () => {
    const { views, ask, send, until } = await bothSides()
    await ask(heal)
    await until('replaced its entry')
    for (const value of [4, 5, 6]) await send(`put y ${value} @S3`)
    expect((await views()).join()).toContain('put y=4')
    expect(await views()).toMatchInlineSnapshot(`
      [
        "put x=2 at S1, replaced",
        "put y=4 at S3, waits for S3",
        "put y=5 at S3, waits for S3",
        "put y=6 at S3, waits for S3",
      ]
    `)
  })

  it('does not hide waiting writes behind a replaced one at their server', async () => {
    const { views, ask, send, until } = await bothSides()
    await ask(heal)
    await until('replaced its entry')
    await ask({ type: 'freeze', server: S1 })
    for (const value of [1, 2]) await send(`put n ${value} @S1`)
    expect(await views()).toMatchInlineSnapshot(`
      [
        "put x=2 at S1, replaced",
        "put n=1 at S1, waits: S1 is frozen",
        "put n=2 at S1, waits: S1 is frozen",
      ]
    `)
  })

  it('has a line for each of the two writes, also in the past', async () => {
    const { cluster, world, views, ask, until } = await bothSides()
    const done = 'put x=3 at S3, done, index 5'
    const { count } = world()
    await ask(heal)
    await until('replaced its entry')
    expect(await views()).toEqual(['put x=2 at S1, replaced', done])
    await cluster.goTo(count)
    expect(await views()).toEqual(['put x=2 at S1, waits: S1 reaches 1 of 3', done])
  })

  it('keeps the line of a waiting write behind many that are done', async () => {
    const { views, send, until } = await bothSides()
    for (const value of [4, 5, 6, 7]) {
      await send(`put x ${value} @S3`)
      await until(`x=${value} to S3 | S3: committed`)
    }
    expect((await views())[0]).toMatchInlineSnapshot(`"put x=2 at S1, waits: S1 reaches 1 of 3"`)
  })

  it('is replaced after the heal, but not in the past or in a fork of it', async () => {
    const { cluster, world, texts, ask, until } = await bothSides()
    const before = world().count
    await ask(heal)
    await until('S1 replaced its entry at index 4. The client still waits')
    await until('S1 replaced its entry at index 4. For the client, the outcome is unknown')
    await cluster.goTo(before)
    expect(await texts()).toEqual(waitsAndCommits)
    await cluster.fork()
    expect(await texts()).toEqual(waitsAndCommits)
    await cluster.goTo(1)
    expect(await texts()).toEqual([])
  })

  it('ends as unknown if the partition stays', async () => {
    const { until, texts } = await bothSides()
    await until('unknown')
    expect((await texts())[1]).toMatchInlineSnapshot(
      `"put x=2 to S1 | unknown: no answer in time. Its entry at index 4 is not committed"`,
    )
  })
})

describe('a write that is in no log yet', () => {
  it('keeps its line at a frozen server behind later commands', async () => {
    const { views, ask, send } = await sandbox()
    await ask({ type: 'freeze', server: S2 })
    await send('put x 2 @S2')
    for (const value of [1, 2, 3, 4]) await send(`put y ${value} @S1`)
    expect((await views())[0]).toMatchInlineSnapshot(`"put x=2 at S2, waits: S2 is frozen"`)
  })

  it('has a line if it is among the oldest three that wait at its server', async () => {
    const { views, send } = await sandbox()
    for (const value of [1, 2, 3, 4, 5, 6]) await send(`put z ${value} @S1`)
    expect(await views()).toEqual([1, 2, 3].map((value) => `put z=${value} at S1, waits for S1`))
  })
})

describe('a line shows its outcome', () => {
  it('if several commands end together', async () => {
    const { views, send, stepUntil, rows } = await sandbox()
    for (const key of ['a', 'b', 'c']) await send(`put ${key} 1 @S1`)
    await stepUntil(async () => (await rows()).every(({ state }) => state === 'done'))
    const said = (await views()).map((view) => view.split(', index')[0])
    expect(said).toHaveLength(3)
    expect(said).toMatchInlineSnapshot(`
      [
        "put a=1 at S1, done",
        "put b=1 at S1, done",
        "put c=1 at S1, done",
      ]
    `)
  })

  it('if three writes wait at its server', async () => {
    const { views, split, send, until } = await sandbox()
    await split()
    for (const key of ['a', 'b', 'c']) await send(`put ${key} 1 @S1`)
    await send('get x local @S1')
    await send('get x local @S2')
    await until('to S1 | S1: x=1')
    await until('to S2 | S2: ')
    expect(await views()).toMatchInlineSnapshot(`
      [
        "put a=1 at S1, waits: S1 reaches 1 of 3",
        "put b=1 at S1, waits: S1 reaches 1 of 3",
        "get x (local) at S1, x=1",
        "get x (local) at S2, no x",
      ]
    `)
  })

  it('if many later commands have ended before it', async () => {
    const { views, ask, send, until } = await sandbox()
    await ask({ type: 'freeze', server: S2 })
    await send('get x local @S2')
    for (const value of [1, 2, 3, 4, 5]) {
      await send(`put y ${value} @S1`)
      await until(`y=${value} to S1 | S1: committed`)
    }
    await ask({ type: 'thaw', server: S2 })
    await until('which may be old')
    expect((await views())[0]).toMatchInlineSnapshot(`"get x (local) at S2, no x"`)
  })
})

it('a refused retry is not called a timeout, on its line, in its row or in its event', async () => {
  const { cluster, world, views, texts, ask, send, until, stepUntil } = await sandbox()
  await ask({ type: 'crash', server: S2, fault: null })
  await send('put c 1 @S2')
  const { at } = world()
  await stepUntil(() => world().at > at + 400_000)
  await ask({ type: 'restart', server: S2 })
  await until('unknown')
  const said = await views()
  expect(said).toHaveLength(1)
  expect(said).toMatchInlineSnapshot(`
    [
      "put c=1 at S2, unknown; retry refused",
    ]
  `)
  expect((await texts())[0]).toMatchInlineSnapshot(
    `"put c=1 to S2 | unknown: S2 refused the retry"`,
  )
  const steps = await cluster.events(1, world().count)
  expect(
    describeStep(steps.findLast(({ applied }) => applied.settled.length > 0)!),
  ).toMatchInlineSnapshot(
    `"C1 gives up on “put c=1”: S2 refused the retry, but an earlier try may have happened."`,
  )
})

it('a write to any server is not struck out while its client can still send it elsewhere', async () => {
  const { split, send, until, views, rows, ask } = await sandbox()
  await split()
  await send('put x 2')
  await ask(heal)
  await until('replaced its entry')
  expect((await rows())[0]?.state).toBe('waiting')
  expect((await views()).at(-1)).toMatchInlineSnapshot(
    `"put x=2 at S1, waits for S1, which does not lead"`,
  )
  await until('S3: committed')
})

it('names the server that was asked, even if its follower replaced the entry first', async () => {
  const [S4, S5] = [serverId('S4'), serverId('S5')]
  const { ask, send, until, stepUntil, world } = await sandbox({
    ...plainHeader,
    servers: [S1, S2, S3, S4, S5],
  })
  await ask({
    type: 'partition',
    groups: [
      [S1, S2],
      [S3, S4, S5],
    ],
  })
  await send('put x 2 @S1')
  await stepUntil(() => leaderOf(world()) !== S1)
  await ask({ type: 'partition', groups: [[S1], [S2, S3, S4, S5]] })
  await until('S2 replaced')
  await ask(heal)
  await until('S1 replaced its entry at index 4')
})

it('names the chosen server also if the command had to wait for its session', async () => {
  const [S4, S5] = [serverId('S4'), serverId('S5')]
  const header = { ...plainHeader, servers: [S1, S2, S3, S4, S5] }
  const { ask, send, until, stepUntil, world } = await sandbox(header, false)
  await stepUntil(() => leaderOf(world()) === S1)
  await ask({
    type: 'partition',
    groups: [
      [S1, S2],
      [S3, S4, S5],
    ],
  })
  await send('put x 2 @S1')
  await stepUntil(() => world().at > 1_500_000)
  await ask({ type: 'partition', groups: [[S1], [S2, S3, S4, S5]] })
  await until('S2 replaced')
  await ask(heal)
  await until('S1 replaced its entry')
})

it('a put to any server says that the old leader had it first, and who answered', async () => {
  const { split, send, until, texts, ask } = await sandbox()
  await split()
  await send('put x 2')
  expect((await texts())[0]).toMatchInlineSnapshot(
    `"put x=2 to any server | waiting: S1 reaches 1 of 3 and needs 2"`,
  )
  await until('S3: committed')
  const detour = 'put x=2 to any server | S3: committed at index 5. It went to S1 first'
  expect((await texts())[0]).toBe(detour)
  await ask(heal)
  await until('replaced its entry')
  expect((await texts())[0]).toMatchInlineSnapshot(
    `"put x=2 to any server | S3: committed at index 5. It went to S1 first. S1 replaced its entry at index 4"`,
  )
})

it.each([
  ['put x 2 @S2', 'redirected: S2 did not lead, and named S1'],
  ['get x readindex', 'S1: x=1, by ReadIndex'],
  ['get x log', 'S1: x=1, committed at index 4'],
  ['get x local @S1', 'S1: x=1, which may be old'],
  ['cas x 5 6', 'S1: x holds 1: nothing was changed, committed at index 4'],
])('%s ends as %s', async (line, outcome) => {
  const { send, stepUntil, rows, texts } = await sandbox()
  await send(line)
  await stepUntil(async () => (await rows())[0]?.state !== 'waiting')
  expect((await texts())[0]?.split(' | ')[1]).toBe(outcome)
})

it.each([
  ['get x readindex @S2', true, 'get x at S2, waits for S2', 'sent to S2'],
  [
    'get x readindex @S2',
    false,
    'get x at S2, waits for S2, which does not lead',
    'S2 does not lead',
  ],
  ['get x log @S2', true, 'get x at S2, waits for S2, which does not lead', 'S2 does not lead'],
  ['put x 2 @S2', true, 'put x=2 at S2, waits for S2, which does not lead', 'S2 does not lead'],
])('%s, where followers forward reads: %s, has the line "%s"', async (line, forward, view, row) => {
  const { send, views, texts } = await sandbox({
    ...plainHeader,
    options: { ...plainHeader.options, forward },
  })
  await send(line)
  expect((await views()).at(-1)).toBe(view)
  expect((await texts())[0]).toContain(`waiting: ${row}`)
})

describe('a read at a follower that forwards reads', () => {
  const header = { ...plainHeader, options: { ...plainHeader.options, forward: true } }

  it.each([
    [{ type: 'crash', server: S1, fault: null }, 'S1 is down'],
    [{ type: 'freeze', server: S1 }, 'S1 is frozen'],
    [{ type: 'partition', groups: [[S1], [S2, S3]] }, 'S2 does not reach S1'],
    [{ type: 'cut', from: S1, to: S2 }, 'S2 can’t hear S1'],
  ])('waits after %j, because %s', async (fault, reason) => {
    const { ask, send, stepUntil, world, views, texts } = await sandbox(header)
    await ask(fault as Request)
    await send('get x readindex @S2')
    expect((await views()).at(-1)).toMatchInlineSnapshot(`"get x at S2, waits for S2"`)
    await stepUntil(() => world().servers[S2]?.server?.reads.length === 1)
    expect((await views()).at(-1)).toMatchSnapshot()
    expect((await texts())[0]).toContain(`waiting: ${reason}`)
  })

  it('needs no leader if it is local', async () => {
    const { ask, send, views } = await sandbox(header)
    await ask({ type: 'crash', server: S1, fault: null })
    await send('get x local @S2')
    expect((await views()).at(-1)).toMatchInlineSnapshot(`"get x (local) at S2, waits for S2"`)
  })
})

it('a reply counts as late only once its client has ended the command', async () => {
  const { send, stepUntil, world } = await sandbox()
  const replies = () =>
    [...entries(world().inFlight)].flatMap(([, flight]) =>
      flight.message.type === 'ClientResponse' ? [flight] : [],
    )
  await send('get x readindex @S1')
  await stepUntil(() => replies().length === 1)
  const reply = replies()[0] ?? expect.unreachable()
  expect(isLateReply(reply, world())).toBe(false)
  await stepUntil(() => replies().length === 0)
  expect(isLateReply(reply, world())).toBe(true)
})

describe('the line of a command to a leader that is cut off', () => {
  /** Every text that the line has while its client waits, up to the text `last`. */
  async function waitsOf(page: Awaited<ReturnType<typeof sandbox>>, line: string, last: string) {
    const seen = new Set<string | undefined>()
    await page.ask({ type: 'partition', groups: [[S1], [S2, S3]] })
    await page.send(line)
    await page.stepUntil(async () => {
      const view = (await page.views()).at(-1)
      seen.add(view)
      return view?.includes(last) === true
    })
    return [...seen]
  }

  it('blames no majority for a local read', async () => {
    const said = await waitsOf(await sandbox(), 'get x local @S1', 'x=1')
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "get x (local) at S1, waits for S1",
        "get x (local) at S1, x=1",
      ]
    `)
  })

  it('blames no majority for a read under a lease', async () => {
    const page = await sandbox({
      ...plainHeader,
      options: { ...plainHeader.options, sticky: true },
    })
    const said = await waitsOf(page, 'get x lease @S1', 'x=1')
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "get x at S1, waits for S1",
        "get x at S1, x=1",
      ]
    `)
  })

  it('blames the majority once the leader asks it about a read', async () => {
    const said = await waitsOf(await sandbox(), 'get x readindex @S1', 'reaches')
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "get x at S1, waits for S1",
        "get x at S1, waits: S1 reaches 1 of 3",
      ]
    `)
  })

  it('blames no majority for a write that needs none', async () => {
    const rules = { ...plainHeader.rules, majorityCommits: false }
    const said = await waitsOf(
      await sandbox({ ...plainHeader, rules }),
      'cas x 1 5 @S1',
      'x=5 if 1 at S1, x=5',
    )
    expect(said).toHaveLength(2)
    expect(said).toMatchInlineSnapshot(`
      [
        "x=5 if 1 at S1, waits for S1",
        "x=5 if 1 at S1, x=5",
      ]
    `)
  })
})

it('a put says each thing that it waits for', async () => {
  const { send, stepUntil, rows } = await sandbox()
  const seen = new Set<string | undefined>()
  await send('put x 2')
  await stepUntil(async () => {
    const [row] = await rows()
    if (row?.state === 'waiting') seen.add(row.outcome.replace('. Step on, or press Play', ''))
    return row?.state === 'done'
  })
  expect([...seen].filter((text) => !/[23] of 3/.test(text ?? ''))).toEqual([
    'waiting: sent to S1',
    'waiting: index 4 of S1 is in 1 of 3 logs',
    'waiting: no answer yet, though index 4 is committed',
  ])
})

it('finds an answer that the page skipped while it was behind', async () => {
  const { cluster, rows } = await sandbox()
  const state = cluster.state()
  const branches = state.branches.map((branch) => ({
    ...branch,
    timeline: { ...branch.timeline, answered: emptyList<number>() },
  }))
  const behind = commandReader({ ...cluster, state: () => ({ ...state, branches }) })
  expect(await rows(behind)).toEqual(await rows())
})

it('a read whose first refusal is lost is told with the reason of the second', async () => {
  const options = { ...plainHeader.options, forward: true, reads: 'readIndex' } as const
  const { cluster, world, split, send, stepUntil, until, ask } = await sandbox({
    ...plainHeader,
    options,
  })
  const inFlight = (type: string) =>
    [...entries(world().inFlight)].find(([, { message }]) => message.type === type)?.[1].id
  await split()
  await send('get x @S1')
  await stepUntil(() => world().servers[S1]!.server!.reads.length > 0)
  await ask(heal)
  await stepUntil(() => inFlight('ClientResponse') !== undefined)
  await stepUntil(async () => {
    const refusal = inFlight('ClientResponse')
    if (refusal !== undefined) await ask({ type: 'drop', message: refusal })
    return inFlight('ReadIndex') !== undefined
  })
  const message = inFlight('ReadIndex')!
  await ask({ type: 'hold', message })
  await ask({ type: 'crash', server: S3, fault: null })
  await ask({ type: 'restart', server: S3 })
  await ask({ type: 'release', message })
  await until('before it could answer')
  expect(storyOf(cluster.state().branches[0]!.timeline).at(-1)?.sentence).toMatchInlineSnapshot(
    `"S1 has refused get x, because it had forwarded the read to S3, and got no confirmation."`,
  )
})

it('a write that is sent once and committed in a later term is called committed', async () => {
  const { ask, views, stepUntil, until, world } = await sandbox()
  await ask({ type: 'partition', groups: [[S1], [S2], [S3]] })
  const put = { type: 'put', key: 'x', value: '2', server: S1, mode: null, as: null } as const
  ask({ ...put, isOnce: true }).catch(() => {})
  await stepUntil(() => world().servers[S1]?.server?.waiting.length === 1)
  await ask({ type: 'crash', server: S1, fault: null })
  await ask({ type: 'crash', server: S2, fault: null })
  await ask({ type: 'restart', server: S1 })
  await ask(heal)
  await until('though index 4 is committed')
  const said = await views()
  expect(said).toHaveLength(1)
  expect(said).toMatchInlineSnapshot(`
    [
      "put x=2 at S1, committed; no answer",
    ]
  `)
})
