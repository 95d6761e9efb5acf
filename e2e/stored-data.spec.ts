import { Exam } from './pages/exam'
import { Learn } from './pages/learn'
import type { RaftPage } from './pages/raft-page'
import { Scenario } from './pages/scenario'
import { expect, test } from './pages/test'
import { TracePage, sampleTrace } from './pages/trace'
import { Workshop } from './pages/workshop'

/** Goes to a page without loading the site again, so the tab still holds what it has read before. */
async function go(tab: RaftPage, fragment: string): Promise<void> {
  await tab.share.follow(new URL(fragment, tab.page.url()).href)
}

test('two tabs share progress, test answers and workshop drafts', async ({
  raft: a,
  otherTab: b,
}) => {
  const [learnA, learnB] = [new Learn(a.page), new Learn(b.page)]
  const [workshopA, workshopB] = [new Workshop(a.page), new Workshop(b.page)]
  const [examA, examB] = [new Exam(a.page), new Exam(b.page)]
  await a.share.openAt('./?speed=0#/learn')
  await b.share.openAt('./?speed=0&cluster=second#/learn/one-server/6')

  await test.step('a lesson', async () => {
    await learnB.answer('That x is 2').click()
    await expect(learnB.reason).toBeVisible()
    await learnB.next.click()
    await learnB.expectStep('S1 restarts')
    await learnB.next.click()
    await expect(learnA.card('One server')).toContainText('done')
  })

  await test.step('a workshop draft and its mark', async () => {
    for (const tab of [a, b]) await go(tab, '#/learn/workshop/a-generous-voter')
    await expect(workshopA.headline).toHaveText('Forbidden')
    await workshopA.prepend('// typed in A\n')
    await expect(workshopB.code).toContainText('// typed in A')
    await workshopA.press(/^Lab$/)
    await workshopA.press(/^Workshop/)
    await workshopB.replace('votedFor !== me', 'votedFor === from')
    await workshopB.runButton.press('Enter')
    await expect(workshopA.main).toContainText(/done\s*A generous voter/)
  })

  await test.step('test answers, and their deletion', async () => {
    await go(a, '#/learn/test-1')
    await go(b, '#/learn/test-1/11')
    await learnB.answer('Nothing: Raft is safe and keeps working').click()
    await expect(examA.score).toHaveText('1 of 12 right')
    await a.screen.button('Delete these answers').click()
    await expect(learnB.answer('Raft stays safe, but it can get stuck')).toBeEnabled()
    await go(b, '#/learn/test-1/12')
    await learnB.answer('A committed entry can get lost').click()
    await go(b, '#/learn/test-1')
    for (const exam of [examA, examB]) await expect(exam.score).toHaveText('1 of 12 right')
  })

  await test.step('all is there after a reload', async () => {
    await a.page.reload()
    await expect(examA.score).toHaveText('1 of 12 right')
    await go(a, '#/learn')
    await expect(learnA.card('One server')).toContainText('done')
    await go(a, '#/learn/workshop')
    await expect(workshopA.main).toContainText(/done\s*A generous voter/)
    await go(a, '#/learn/workshop/a-generous-voter')
    await expect(workshopA.code).toContainText('// typed in A')
  })
})

test('two tabs keep each other’s settings, folds, scenarios, branches and traces', async ({
  raft: a,
  otherTab: b,
}) => {
  const [scenarioA, scenarioB] = [new Scenario(a.page), new Scenario(b.page)]
  const [traceA, traceB] = [new TracePage(a.page), new TracePage(b.page)]
  await a.open()
  await b.share.openAt('./?speed=0&cluster=second')

  await test.step('settings and folds', async () => {
    await b.screen.chooseDarkTheme()
    await expect(a.screen.isDark).toBeVisible()
    await b.screen.server('S1').click()
    await b.screen.unfold('More')
    // Storing this setting must not undo the fold of the other tab.
    await a.screen.button('Menu').click()
    await a.screen.unfold('More')
    await a.screen.radio('off').click()
    await expect(a.screen.radio('off')).toBeChecked()
    await a.screen.press('Escape')
  })

  await test.step('scenario drafts', async () => {
    await scenarioA.show()
    await scenarioB.show()
    await scenarioA.replaceText('# typed in A')
    await scenarioB.replaceText('# typed in B')
    await scenarioA.openDraft('scenario')
    await scenarioA.expectText('# typed in B')
    await scenarioB.expectText('# typed in B')
  })

  await test.step('kept branches', async () => {
    for (const [tab, cluster] of [
      [a, 'main'],
      [b, 'second'],
    ] as const) {
      const { event } = await tab.debug.where()
      await tab.crash('S2')
      await tab.debug.goTo(event)
      await tab.debug.branchHere()
      await tab.debug.untilPresent()
      await tab.crash('S3')
      await tab.debug.openBranches()
      await tab.debug.rename('fork 1', `fork of ${cluster}`)
      await tab.debug.rename('main', `future of ${cluster}`)
      await tab.disks.untilKept(`future of ${cluster}`, cluster)
    }
  })

  await test.step('traces', async () => {
    await a.share.drop({ name: 'of-a.jsonl', text: sampleTrace })
    await expect(traceA.verdict).toHaveText('Forbidden')
    await b.share.drop({ name: 'of-b.jsonl', text: sampleTrace })
    await expect(traceB.verdict).toHaveText('Forbidden')
    await traceB.press('Sandbox')
  })

  await test.step('all is there after a reload', async () => {
    await a.page.reload()
    await expect(traceA.verdict).toHaveText('Forbidden')
    await go(a, '#/trace')
    await expect(traceA.body).toContainText(/of-b\.jsonl.*of-a\.jsonl/)
    await go(a, '#/sandbox')
    await expect(a.screen.isDark).toBeVisible()
    await a.screen.button('Menu').click()
    await a.screen.unfold('More')
    await expect(a.screen.radio('off')).toBeChecked()
    await a.screen.press('Escape')
    await a.screen.server('S1').click()
    await expect(a.screen.button('Pop out')).toBeVisible()
    await scenarioA.show()
    await scenarioA.openDraft('scenario')
    await scenarioA.expectText('# typed in A')
    await a.debug.openBranches()
    for (const branch of ['fork', 'future']) {
      await expect(a.debug.branch(`${branch} of main`)).toBeVisible()
      await expect(a.debug.branch(`${branch} of second`)).toHaveCount(0)
    }
  })
})
