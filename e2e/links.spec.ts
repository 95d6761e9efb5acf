import { readFileSync } from 'node:fs'

import type { Hosting } from './pages/hosting'
import type { RaftPage } from './pages/raft-page'
import { expect, test } from './pages/test'

const splitVote = encodeURIComponent(`cluster S1 S2 S3 S4
timeout S1 S2
deliver RV S1>S3
deliver RV S2>S4
settle
`)

test('a scenario written into an address runs, and the own cluster waits', async ({
  raft,
  elsewhere,
  scenario,
  view,
  share,
}) => {
  await raft.openWithLeader()
  await raft.put('mine', '1')
  await share.follow(`${raft.page.url()}#/scenario?text=${splitVote}&note=Nobody%20wins.`)
  await expect(scenario.state).toHaveText('Done: it has no expectations.')
  await expect(view.text('Nobody wins.').first()).toBeVisible()
  await raft.until(({ servers }) => servers.length === 4 && servers[0]?.role === 'candidate', null)

  const link = await scenario.copyLink()
  await elsewhere.share.openAt(link)
  await elsewhere.until(({ servers }) => servers.length === 4 && servers[1]?.term === 1, null)

  await view.pageLink('Sandbox').click()
  await raft.until(({ servers }) => servers.some(({ values }) => values['mine'] === '1'), null)
})

test('one with sentences is a lesson, which opens at a step', async ({ raft, learn }) => {
  const text = 'title "Mine"\ncluster S1 S2\nsay "One."\ntimeout S1\nsay "Term {S1.term}."\n'
  await raft.visit(`./?speed=0#/scenario?step=2&text=${encodeURIComponent(text)}`)
  await expect(learn.text).toHaveText('Term 1.')
  await learn.press('ArrowLeft', 'One.')
  await raft.page.reload()
  await expect(learn.text).toHaveText('One.')
})

const storedLink = readFileSync('src/playground/testing/stale-read.link.txt', 'utf8').trim()
const shownRuns = {
  'a shared run': storedLink.slice(storedLink.indexOf('#')),
  'a rule’s run': '#/run?rule=oneVotePerTerm',
}

/** Opens the address in a page that loads anew, and waits until it has also loaded the rest of the site. */
async function openAnew(raft: RaftPage, hosting: Hosting, hash: string): Promise<void> {
  await raft.page.goto('about:blank')
  await raft.page.goto(`./${hash}`)
  await expect(raft.share.review).toBeVisible()
  await hosting.untilAllIsLoaded(raft.page)
  await raft.untilApi()
}

test('a link’s run is shown without servers, which start when the visitor takes over or goes to the sandbox', async ({
  raft,
  otherTab,
  hosting,
  debug,
  view,
}) => {
  async function expectOwnCluster(): Promise<void> {
    await raft.setSpeed(1)
    await raft.untilLeader()
    expect(await raft.get('mine')).toMatchObject({ reply: { value: '1' } })
    await raft.audit()
  }
  await raft.openWithLeader()
  await raft.put('mine', '1')

  for (const [name, hash] of Object.entries(shownRuns))
    await test.step(name, async () => {
      await openAnew(raft, hosting, hash)
      const { event } = await debug.where()
      await raft.page.keyboard.press('ArrowLeft')
      await expect.poll(async () => (await debug.where()).event).not.toBe(event)
      expect(await raft.serverThreads()).toBe(0)

      await raft.crash('S2')
      await raft.until(({ mode, servers }) => mode === 'paused' && servers[1]?.isUp === false)
      expect(await raft.serverThreads()).toBeGreaterThan(0)

      await raft.page.evaluate(() => window.raft.backToOwn())
      await expectOwnCluster()
    })

  await test.step('Sandbox leads to the own cluster, which no other tab has taken meanwhile', async () => {
    await openAnew(raft, hosting, shownRuns['a shared run'])
    await otherTab.visit()
    await expect(otherTab.screen.text('This cluster runs in another tab.')).toBeVisible()
    await otherTab.close()

    await view.pageLink('Sandbox').click()
    await raft.until(({ mode, servers }) => mode === 'live' && servers.every(({ isUp }) => isUp))
    await expectOwnCluster()
  })
})

test('the sandbox starts its servers after a broken link', async ({ raft, share }) => {
  await raft.page.goto('./?speed=1#/demo/no-such-demo')
  await share.leaveBrokenLink('There is no demo of this name.')
  await raft.openedWithLeader()
})

/** What a visitor finds at each of these published addresses. */
const promised: Readonly<Record<string, string>> = {
  '#/learn/split-vote/two-votes-each': 'Who will lead term 1?',
  '#/learn/workshop/a-generous-voter': 'S2 votes for S3 in term 1, after voting for S1',
  '#/learn/workshop/fix': 'One line of this Raft is wrong.',
  '#/learn/two-leaders': 'Have two leaders at the same time.',
  '#/learn/cloudflare-2020': 'On 2 November 2020, Cloudflare’s dashboard and API had trouble',
  '#/trace/sample': 'n1 votes for n3 in term 2',
  'article.html': 'When nobody wins the election',
}

test('published addresses and the README’s lesson open in a browser that was never here', async ({
  elsewhere,
}) => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8')
  const [, question = 'a picture of a lesson'] =
    /asks: (.+)\]\(\.github\/lesson\.png\)/.exec(readme) ?? []
  const pages = { ...promised, '#/learn/figure-8/tempting-rule': question }
  for (const [address, text] of Object.entries(pages)) {
    await elsewhere.page.goto(`./${address}`)
    await expect(elsewhere.screen.text(text).first()).toBeVisible()
  }
})
