import { readFileSync } from 'node:fs'

import type { Locator } from '@playwright/test'

import { Http } from './pages/http'
import type { RaftPage } from './pages/raft-page'
import type { Screen } from './pages/screen'
import { Script, type Seen } from './pages/script'
import { expect, test } from './pages/test'

/*
 * What a script gets on each kind of page. Programs rely on these results, so they hold in every release. Addresses,
 * notices and the names of branches are for people, and are left out.
 */

type Values = Seen['values'][number]

/** A page that brings a run. */
interface PageWithRun {
  readonly name: string
  readonly fragment: string
  /** What the page opens with. A recorded run is a past moment, and the live servers stay the user's own. */
  readonly opens: Seen
  /** The values that commands in flight write once time goes on. */
  readonly pending?: Values
  /** What appears once the page has opened its run. */
  readonly sign: (view: Screen) => Locator
}

const link = readFileSync('src/playground/testing/three-drops.link.txt', 'utf8').trim()
const writeOfSeven = 'cluster S1 S2 S3\ntimeout S1\nsettle\nput A x=7 @S1\nsettle\nhb S1\nsettle\n'
const twoServers = 'cluster S1 S2\ntimeout S2\nsettle\nput A z=9 @S2\nsettle\nhb S2\nsettle\n'
const mine = { mine: '1' }
/** A command gives up after some seconds of world time, which would be too short in real time on a busy machine. */
const speed = 0.3

const demo: PageWithRun = {
  name: 'a demo',
  fragment: '#/demo/write',
  opens: { ...another('review', 5, { x: '1' }), isOwnLive: true },
  pending: { x: '2' },
  sign: (view) => view.button('What if…'),
}
const lesson: PageWithRun = {
  name: 'a lesson',
  fragment: '#/learn/one-server/3',
  opens: another('paused', 1, { x: '2' }),
  sign: (view) => view.text('S1 keeps a list of all'),
}
const pages: readonly PageWithRun[] = [
  demo,
  {
    name: 'a shared run',
    fragment: link.slice(link.indexOf('#')),
    opens: { ...another('review', 5, { x: '1' }), isOwnLive: true },
    sign: (view) => view.playback,
  },
  lesson,
  {
    name: 'a scenario’s link',
    fragment: `#/scenario?text=${encodeURIComponent(writeOfSeven)}`,
    opens: another('paused', 3, { x: '7' }),
    sign: (view) => view.text('Done: it has no expectations.'),
  },
]

test.use({ serviceWorkers: 'allow' })

for (const page of pages)
  test(`a script from the sandbox keeps working on ${page.name}`, async ({ raft }) => {
    const script = await startInSandbox(raft)
    const { api } = script
    const http = new Http(raft.page)
    const { values: opened, isOwnLive } = page.opens
    const [values = {}] = opened
    const later = { ...values, ...page.pending }
    const inSandbox = await script.where()

    await test.step('until and watch follow to the page', async () => {
      const begun = await api.evaluateHandle(({ debug, until }, x) => {
        const shown: string[] = []
        debug.watch((state) => shown.push(state.shown))
        return { shown, found: until(({ servers }) => servers[0]?.values['x'] === x) }
      }, values['x'])
      await visit(raft, script, page)
      expect((await begun.evaluate(({ found }) => found)).servers).toHaveLength(opened.length)
      const shown = await begun.evaluate((each) => each.shown)
      expect([shown[0], shown.at(-1)]).toEqual([script.own, (await script.where()).branch])
    })

    const { event, branch, hash } = await script.where()
    const backToPage = () => api.evaluate((r, to) => r.goTo(to.event, to.branch), { event, branch })

    await test.step('verify, move and goTo, also into the own branch', async () => {
      await expectVerified(script)
      await api.evaluate((r) => r.move('start'))
      expect(await script.where()).toMatchObject({ branch, isPast: true })
      expect((await script.where()).event).toBeLessThan(event)
      await api.evaluate((r, to) => r.goTo(to.event, to.branch), inSandbox)
      expect(await script.seen()).toEqual({ ...own('review'), isOwnLive })
      expect(await script.where()).toMatchObject({ event: inSandbox.event, hash: inSandbox.hash })
      await backToPage()
      expect(await script.where()).toMatchObject({ event, branch, hash })
    })

    await test.step('backToPresent shows the live servers', async () => {
      await api.evaluate((r) => r.move('previous'))
      await api.evaluate((r) => r.backToPresent())
      expect(await script.seen()).toEqual(isOwnLive ? own('paused') : page.opens)
      await backToPage()
    })

    await test.step('fork, play, put and HTTP continue the page’s run', async () => {
      await forkAndWrite(script, http, later)
      await api.evaluate((r) => r.backToOwn())
      await script.untilSeen(own('live'))
      expect(await http.fetch('GET kv/mine')).toBe('200 1')
      expect(await http.fetch('GET kv/forked')).toMatch(/^404 /u)
    })

    await test.step('the page’s branch is still there after backToOwn', async () => {
      await backToPage()
      expect(await script.where()).toMatchObject({ event, branch, hash })
      await api.evaluate((r) => r.backToOwn())
      await script.untilSeen(own('live'))
    })

    await test.step('a PUT waits in the page’s run, and backToSandbox leaves it', async () => {
      await visit(raft, script, page)
      expect(await http.fetch('PUT kv/waited', '4')).toMatch(/^504 /u)
      expect(await script.seen()).toEqual(another('paused', opened.length, values))
      await api.evaluate((r) => r.play())
      await script.untilSeen(another('live', opened.length, { ...later, waited: '4' }))
      await api.evaluate((r) => r.debug.backToSandbox())
      await script.untilSeen(own('live'))
    })

    await test.step('address, scenario and open, and a paused own cluster stays paused', async () => {
      await api.evaluate((r) => r.pause())
      await visit(raft, script, page)
      await openOtherRuns(script)
      await api.evaluate((r) => r.backToOwn())
      expect(await script.seen()).toEqual(own('paused'))
    })

    await test.step('newCluster replaces the own cluster', async () => {
      await visit(raft, script, page)
      await replaceCluster(script)
    })
  })

