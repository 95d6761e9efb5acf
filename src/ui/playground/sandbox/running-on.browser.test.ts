import { describe, expect, it, onTestFinished } from 'vitest'
import { page, userEvent } from 'vitest/browser'

import { button, choose, openSite, server, showsTexts } from '../../app/testing/open-site'
import { get } from '../../../core/lib/persistent-map'
import { defaultSettings } from '../../../runtime/cluster/reload/settings'
import { openRealCluster, submit } from '../../../runtime/cluster/testing/real-cluster'

/* These tests need time that runs, so the page has real workers. With two of them, S3 is a demo’s or a lesson’s. */

const sentence = page.getByTestId('sentence')
const sandboxLink = page.getByRole('link', { name: 'Sandbox', exact: true })

/** The sandbox, once a server leads. Its recording is audited when the test ends. */
async function openRunning(servers = 2) {
  const cluster = openRealCluster({ settings: { ...defaultSettings, servers } })
  const openBeside = () =>
    openRealCluster({
      settings: { ...defaultSettings, servers: 0 },
      isPaused: true,
      isDeferred: true,
    })
  const site = await openSite('#/sandbox', { cluster, openBeside })
  const { raft } = site
  onTestFinished(async () => {
    expect(await raft.verify()).toMatchObject({ divergence: null, violations: [] })
  })
  await raft.until((state) => state.servers.some(({ role }) => role === 'leader'))
  async function put(value: string): Promise<void> {
    const command = { type: 'put', key: 'x', value, server: null, mode: null, as: null } as const
    expect(await submit(site.cluster, command)).toMatchObject({ type: 'done' })
  }
  return { raft, put, sandbox: site.cluster }
}

async function crashS3(): Promise<void> {
  await button('What if…').click()
  await page.getByRole('button', { name: /^S3, \w+, term/u }).click()
  await button('Crash').click()
  await page.getByRole('menuitem', { name: 'Crash S3' }).click()
  await expect.element(sentence).toMatchTextContent(/^S3 crashes/u)
}

describe('the sandbox runs on', () => {
  it.each([
    ['a demo', '#/demo/split-vote'],
    ['a “what if”', '#/demo/split-vote'],
    ['a lesson', '#/learn/in-15-minutes/catch-up'],
  ])('in the user’s fork after %s', async (place, address) => {
    const { raft, put, sandbox } = await openRunning()
    await put('main')
    await raft.fork()
    await raft.play()
    await put('fork')
    const { live } = sandbox.state()

    location.hash = address
    await expect.element(server('S3')).toBeVisible()
    if (place === 'a “what if”') await crashS3()
    if (place === 'a lesson') await expect.element(button('What if…')).toBeEnabled()
    else await userEvent.keyboard('p')
    await sandboxLink.click()

    await expect.element(page.getByTestId('playback')).toMatchTextContent(/^Live$/u)
    expect(sandbox.state()).toMatchObject({ own: live, shown: live })
    await raft.until(({ speed }) => speed > 0)
    expect(await raft.get('x')).toMatchObject({ reply: { value: 'fork' } })
  })

  it('in a fork that has every answer which came before it', async () => {
    const { raft, put, sandbox } = await openRunning()
    for (const value of ['1', '2', '3', '4', '5']) {
      await put(value)
      await raft.fork()
      const { live, branches } = sandbox.state()
      const { clients, servers } = await sandbox.worldAt(branches.at(-1)?.base ?? 0, live)
      expect(Object.values(clients).flatMap(({ pending }) => pending)).toEqual([])
      const stored = Object.values(servers).map(
        ({ server }) => server && get(server.store.values, 'x'),
      )
      expect(stored).toContain(value)
      await raft.play()
    }
  })

  it('after Play and Pause in “what if”s of two demos', async () => {
    const { raft } = await openRunning()
    for (const [demo, question] of [
      ['split-vote', 'What if two servers want to lead at the same time?'],
      ['election', 'How do equal servers choose a leader, and replace it?'],
    ] as const) {
      location.hash = `#/demo/${demo}`
      await expect.element(page.getByText(question).first()).toBeVisible()
      await crashS3()
      await raft.play()
    }
    await raft.pause()
    await userEvent.keyboard('p')
    await sandboxLink.click()
    await expect.element(page.getByTestId('playback')).toHaveAttribute('data-state', 'playing')
  })

  it('in a new branch after a crash in the past in Present, and the old future is kept', async () => {
    const { raft, put, sandbox } = await openRunning(3)
    const showsValue = (value: string) => showsTexts('[data-values]', Array(3).fill(`x=${value}`))
    await raft.setSpeed(0.2)
    await button('Present').click()
    await put('1')
    await showsValue('1')
    const { event } = raft.where()
    await put('2')
    await showsValue('2')
    await raft.goTo(event)
    const terms = raft.state().servers.map(({ term }) => term)
    await choose('Crash', 'Crash leader')
    await showsTexts('[data-kind=info] p', [
      'This is a new branch, fork 1. The run that you left is kept under Branches.',
    ])
    await raft.until(({ servers }) =>
      servers.some(({ role, term }) => role === 'leader' && term > Math.max(...terms)),
    )

    await expect.element(button('Live')).not.toBeInTheDocument()
    const [left = expect.fail(), fork] = sandbox.state().branches
    expect(sandbox.state().own).toBe(fork?.id)
    await sandbox.goTo(left.length, left.id)
    await showsValue('2')
    await button('Back to my run').click()
    await expect.element(page.getByTestId('playback')).toMatchTextContent(/^Live$/u)
    expect(await raft.get('x')).toMatchObject({ reply: { value: '1' } })
  })
})
