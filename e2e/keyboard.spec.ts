import { expect, test } from './pages/test'

test('keys alone are enough for the sandbox', async ({ raft, view }) => {
  await raft.open({ speed: 1 })

  await test.step('keys alone: a put, a crash, a cut link, a pause', async () => {
    const leader = await raft.untilLeader()

    await view.pressUntilFocused('/', view.commandLine)
    await view.type('put x 7')
    await view.press('Enter')
    await expect(view.commandResult).toContainText(/committed at index \d+/)

    await view.tabTo(view.server('S1'))
    await view.press(leader.id.slice(1), 'c')
    await expect(view.server(leader.id)).toHaveAttribute('data-role', 'down')
    await raft.untilLeader({ after: leader.term })
    await view.press('c')
    await expect(view.server(leader.id)).not.toHaveAttribute('data-role', 'down')

    await view.tabTo(view.link('S1', 'S2'))
    await view.press('Enter', 'x')
    await expect(view.link('S1', 'S2')).toHaveText('Link S1–S2, cut')
    await view.press('x')
    await expect(view.link('S1', 'S2')).toHaveText('Link S1–S2')

    await view.press('.')
    await expect(view.playback).toHaveText('Paused')
    await view.press('.')
    await expect(view.playback).toHaveText('Live')
  })

  await test.step('keys alone: a partition of the leader and a chosen server', async () => {
    const leader = await raft.pauseWithLeader()
    await view.tabTo(view.tool('Partition'))
    await view.press(leader.id.slice(1), 'Enter', 'ArrowDown')
    await expect(view.item(`Isolate ${leader.id}`)).toBeFocused()
    await view.press('Enter')
    await expect(view.headline).toContainText('partitioned')
    const other = leader.id === 'S1' ? 'S3' : 'S1'
    await view.press(other.slice(1), 'm')
    await expect(view.headline).toContainText(`${[leader.id, other].toSorted().join(' ')} |`)
    await expect(view.tool('Partition')).toBeFocused()
    await view.press('.')
    await raft.untilLeader({ after: leader.term })
    await view.press('Enter', 'ArrowUp')
    await expect(view.item('Heal all')).toBeFocused()
    await view.press('Enter')
    await raft.untilConverged()
  })
})

test('what is typed before the list of commands is there goes into it, and does nothing else', async ({
  raft,
  view,
}) => {
  const letArrive = await view.holdBack('ActionPalette')
  await raft.open()
  // Once the page reacts to clicks, it also handles keys.
  await view.server('S2').click()
  await expect(view.server('S2')).toHaveAttribute('aria-pressed', 'true')
  await view.press('Control+k')
  await view.type('crash S2')
  await letArrive()

  await expect(view.wanted).toHaveValue('crash S2')
  expect(await raft.server('S2')).toMatchObject({ isUp: true })
  await view.press('Enter')
  await expect(view.server('S2')).toHaveAttribute('data-role', 'down')
})

test('no letter is lost while the search appears for the first time', async ({ raft, view }) => {
  await raft.open()
  await view.server('S2').click()
  await expect(view.server('S2')).toHaveAttribute('aria-pressed', 'true')
  await view.press('Control+k')
  let typed = ''
  while (!(await view.wanted.isVisible())) {
    await view.type('a')
    typed += 'a'
  }
  await view.type('z')
  await expect(view.wanted).toHaveValue(`${typed}z`)
})
