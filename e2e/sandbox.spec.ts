import { expect, test } from './pages/test'

test.use({ viewport: { width: 1280, height: 720 } })

test('the four main actions are in view among at most 40 controls, and the rest stays unfolded', async ({
  raft,
  view,
}) => {
  await raft.openWithLeader()
  const loss = view.slider('Lose messages')
  for (const control of [view.commandLine, view.button('Crash S5'), view.button('Halves'), loss])
    await expect(control).toBeInViewport({ ratio: 1 })
  const controls = await view.controls()
  expect(controls).toContain('Send')
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(40)

  await view.button('Send').click()
  await expect(view.button(/^Client C1, write x=7, S\d: done$/)).toBeVisible()
  await expect(view.values).toHaveText(Array<string>(5).fill('x=7'))
  await expect(view.entriesWith('S3', 'x=7').first()).toBeVisible()

  await view.fold('Members').click()
  await loss.press('ArrowRight')
  await expect(view.fold('Network')).toContainText('5 %')
  await raft.reload()
  await expect(view.button('Add server')).toBeVisible()
  await expect(view.button('Crash all')).toBeHidden()
})

test('the main actions are on the server, the link and the message', async ({ raft, view }) => {
  await raft.open({ speed: 0 })
  await view.server('S1').click()
  await view.button('Time out').click()
  await view.message('S1 to S2').click()
  await view.button('Lose this message').click()
  await expect(view.message('S1 to S2')).toHaveCount(0)

  await view.link('S3', 'S4').press('Enter')
  await view.button('Lose half of its messages').click()
  await expect(view.button('Lose none of its messages')).toBeVisible()
  await view.button('Cut this link').click()
  await expect(view.headline).toContainText('S3–S4 cut')

  await view.server('S2').click()
  await view.button('Cut off this server').click()
  await expect(view.headline).toContainText('5 links are cut')
  await view.button('Reconnect this server').click()
  await expect(view.headline).toContainText('S3–S4 cut')
  await view.button('Write to this server').click()
  await expect(view.button(/^Client C1, write x=1, waits/)).toBeVisible()
  await view.button('Crash this server').click()
  await view.button('Restart this server').click()
  await expect(view.server('S2')).toHaveAttribute('data-role', 'follower')
})

test('a stale answer is marked on the card of its client', async ({ raft, view }) => {
  const lines = [
    'cluster S1 S2 S3',
    'timeout S1',
    'settle',
    'part S1,S2|S3',
    'put A x=1 @S1',
    'settle',
  ]
  const text = [...lines, 'get B x @S3 mode=local', 'get C x @S1 mode=local'].join('\n')
  await raft.visit(`./#/scenario?${new URLSearchParams({ text })}`)
  await expect(view.button('Client B, read x, S3: no x, stale')).toBeVisible()
  await expect(view.button('Client C, read x, S1: x=1')).toBeVisible()
  await expect(view.button(/^Client C1/)).toHaveCount(0)
})
