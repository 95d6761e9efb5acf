// @ts-check
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'

import { probeCode, simulateFaultyRaft } from './learner-code.mjs'
import { poll } from './wait.mjs'

/**
 * @typedef {import('./browsers.mjs').Tab} Tab
 * @typedef {import('../../src/playground/api/window-raft').RaftApi} Raft
 * @typedef {{ readonly fragment: string, readonly hash: string }} Link a run, and the hash of its last state
 * @typedef {{ tab: Tab, host: import('./host.mjs').Host, share(link: Link): void }} Visit
 */

/** Slow enough that a busy machine keeps a leader, and that a command has most of a minute before it gives up. */
const query = '?greeting=off&speed=0.1'
const crashCount = process.env['NIGHTLY'] === '1' ? 30 : 10
const value = 'bär 🛶'
const sampleTrace = new URL('../../src/lab/judge/trace-run/sample.jsonl', import.meta.url)

/**
 * One visit, in order: each step continues where the last one ended.
 *
 * @type {Readonly<Record<string, (visit: Visit) => Promise<void>>>}
 */
export const steps = {
  async 'elects a leader'({ tab, host }) {
    await tab.goto(host.address + query)
    await untilConverged(tab)
    assert.equal(await call(tab, (raft) => raft.state().storage), 'indexedDb')
  },

  async 'replicates a put'({ tab }) {
    await call(tab, (raft, text) => raft.put('x', text), value)
    await untilAllHave(tab, 'x', value)
  },

  async 'keeps the body of a PUT that a follower redirects'({ tab }) {
    await until(tab, 'api/v1 answers', async () => (await fetch('api/v1/members')).ok)
    // During an election, the answer is 503.
    await until(tab, 'the PUT succeeds', async (raft) => {
      const follower = raft.state().servers.find(({ role }) => role === 'follower')
      return (await fetch(`api/v1/kv/y?server=${follower?.id}`, { method: 'PUT', body: 'sent' })).ok
    })
    await untilAllHave(tab, 'y', 'sent')
  },

  async 'loses nothing in crashes under load'({ tab }) {
    const acknowledged = await call(tab, crashUnderLoad, crashCount)
    assert.ok(acknowledged.length >= crashCount)
    await call(tab, (raft) => raft.put('last', 'put'))
    await untilAllHave(tab, 'last', 'put')
    for (const values of await call(tab, (raft) => raft.state().servers.map((each) => each.values)))
      assert.deepEqual(
        acknowledged.filter((key) => values[key] !== key),
        [],
      )
    const { divergence, violations } = await call(tab, (raft) => raft.verify())
    assert.deepEqual({ divergence, violations }, { divergence: null, violations: [] })
  },

  async 'keeps the values over a reload'({ tab }) {
    await navigate(tab, 'location.reload()')
    await untilAllHave(tab, 'x', value)
  },

  async 'starts again in a tab that left and returned'({ tab, host }) {
    await tab.goto(`${host.address}elsewhere`)
    await tab.goto(host.address + query)
    await untilAllHave(tab, 'x', value)
  },

  async 'starts again after Back'({ tab, host }) {
    await call(tab, () => void Object.assign(window, { isOldPage: true }))
    await tab.goto(`${host.address}elsewhere`)
    await navigate(tab, 'history.back()')
    await untilAllHave(tab, 'x', value)
  },

  async 'opens index.html without a network'({ tab, host }) {
    host.isOffline = true
    await navigate(tab, `location.assign('index.html${query}&cluster=offline')`)
    await untilConverged(tab)
    host.isOffline = false
  },

  async "restarts a server on a host that sends default-src 'self'"({ tab, host }) {
    host.policy = "default-src 'self'"
    await tab.goto(`${host.address}${query}&cluster=strict`)
    await untilConverged(tab)
    await untilDrawn(tab)
    assert.equal(await call(tab, () => getComputedStyle(document.body).marginTop), '0px')
    await call(tab, (raft) => raft.crash('S1').then(() => raft.restart('S1')))
    await untilConverged(tab)
    host.policy = null
  },

  async 'steps through a lesson'({ tab, host }) {
    await tab.goto(`${host.address}?cluster=lesson#/learn/figure-8`)
    const sentence = () =>
      call(tab, () => document.querySelector('[data-testid=lesson-text]')?.textContent)
    const first = await poll('the lesson begins', sentence)
    await untilDrawn(tab)
    await tab.pressRight()
    await poll('the next sentence is shown', async () => ((await sentence()) || first) !== first)
  },

  async 'opens a dropped trace, also after a reload'({ tab, host }) {
    const isForbidden = () =>
      document.querySelector('[data-testid=trace-verdict]')?.textContent?.includes('Forbidden')
    await tab.goto(`${host.address}?speed=0&cluster=trace#/trace`)
    const file = { name: 'dropped.jsonl', text: readFileSync(sampleTrace, 'utf8') }
    await until(tab, 'the page takes the file', dropFile, file)
    await until(tab, 'the verdict is shown', isForbidden)
    await navigate(tab, 'location.reload()')
    await until(tab, 'the verdict is shown again', isForbidden)
  },

  async "finds the failure of a learner's Raft that Node finds, without a network"({ tab, host }) {
    const { code, line, moves } = simulateFaultyRaft()
    // The step before has opened the lab, which is kept from then on.
    await until(tab, 'the lab is kept', isLabKept)
    host.isOffline = true
    await openWorkshop(tab, 'offline')
    assert.match(await runInWorkshop(tab, code), new RegExp(`line ${line}\\b`, 'i'))
    const shown = () =>
      /** @type {HTMLInputElement} */ (document.querySelector('[aria-label="Go to move"]')).value
    assert.equal(await call(tab, shown), String(moves))
    host.isOffline = false
  },

  async "keeps a learner's code from the site's storage, channels and network"({ tab, host }) {
    await openWorkshop(tab, 'probed')
    await assertIsolated(tab, host)
    assert.match(await runInWorkshop(tab, 'for (;;);'), /top-level code does not return/)
  },

  async 'says what a strict host must add for the workshop, which then works'({ tab, host }) {
    host.policy = "default-src 'self'"
    await openWorkshop(tab, 'blocked')
    assert.match(await runInWorkshop(tab, 'let blocked'), /needs worker-src 'self' blob:/)
    host.policy += "; worker-src 'self' blob:"
    await openWorkshop(tab, 'allowed')
    await assertIsolated(tab, host)
    host.policy = null
  },

  async 'makes a link to a run'({ tab, host, share }) {
    await tab.goto(`${host.address}?greeting=off&speed=0&cluster=shared`)
    await until(tab, 'all servers run', (raft) => raft.state().servers.every(({ isUp }) => isUp))
    const link = await call(tab, async (raft) => {
      await raft.stepUntil('count(S.role == leader) > 0')
      // Each step is a chance for a report to be overtaken.
      for (let step = 0; step < 100; step++) await raft.step()
      return { fragment: new URL(await raft.address()).hash, hash: raft.where().hash }
    })
    assert.match(link.hash, /^[\da-f]{8}$/)
    assert.equal((await call(tab, (raft) => raft.verify())).divergence, null)
    share(link)
  },
}

