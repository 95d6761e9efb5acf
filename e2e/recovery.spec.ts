import { expect, test } from './pages/test'

test('a last record that is one byte short is dropped with a notice', async ({ raft, page }) => {
  await raft.open({ speed: 1 })
  await page.evaluate(() => window.raft.newCluster(1))
  await raft.untilLeader()
  for (const value of ['1', '2', '3', '4']) await raft.put('x', value)
  // In running time, a retry could write x=5 into a second record.
  await raft.pause()
  await page.evaluate(async () => {
    void window.raft.ask.put('x', '5')
    while (window.raft.state().servers[0]?.values['x'] !== '5') await window.raft.step()
  })
  await raft.crash('S1')
  await page.evaluate(cutLastRecord)

  await raft.reloadFromDisks()
  await raft.untilLeader()

  expect(await raft.get('x')).toMatchObject({ reply: { value: '4' } })
  const notice = /^S1: Recovery dropped write \d+ .* It may have been acknowledged/
  expect((await raft.state()).notices).toEqual([expect.stringMatching(notice)])
  await expect(raft.screen.notices).toHaveText([notice])
})

test('a cluster of the first release keeps pre-vote and check quorum', async ({ raft, page }) => {
  await raft.visit('./?speed=1')
  await raft.ready()
  await raft.untilLeader()
  expect((await raft.state()).options).toMatchObject({ preVote: false, checkQuorum: false })
  // That release stored only the servers' databases until an option was changed.
  await page.evaluate(() => localStorage.clear())

  for (let reloads = 0; reloads < 2; reloads++) {
    await raft.reloadFromDisks()
    expect((await raft.state()).options).toMatchObject({ preVote: true, checkQuorum: true })
  }
})

/** Runs in the page. */
async function cutLastRecord(): Promise<void> {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)))
  const names = (await indexedDB.databases()).map(({ name = '' }) => name)
  const name = names.find((each) => /^raft\/main\/\w+\/S1$/.test(each)) ?? ''
  const database = await result(indexedDB.open(name))
  const transaction = database.transaction('segments', 'readwrite')
  const last = await result(transaction.objectStore('segments').openCursor(null, 'prev'))
  last?.update(last.value.slice(0, -1))
  await new Promise((resolve) => (transaction.oncomplete = resolve))
  database.close()
}
