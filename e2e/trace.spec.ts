import { expect, test } from './pages/test'
import { TracePage, sampleTrace } from './pages/trace'

test('traces are judged beside the own cluster', async ({ raft, page, share, view }) => {
  const trace = new TracePage(page)
  await raft.openWithLeader()

  await test.step('the sample trace opens at its verdict, and leaves the cluster alone', async () => {
    await raft.put('x', 'mine')
    // Time still runs, but the servers leave the processor to the page and to axe.
    await raft.setSpeed(0.01)
    const api = await page.evaluateHandle(() => window.raft)
    await trace.press('Lab')
    await trace.press(/^Check/)
    await trace.press('Try a sample trace')
    await expect(trace.verdict).toHaveText('Forbidden')
    await expect(trace.line).toHaveValue('44')
    expect(await view.axe()).toEqual([])

    await trace.proof.first().click()
    await expect(trace.line).toHaveValue('39')
    await view.press('1', 'c', 'f', 'Shift+ArrowRight', 'Shift+ArrowRight', 'Control+k')
    await expect(view.wanted).toBeFocused()
    await view.press('Escape')
    await trace.press('Ring')
    await expect(trace.servers.first()).toHaveAccessibleName('n1, crashed, term unknown')
    await expect(trace.body).not.toContainText(/S1|invariants|replay|Fork/, { useInnerText: true })
    await expect(api.evaluate((kept) => kept.state())).rejects.toThrow('A trace is shown')

    await trace.press('Sandbox')
    await expect(view.servers).toHaveCount(5)
    const { servers } = await page.evaluate(() => window.raft.state())
    expect(servers.filter(({ status }) => status !== 'up')).toEqual([])
    await raft.setSpeed(1)
    expect(JSON.stringify(await page.evaluate(() => window.raft.get('x')))).toContain('mine')
    await raft.audit()
  })

  await test.step('a dropped trace takes a mapping, and survives a lesson and a reload', async () => {
    await raft.pause()
    const text = `=== RUN Test\n${sampleTrace.replaceAll('voteGranted', 'aye').replaceAll('"n1"', '"<b>a"')}`
    await share.drop({ name: 'out.txt', text })
    await expect(trace.verdict).toHaveText('Cannot be judged')
    await expect(trace.line).toHaveValue('6')
    await expect(trace.mapping).toHaveValue(/voteGranted/)
    await expect(trace.mapping).toBeInViewport({ ratio: 1 })
    expect(await view.axe()).toEqual([])
    await trace.mapping.fill('{"voteGranted": "aye"}')
    await trace.press('Apply')
    await expect(trace.proof.first()).toContainText('<b>a')
    await trace.proof.first().click()

    await trace.press('See the lesson on this rule')
    await expect(trace.verdict).toBeHidden()
    await page.goBack()
    await expect(trace.line).toHaveValue('40')
    await page.reload()
    await expect(trace.verdict).toHaveText('Forbidden')
    await expect(trace.line).toHaveValue('40')
    await page.goBack()
    await expect(view.servers).toHaveCount(5)
  })
})
