import { expect, test } from './pages/test'

const wrong = 'cluster S1 S2 S3\nready\ntimeout S9\nfly\nexpect leader=S1\n'
const right = 'cluster S1 S2 S3\nready\ntimeout S1\nsettle\nexpect leader=S1\n'

test('a scenario is typed, run and kept', async ({ raft, scenario, view }) => {
  await raft.open()
  await scenario.show()

  await test.step('the editor completes words, undoes, finds, and keeps its keys to itself', async () => {
    await scenario.replaceText('cluster S1 S2 S3\n')
    await view.press('Control+End')
    await view.type('cr')
    await expect(scenario.choices).toHaveText([/^crash/])
    await view.press('ArrowDown', 'Enter')
    await view.type(' S')
    await expect(scenario.choices).toHaveText(['S1', 'S2', 'S3'])
    await view.type('2')
    const mine = 'cluster S1 S2 S3\ncrash S2'
    await scenario.expectText(mine)

    await scenario.open('Electing a leader')
    await scenario.expectText(/^title "Electing a leader"/)
    await scenario.text.press('Control+z')
    await scenario.expectText(mine)

    await view.press('Control+f')
    await view.type('crash')
    await expect(scenario.found).toHaveText(['crash'])
    await view.press('Escape')
    await expect(scenario.text).toBeFocused()
    await view.press('Tab')
    await expect(scenario.button('Run')).toBeFocused()
    // None of these keys acted on the page, where c crashes a server and p puts a value.
    expect((await raft.state()).servers.every(({ isUp }) => isUp)).toBe(true)
  })

  await test.step('wrong words are underlined, and the mended text runs on real workers', async () => {
    await scenario.replaceText(wrong)
    await expect(scenario.underlined).toHaveText(['S9', 'fly'])
    expect(await view.axe()).toEqual([])
    await scenario.replaceText(right)
    await expect(scenario.errors).toHaveCount(0)
    await scenario.run()
    await expect(scenario.state).toHaveText('Done: all expectations are met.')
  })

  await test.step('what was typed outlives a reload, and an example that takes its place', async () => {
    const mine = `# mine\n${right}`
    await scenario.replaceText(mine)
    await raft.reload()
    await scenario.show()
    await scenario.expectText(mine)
    await scenario.open('Electing a leader')
    await scenario.expectText(/^title "Electing a leader"/)
    await raft.reload()
    await scenario.show()
    await scenario.openDraft('scenario')
    await scenario.expectText(mine)
  })
})
