import { RuleRun } from './pages/rules'
import { expect, test } from './pages/test'

test('Show what breaks opens both runs of a rule, and leaves the own cluster alone', async ({
  raft,
}) => {
  const { page, screen } = raft
  const run = new RuleRun(page)
  const { band } = run
  await raft.openWithLeader()
  await raft.put('x', 'mine')
  await screen.choose('More', 'Settings…')
  await run.showWhatBreaks('A server votes for at most one candidate')
  await expect(band).toContainText('term 1 has two leaders')
  await run.choose('With the rule')
  await expect(band).toContainText('Only S1 leads.')
  await run.choose('Compare')
  await expect(run.firstCompared).toHaveText('rule off')
  await page.waitForFunction(() => history.state.moment?.branch === 0)

  await page.goBack()
  await expect(band).toBeHidden()
  await raft.until(({ mode, servers }) => mode === 'live' && servers[0]?.values['x'] === 'mine')
  await page.goForward()
  await expect(band).toContainText('Only S1 leads.')
  await run.choose('Without the rule')
  await expect(band).toContainText('term 1 has two leaders')

  await raft.reloadToBranch()
  await expect(band).toContainText('term 1 has two leaders')
  await screen.pageLink('Sandbox').click()
  await expect(band).toBeHidden()
  await raft.until(({ mode }) => mode === 'live')
  expect(await raft.get('x')).toMatchObject({ reply: { value: 'mine' } })
})
