import { expect, test } from './pages/test'
import { SafetyVerdict } from './pages/verdict'

test('values from before a reload are judged, and a stale read turns the header red', async ({
  raft,
}) => {
  const verdict = new SafetyVerdict(raft.page)
  await raft.openWithLeader()
  await raft.put('x', 'old')
  await raft.reloadFromDisks()
  const [alone = ''] = await raft.othersThan((await raft.untilLeader()).id)
  await raft.page.evaluate(() => window.raft.get('x'))
  await verdict.expect('Safe so far')

  await raft.untilConverged()
  await raft.partition([alone], await raft.othersThan(alone))
  await raft.put('x', 'new')
  await raft.page.evaluate((server) => window.raft.get('x', server, 'local'), alone)
  await verdict.expect('a read was wrong')
  await verdict.showError()
  await expect(verdict.explanation).toContainText(
    'C1 read x as old after C1 was told that x=new is done.',
  )
  await raft.until(({ mode }) => mode === 'review')
})

test('a broken first state is red, and a checker that cannot start gives no verdict', async ({
  raft,
}) => {
  const verdict = new SafetyVerdict(raft.page)
  const run = (text: string) => raft.page.evaluate((lines) => window.raft.scenario(lines), text)
  await raft.page
    .context()
    .route('**/checker.worker*', (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("Damaged.")' }),
    )
  await raft.open()
  await run('cluster S1 S2\nnode S1 term=4 log=1,2,4\nnode S2 term=4 log=1,3,4\nready')
  await verdict.expect('1 safety rule broken')
  await expect(verdict.alarm).toContainText('Log Matching was broken at event 0')
  await run('cluster S1\ntimeout S1\nput A x=1 @S1')
  await verdict.expect('safety not known')
})
