import { readFileSync } from 'node:fs'

import type { Locator } from '@playwright/test'

import { expect, test } from './pages/test'

test('a link and a file from here show the same moment elsewhere, in review, paused', async ({
  raft,
  elsewhere,
  debug,
  view,
  share,
}) => {
  await raft.openWithLeader()
  await raft.put('x', '1')
  await raft.pause()
  const { length } = await debug.where()
  await debug.goTo(60)
  await view.server('S3').click()
  const here = await debug.where()
  const link = await share.copyLink('Up to this moment')
  expect(link.length).toBeLessThan(2000)

  await elsewhere.share.openAt(link)
  await expect(elsewhere.share.review).toBeVisible()
  expect(await elsewhere.debug.where()).toMatchObject({ event: 60, isPast: true, hash: here.hash })
  await expect(elsewhere.screen.server('S3')).toHaveAttribute('aria-pressed', 'true')
  await expect(elsewhere.screen.notices).toHaveCount(0)
  await elsewhere.screen.pageLink('Sandbox').click()
  await elsewhere.until(({ mode }) => mode === 'live')

  await test.step('the whole run goes along from a moment of its past', async () => {
    await share.close()
    await view.button('Clear the selection').click()
    await debug.goTo(40)
    await share.openDialog()
    await expect(share.whole).toBeChecked()
    const run = await share.download('Download run')
    expect(run.name).toMatch(/\.raftrun\.json$/)
    await elsewhere.share.drop(run)
    await expect(elsewhere.share.review).toBeVisible()
    const { event, hash } = await debug.where()
    expect(await elsewhere.debug.where()).toMatchObject({ event, hash, length })
  })

  await test.step('the frame is saved with its sentence, and copied as PNG', async () => {
    const svg = await share.download('Download as SVG')
    const sentence = await view.sentence.innerText()
    expect(sentence).toMatch(/S\d/u)
    expect(share.wordsOf(svg)).toContain(sentence)
    const { width, height } = await share.copyPng()
    expect(Math.min(width, height)).toBeGreaterThan(400)
  })
})

test('a saved picture is the view on the screen', async ({ raft, share }) => {
  await raft.openWithLeader()
  for (let i = 1; i <= 20; i++) await raft.put('x', `v${i}`)
  await raft.pause()
  const { page } = raft
  const { parts } = share
  async function expectSaved(view: Locator): Promise<void> {
    await expect(view.first()).toBeVisible()
    const shown = await view.allTextContents()
    await share.openDialog()
    const svg = await share.download('Download as SVG')
    await share.close()
    expect(svg.text).toContain('viewBox="0 0 ')
    for (const words of shown) expect(share.wordsOf(svg)).toContain(words)
  }

  await test.step('logs that are scrolled back', async () => {
    await parts.entries.first().hover()
    await page.mouse.wheel(-5000, 0)
    await expect(raft.screen.button('Follow')).toBeVisible()
    await expectSaved(parts.entries)
  })
  await test.step('the ring, with the note of a partition', async () => {
    await raft.partition(['S1', 'S2'])
    await expectSaved(raft.screen.text('S1 S2 can’t commit'))
    await raft.heal()
  })
  await test.step('Space-time, moved to earlier events', async () => {
    await share.search('View: space-time')
    const range = parts.eventRange
    const latest = await range.innerText()
    await raft.screen.button('Earlier events').click()
    await expect(range).not.toHaveText(latest)
    await expectSaved(range)
  })
  await test.step('History', async () => {
    await share.search('View: history')
    await expectSaved(parts.historyVerdict)
  })
  await test.step('Compare', async () => {
    await page.evaluate('raft.goTo(60).then(() => raft.crash("S2"))')
    await share.search('View: compare')
    await expectSaved(parts.comparedEvents)
  })
})

test('a demo’s picture has the sentence of its frame', async ({ raft, share }) => {
  await raft.visit('./#/demo/partition')
  const sentence = share.parts.talkSentence
  await expect(sentence).toContainText('?')
  await share.search('Share, save')
  const svg = await share.download('Download as SVG')
  expect(share.wordsOf(svg)).toContain(await sentence.innerText())
})

test('a link to three servers never shows the five of the own cluster', async ({
  raft,
  view,
  share,
}) => {
  const drawnServers = await view.watchServers()
  const { hash } = new URL(
    readFileSync('src/playground/testing/stale-read.link.txt', 'utf8').trim(),
    'http://localhost',
  )
  await raft.page.goto(`./${hash}`)
  await expect(share.review).toBeVisible()
  await expect.poll(drawnServers).toContain('S3')
  expect(await drawnServers()).toEqual(['S1', 'S2', 'S3'])
})

test('the picture of a lesson’s step opens that step elsewhere', async ({
  raft,
  elsewhere,
  learn,
  share,
}) => {
  await raft.visit('./?speed=0#/learn/figure-8/4')
  await learn.expectStep('Let us try that rule')
  await raft.screen.button('Menu').click()
  await raft.screen.button('Share, save and open…').click()
  const picture = await share.download('Download as SVG')
  expect(picture.text).toContain('>S5</text>')
  await elsewhere.open()
  await elsewhere.share.drop(picture)
  await expect(elsewhere.screen.text('Let us try that rule').first()).toBeVisible()
})