test('on the lists of lessons and demos, a script has the own cluster', async ({ raft, view }) => {
  const script = await startInSandbox(raft)
  const { api } = script
  const http = new Http(raft.page)

  for (const [list, card, page] of [
    ['#/learn', 'One server', lesson],
    ['#/demos', 'A split vote', demo],
  ] as const)
    await test.step(list, async () => {
      await script.go(list)
      await expect(view.text(card).first()).toBeVisible()
      expect(await script.seen()).toEqual(own('live'))
      expect(await http.fetch('GET kv/mine')).toBe('200 1')
      expect(await http.fetch('PUT kv/mine', '1')).toBe('204')
      await expectVerified(script)

      await visit(raft, script, page, list)
      await script.go(list)
      await script.untilSeen(own('live'))
      await script.expectOwnKept()

      await api.evaluate((r) => r.move('previous'))
      expect(await script.seen()).toEqual(own('review'))
      await api.evaluate((r) => r.backToPresent())
      expect(await script.seen()).toEqual(own('paused'))
      await forkAndWrite(script, http, mine)
      await openOtherRuns(script)
      // The fork is one of the own cluster, so the user last worked there.
      await api.evaluate((r) => r.debug.backToSandbox())
      await script.untilSeen(another('paused', 5, { ...mine, forked: '2', sent: '3' }))
      await api.evaluate((r) => r.backToOwn())
      expect(await script.seen()).toEqual(own('paused'))
      await api.evaluate((r) => r.play())
    })

  await replaceCluster(script)
})

test('a script’s forks in the sandbox leave the own cluster and its disks alone', async ({
  raft,
}) => {
  const script = await startInSandbox(raft)
  const { api } = script
  const past = (await script.where()).event
  const newest = { ...mine, newest: '2' }
  await api.evaluate((r) => r.put('newest', '2'))
  await script.untilSeen(own('live', newest))

  for (const way of ['an act in the past', 'fork'] as const)
    await test.step(way, async () => {
      await api.evaluate((r, event) => r.goTo(event), past)
      if (way === 'fork') await api.evaluate((r) => r.fork())
      else await api.evaluate((r) => r.snapshot('S2'))
      expect(await script.seen()).toEqual(another('paused', 5, mine))
      await writeInFork(script)
      await script.untilSeen(another('live', 5, { ...mine, forked: '2' }))
      await script.expectOwnKept()
      await api.evaluate((r) => r.backToOwn())
      await script.untilSeen(own('live', newest))
    })

  await test.step('a reload with greeting=off starts from the own disks, while a fork is live', async () => {
    await api.evaluate((r, event) => r.goTo(event), past)
    // The same act as before would show the branch that has it already.
    await api.evaluate((r) => r.snapshot('S3'))
    await writeInFork(script)
    await raft.reload()
    await raft.untilLeader()
    expect(await raft.get('forked')).toMatchObject({ reply: { value: null } })
    await (await Script.start(raft)).untilSeen(own('live', newest))
  })
})

