import { expect, test } from './pages/test'

const sizes = [
  { name: 'desktop', viewport: { width: 1440, height: 900 } },
  { name: 'phone', viewport: { width: 390, height: 844 } },
]

test('axe finds nothing in light and dark, and one voice speaks', async ({ raft, view }) => {
  const leader = await raft.openWithLeader()
  const [down = '', unheard = ''] = await raft.othersThan(leader.id)
  await raft.put('x', '7')
  await raft.crash(down)
  await raft.cut(leader.id, unheard)
  // Time still runs, but the servers leave the processor to axe.
  await raft.setSpeed(0.01)
  for (const { name, viewport } of sizes)
    await test.step(`running, on a ${name}`, async () => {
      await raft.page.setViewportSize(viewport)
      expect(await view.axeInLightAndDark()).toEqual([])
    })

  await raft.pause()
  await view.server(leader.id).click()
  await view.button('Details').click()
  await expect(view.text('currentTerm').first()).toBeVisible()
  for (const { name, viewport } of sizes.toReversed())
    await test.step(`paused with a selection, on a ${name}`, async () => {
      await raft.page.setViewportSize(viewport)
      expect(await view.axeInLightAndDark()).toEqual([])
      await view.expectOneVoice()
      await view.expectNoScroll()
    })

  await test.step('in joint consensus', async () => {
    const joint =
      'cluster S1 S2 S3\nspare S4\nopt noop=true\ntimeout S1\nsettle\njoint S1 S1,S2,S3,S4'
    await raft.audit()
    await raft.page.evaluate((text) => window.raft.scenario(text), joint)
    await expect(view.halves).toHaveCount(2)
    expect(await view.axe()).toEqual([])
  })
})

sizes.forEach(({ name, viewport }) =>
  test.describe(name, () => {
    test.use({ viewport })

    test.describe('at the first visit', () => {
      test.use({ visitor: 'new' })

      test('axe finds nothing in light and dark', async ({ raft, view }) => {
        await raft.visit('./?speed=0.3')
        await expect(view.crashLeader).toBeEnabled()
        expect(await view.axeInLightAndDark()).toEqual([])
      })
    })
  }),
)

test.describe('a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('cuts no word off, and has nothing too small for a finger', async ({
    raft,
    byHand,
    debug,
    view,
  }) => {
    await raft.open()
    await raft.setOptions({ preVote: false, sticky: false, checkQuorum: false })
    await view.button('Details').click()
    await byHand.open()
    await debug.fire('S2')
    await debug.fire('S5')
    expect(await raft.server('S5')).toMatchObject({ role: 'candidate' })
    await expect(view.roles('candidate')).toHaveCount(2)
    await expect(byHand.row(/RequestVote/u).first()).toBeVisible()

    expect(await view.smallTargets(44)).toEqual([])
    await view.button('Hide details').click()
    expect(await view.cutOffWords()).toEqual([])
    expect(await view.smallTargets(44)).toEqual([])
    await view.expectNoScroll()
  })

  test('axe finds nothing in a question, in light and dark', async ({ raft, learn, view }) => {
    await raft.visit('./?speed=0#/learn/practice-majority-1')
    await expect(learn.act('Show me')).toBeVisible()
    expect(await view.axeInLightAndDark()).toEqual([])
  })
})
