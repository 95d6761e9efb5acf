import { expect, test } from './pages/test'
import { Workshop } from './pages/workshop'

test('a repair goes from its failure to a pass, and code from a link waits for a click', async ({
  page,
  share,
  view,
}) => {
  const workshop = new Workshop(page)
  await share.openAt('./#/learn/workshop/a-generous-voter')
  await expect(workshop.headline).toHaveText('Forbidden')
  await expect(workshop.highlighted).toContainText(['RequestVoteReply'])
  expect(await view.axe()).toEqual([])
  const last = Number(await workshop.move.inputValue())
  await page.keyboard.press('ArrowLeft')
  await expect(workshop.move).toHaveValue(String(last - 1))

  await workshop.prepend("console.log('<b>going')\n")
  await expect(workshop.headline).toContainText('Before your last edit')
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(workshop.main).toContainText('› <b>going')
  const link = await workshop.copyLink()

  await page.reload()
  await workshop.replace('votedFor !== me', 'votedFor === from')
  await page.keyboard.press('Tab')
  await expect(workshop.code).not.toBeFocused()
  await workshop.runButton.press('Enter')
  await expect(workshop.headline).toHaveText(/^No failure in \d+ runs$/)

  await share.follow(link)
  await expect(workshop.main).toContainText('Code from a link')
  await page.reload()
  await expect(workshop.main).toContainText('Press Run to try')
  await workshop.prepend('\n)')
  await workshop.runButton.press('Enter')
  await expect(workshop.verdict).toContainText(/SyntaxError.*line 2/)
  await workshop.code.press('Backspace')
  await workshop.prepend('while (true);')
  await workshop.runButton.press('Enter')
  await expect(workshop.verdict).toContainText('top-level code does not return')

  await workshop.press(/^Workshop$/)
  await expect(workshop.main).toContainText(/done\s*A generous voter/)
})

test('no message covers a word, in any move of a failure', async ({ page, share }) => {
  const workshop = new Workshop(page)
  await page.setViewportSize({ width: 1280, height: 720 })
  await share.openAt('./#/learn/workshop/the-vanishing-entry')
  await expect(workshop.headline).toHaveText('Forbidden')
  await expect.poll(async () => (await workshop.messages()).count).toBeGreaterThan(0)
  for (let move = Number(await workshop.move.inputValue()); move > 0; move--) {
    await expect(workshop.move).toHaveValue(String(move))
    await expect.poll(async () => (await workshop.messages()).covering).toEqual([])
    await page.keyboard.press('ArrowLeft')
  }
})
