import { lessonFile } from './pages/lesson-file'
import { test, untilKept } from './pages/platform'
import { expect } from './pages/test'
import { Workshop } from './pages/workshop'

test.use({ serviceWorkers: 'allow' })

test('after the first visit, the cluster and the lessons need no network', async ({
  raft,
  learn,
  hosting,
}) => {
  await raft.openWithLeader()
  await raft.put('x', 'from before')
  await hosting.goOffline(raft.page)
  await raft.reload()
  await raft.untilLeader()
  expect(await raft.get('x')).toMatchObject({ reply: { value: 'from before' } })

  await learn.show()
  await learn.card('Electing a leader').click()
  await expect(learn.text).toContainText(lessonFile('first-leader').say(1))
  await learn.press('ArrowRight', lessonFile('first-leader').say(2))
})

test('the lab and the editors load only once they are opened, and then need no network', async ({
  page,
  view,
  share,
  scenario,
  host,
  hosting,
}) => {
  const open = (hash: string) => page.goto(`${host.address}?speed=0${hash}`)
  await open('#/demo/election')
  await hosting.untilAllIsLoaded(page)
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}))
  const ofTools = /\/((Lab|Workshop|Check)Page|trace-source|(Text|Lesson)Editor)-/u
  expect(host.requests.filter((path) => ofTools.test(path))).toEqual([])

  await test.step('without a network, a file for the lab is refused with the reason', async () => {
    host.isOffline = true
    await share.drop({ name: 'raft.js', text: '' })
    await expect(view.text('the lab could not be loaded').first()).toBeVisible()
    host.isOffline = false
  })

  await open('#/lab')
  await page.reload()
  await untilKept(page, 'lab')
  await open('#/debug/scenario')
  await untilKept(page, 'editors')
  host.isOffline = true
  await page.reload()
  await expect(scenario.text).toBeVisible()
  await open('#/learn/workshop/what-if')
  await expect(new Workshop(page).code).toBeVisible()
})
