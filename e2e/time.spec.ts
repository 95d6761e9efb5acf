import { expect, test } from './pages/test'

test('while time is paused nothing happens, and then it goes on', async ({ raft, view }) => {
  await raft.open({ speed: 1 })
  const leader = await raft.pauseWithLeader()
  await expect(view.playback).toHaveText('Paused')
  // At this speed there is no other election before the comparison, however busy the machine is.
  await raft.setSpeed(0.1)
  const paused = await raft.stateOnceSettled()

  const asked = raft.askToPut('x', 'asked while paused')
  const later = await raft.stateOnceSettled()

  expect(later).toMatchObject({ mode: 'paused', worldTime: paused.worldTime })
  expect(later.servers).toEqual(paused.servers)
  await raft.play()
  await expect(view.playback).toHaveText('Live')
  expect(await asked).toMatchObject({ type: 'done' })
  expect(await raft.server(leader.id)).toMatchObject({ role: 'leader', term: leader.term })
})

test('a tab that the system stops for seconds holds no election when it wakes', async ({
  raft,
}) => {
  await raft.openWithLeader()
  // A sleep is still three times as long as any election timeout, and a busy machine causes no election.
  await raft.setSpeed(0.3)
  await raft.untilConverged()
  const before = await raft.untilLeader()

  await raft.storm.sleepAndWake({ seconds: 3 })

  expect(await raft.put('x', 'after the sleep')).toMatchObject({ type: 'done' })
  const { servers } = await raft.untilConverged()
  expect(Math.max(...servers.map(({ term }) => term))).toBeLessThanOrEqual(before.term + 1)
})

test('Back shows its picture without motion, and Next with it', async ({ raft, view }) => {
  await raft.visit('./#/demo/write')
  const copy = view.newCell('S2', 2)
  await view.expectSlide(/^S1 leads/u)
  await view.press('PageDown')
  await view.expectSlide(/^Client A asks/u)
  await view.press('PageDown')
  await view.expectSlide(/^S2 has stored/u)
  await expect(copy).toHaveCSS('animation-duration', '0.36s')
  await view.press('PageDown')
  await view.expectSlide(/so S1 commits/u)
  // Many events lie before this frame.
  await view.press('PageDown')
  await view.expectSlide(/^The other two copies/u)
  await expect(view.newCell('S5', 2)).toHaveCSS('animation-duration', '0.36s')
  await view.press('PageUp')
  await view.expectSlide(/so S1 commits/u)
  await view.press('PageUp')
  await view.expectSlide(/^S2 has stored/u)
  await expect(copy).toHaveCSS('animation-duration', '0s')
})