/**
 * @param {Visit} visit
 * @param {Link} link
 */
export async function openLink({ tab, host }, { fragment, hash }) {
  await tab.goto(`${host.address}?cluster=link${fragment}`)
  await until(tab, 'the same state is shown', (raft, wanted) => raft.where().hash === wanted, hash)
}

/**
 * What the page says, for the report of a failure.
 *
 * @param {Tab} tab
 */
export function describePage(tab) {
  return call(tab, (raft) => {
    const { servers, notices, divergence } = raft.state()
    const rows = servers.map(
      (s) => `${s.id} ${s.status} ${s.role}, term ${s.term}, applied ${s.lastApplied}`,
    )
    return [location.href, ...rows, ...notices, divergence ?? ''].join('\n')
  }).catch(() => call(tab, () => `${location.href}\n${document.body.innerText.slice(0, 500)}`))
}

/**
 * @param {Tab} tab
 * @param {string} cluster
 */
async function openWorkshop(tab, cluster) {
  await navigate(tab, `location.assign('?speed=0&cluster=${cluster}#/learn/workshop/what-if')`)
  await until(tab, 'the editor is shown', firstLineOfCode)
}

/** Runs in the page. */
async function isLabKept() {
  const files = document.querySelector('meta[name=later-lab]')?.getAttribute('content') ?? ''
  return (await Promise.all(files.split(' ').map((file) => caches.match(file)))).every(Boolean)
}

/** Runs in the page. The editor is in a shadow root. */
function firstLineOfCode() {
  const host = [...document.querySelectorAll('main *')].find(
    ({ shadowRoot }) => shadowRoot !== null,
  )
  return host?.shadowRoot?.querySelector('.cm-line')?.textContent
}

/**
 * Drops code onto the workshop, presses Run, and returns the verdict.
 *
 * @param {Tab} tab
 * @param {string} text
 */
async function runInWorkshop(tab, text) {
  await until(tab, 'the page takes the file', dropFile, { name: 'raft.js', text })
  await poll(
    'the code is shown',
    async () => (await call(tab, firstLineOfCode)) === text.split('\n')[0],
  )
  await call(tab, () =>
    /** @type {HTMLElement} */ (document.querySelector('[title="Ctrl Enter"]')).click(),
  )
  const verdict = () =>
    document.querySelector('[data-testid=workshop-verdict]')?.closest('section')?.innerText
  return until(tab, 'there is a verdict', verdict)
}