function own(mode: Seen['mode'], values: Values = mine): Seen {
  return { ...another(mode, 5, values), isOwnShown: true, isOwnLive: true }
}

function another(mode: Seen['mode'], servers: number, values: Values): Seen {
  const all = Array.from({ length: servers }, () => values)
  return { mode, values: all, isOwnShown: false, isOwnLive: false }
}

test('a script without greeting=off continues a demo’s first step', async ({ raft }) => {
  await raft.visit(`./?speed=${speed}${demo.fragment}`)
  await expect(demo.sign(raft.screen)).toBeVisible()
  await raft.ready()
  await raft.page.evaluate(async () => {
    await window.raft.fork()
    await window.raft.play()
  })
  const values = () => raft.page.evaluate(() => window.raft.state().servers[0]?.values)
  await expect.poll(values).toEqual(demo.pending)
})

/** Opens the sandbox, and leaves it running with one write on all servers. */
async function startInSandbox(raft: RaftPage): Promise<Script> {
  await raft.visit(`./?speed=${speed}&greeting=off#/sandbox`)
  await raft.ready()
  await raft.setOptions({ preVote: true, checkQuorum: true })
  await raft.untilLeader()
  await raft.put('mine', '1')
  await new Http(raft.page).untilServed()
  const script = await Script.start(raft)
  await script.untilSeen(own('live'))
  return script
}

async function visit(
  raft: RaftPage,
  script: Script,
  { fragment, opens, sign }: PageWithRun,
  from = '#/sandbox',
): Promise<void> {
  await script.go(from)
  await script.go(fragment)
  await script.untilSeen(opens)
  await expect(sign(raft.screen).first()).toBeVisible()
  await script.api.evaluate((r) => r.settled())
  await script.expectOwnKept()
}

async function expectVerified({ api }: Script): Promise<void> {
  const audit = await api.evaluate((r) => r.verify())
  expect(audit).toMatchObject({ divergence: null, violations: [] })
  expect(audit.hashesCompared).toBeGreaterThan(0)
}

async function writeInFork({ api }: Script): Promise<void> {
  await api.evaluate((r) => r.play())
  expect(await api.evaluate((r) => r.put('forked', '2'))).toMatchObject({
    type: 'done',
    reply: { type: 'ok', value: null },
  })
}

/** Forks the run that is shown, and writes by function and by HTTP. `others` are the values besides these writes. */
async function forkAndWrite(script: Script, http: Http, others: Values): Promise<void> {
  const [before, { values }] = [await script.where(), await script.seen()]
  await script.api.evaluate((r) => r.fork())
  expect(await script.seen()).toEqual({
    mode: 'paused',
    values,
    isOwnShown: false,
    isOwnLive: false,
  })
  const { branch, branches } = await script.where()
  expect(branches.find(({ id }) => id === branch)?.parent?.branch).toBe(before.branch)

  await writeInFork(script)
  expect(await http.fetch('GET kv/forked')).toBe('200 2')
  expect(await http.fetch('PUT kv/sent', '3')).toBe('201')
  await script.untilSeen(another('live', values.length, { ...others, forked: '2', sent: '3' }))
  await expectVerified(script)
  await script.expectOwnKept()
}

/** Takes the address of what is shown, runs a scenario, and opens that address. */
async function openOtherRuns(script: Script): Promise<void> {
  const { api } = script
  await api.evaluate((r) => r.pause())
  const [{ hash }, { values }] = [await script.where(), await script.seen()]
  const address = await api.evaluate((r) => r.address())
  expect(address).toContain('#/run?')

  await api.evaluate((r, text) => r.scenario(text), twoServers)
  expect(await script.seen()).toEqual(another('paused', 2, { z: '9' }))
  await api.evaluate((r, source) => r.open(source), address)
  expect(await script.seen()).toMatchObject({ mode: 'review', values, isOwnShown: false })
  expect((await script.where()).hash).toBe(hash)
  await script.expectOwnKept()
}

async function replaceCluster(script: Script): Promise<void> {
  await script.api.evaluate((r) => r.newCluster(2))
  expect(await script.seen()).toMatchObject({ values: [{}, {}], isOwnShown: true, isOwnLive: true })
  const { branch, branches } = await script.where()
  expect(branch).not.toBe(script.own)
  expect(branches.map(({ id }) => id)).toEqual([branch])
  await script.api.evaluate((r) => r.backToOwn())
  expect(await script.seen()).toMatchObject({ values: [{}, {}], isOwnShown: true })
}
