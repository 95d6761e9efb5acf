import { HistoryView } from './pages/history'
import { expect, test } from './pages/test'

test('histories of files are judged beside the own cluster', async ({ raft, share }) => {
  const history = new HistoryView(raft.page)
  await raft.openWithLeader()

  await test.step('a dropped history is judged or refused, and the cluster goes on', async () => {
    await raft.put('x', 'mine')
    // Time still runs, but the servers leave the processor to the lab.
    await raft.setSpeed(0.1)
    await share.drop({ name: 'half.txt', text: '0 :invoke :write 1\n1 :ok :read 1' })
    await expect(history.problem).toContainText(/line 2.*returns without a call/i)
    await share.drop({ name: 'zero', text: '0 :invoke :read nil\n0 :ok :read 0' })
    await expect(history.verdict).toContainText('read register=0 (line 2)')
    await history.firstValue.fill('0')
    await history.firstValue.press('Enter')
    await expect(history.verdict).toContainText('Linearizable')
    await share.drop({
      name: 'history.txt',
      text: '0 :invoke :write 1\n1 :invoke :read nil\n1 :ok :read 1',
    })
    await expect(history.verdict).toContainText('Linearizable')
    await expect(history.operations).toHaveText([
      'process 0: put 1, no answer',
      'process 1: read → 1',
    ])
    await raft.page.goBack()
    await expect(history.verdict).toContainText('read register=0 (line 2)')
    await raft.page.goForward()
    await expect(history.operations).toHaveCount(2)
    await raft.page.evaluate(() => window.raft.get('x'))
    await history.toSandbox.click()
    await raft.screen.showView('History')
    await expect(history.operations.last()).toHaveText('C1: get x → mine')
    await raft.audit()
  })

  await test.step('a history is still there after a reload', async () => {
    await share.drop({ name: 'zero', text: '0 :invoke :read nil\n0 :ok :read 0' })
    await expect(history.verdict).toContainText('read register=0 (line 2)')
    await raft.page.reload()
    await expect(history.verdict).toContainText('read register=0 (line 2)')
    await history.toSandbox.click()
  })
})