/**
 * @param {Tab} tab
 * @param {Visit['host']} host
 */
async function assertIsolated(tab, host) {
  await call(tab, () => {
    const channel = new BroadcastChannel('probe')
    channel.onmessage = () => Object.assign(window, { wasReached: true })
    Object.assign(window, { channel })
  })
  assert.match(await runInWorkshop(tab, probeCode(host.address)), /<b>Tried it all/)
  const stored = await call(tab, async () => [
    ...(await indexedDB.databases()).map(({ name }) => name),
    ...(await caches.keys()),
  ])
  const reached = {
    storage: stored.includes('probe'),
    channel: await call(tab, () => 'wasReached' in window),
    requests: host.requests.filter((path) => path.startsWith('/probe')),
  }
  assert.deepEqual(reached, { storage: false, channel: false, requests: [] })
}

/**
 * Runs in the page. Every tenth crash hits the leader. Returns the keys whose puts were acknowledged.
 *
 * @param {Raft} raft
 * @param {number} crashes
 */
async function crashUnderLoad(raft, crashes) {
  /** @type {string[]} */
  const acknowledged = []
  const load = { isOn: true, puts: 0 }
  const writers = Array.from({ length: 8 }, async () => {
    while (load.isOn) {
      const key = `k${load.puts++}`
      await raft.put(key, key).then(
        () => acknowledged.push(key),
        () => null,
      )
    }
  })
  for (let crash = 1; crash <= crashes; crash++) {
    const before = acknowledged.length
    const { servers } = await raft.until(() => acknowledged.length > before)
    const victims = servers.filter(({ role }) => (role === 'leader') === (crash % 10 === 0))
    const id = victims[crash % victims.length]?.id ?? 'S1'
    await raft.crash(id)
    await raft.restart(id)
    await raft.until((state) => state.servers.every(({ isUp }) => isUp))
  }
  load.isOn = false
  await Promise.all(writers)
  return acknowledged
}

/**
 * Runs in the page. Returns whether the page took the file.
 *
 * @param {Raft} _raft
 * @param {{ name: string, text: string }} file
 */
function dropFile(_raft, { name, text }) {
  const dataTransfer = new DataTransfer()
  dataTransfer.items.add(new File([text], name))
  return !document.body.dispatchEvent(
    new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }),
  )
}

/**
 * Runs a function in the page. It can only use its parameters.
 *
 * @template T, A
 * @param {Tab} tab
 * @param {(raft: Raft, argument: A) => T | Promise<T>} inPage
 * @param {A} [argument]
 * @returns {Promise<T>}
 */
function call(tab, inPage, argument) {
  return tab.evaluate(`(${String(inPage)})(window.raft, ${JSON.stringify(argument)})`)
}

/**
 * @template T, A
 * @param {Tab} tab
 * @param {string} what
 * @param {(raft: Raft, argument: A) => T | Promise<T>} isReached runs in the page
 * @param {A} [argument]
 */
function until(tab, what, isReached, argument) {
  return poll(what, () => call(tab, isReached, argument))
}

/**
 * Lets the page navigate, and waits for the new one. A driver's own reload would bypass the service worker.
 *
 * @param {Tab} tab
 * @param {string} script
 */
async function navigate(tab, script) {
  // The page may be gone before it has answered.
  await tab.evaluate(`void (window.isOldPage = setTimeout(() => ${script}, 100))`).catch(() => null)
  await until(tab, 'a new page has loaded', () => !('isOldPage' in window))
}

/** @param {Tab} tab */
function untilConverged(tab) {
  return until(tab, 'five servers follow one leader', (raft) => {
    const { servers } = raft.state()
    const leader = servers.find(({ role }) => role === 'leader')
    return servers.filter((each) => each.isUp && each.leader === leader?.id).length === 5
  })
}

/** @param {Tab} tab */
function untilDrawn(tab) {
  return until(tab, 'five servers are drawn', () => {
    const discs = [...document.querySelectorAll('button[data-server]')]
    return discs.filter((disc) => disc.checkVisibility({ visibilityProperty: true })).length >= 5
  })
}

/**
 * @param {Tab} tab
 * @param {string} key
 * @param {string} text
 */
function untilAllHave(tab, key, text) {
  return until(
    tab,
    `five servers have ${key} = ${text}`,
    (raft, wanted) =>
      raft.state().servers.filter(({ values }) => values[wanted.key] === wanted.text).length === 5,
    { key, text },
  )
}
