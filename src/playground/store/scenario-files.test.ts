import { expect, it } from 'vitest'

import { openScenarioFile, scenarioStore, tooLong } from './scenario-store'

it('opens a scenario file under its name', async () => {
  await openScenarioFile(new File(['cluster S1\n'], 'one.raft'))
  expect(scenarioStore.getState()).toMatchObject({ name: 'one', text: 'cluster S1\n' })
})

it.each([
  { why: 'a quarter of a million empty lines', text: '\n'.repeat(250_000) },
  { why: 'one line too many', text: `${'settle\n'.repeat(5000)}settle` },
  { why: 'more than 256 KiB', text: 'x'.repeat(256 * 1024 + 1) },
  { why: 'more than 256 KiB in letters of two bytes', text: 'ä'.repeat(128 * 1024 + 1) },
])('leaves the editor alone where a file has $why', async ({ text }) => {
  const before = scenarioStore.getState()
  await expect(openScenarioFile(new File([text], 'x.raft'))).rejects.toThrow(tooLong)
  expect(scenarioStore.getState()).toBe(before)
})

const withUmlauts = 'cluster S1\nput A bär=1 @S1\nput B bür=2 @S1\n'

it('opens a scenario file in UTF-16', async () => {
  await openScenarioFile(new File([Buffer.from(`\ufeff${withUmlauts}`, 'utf16le')], 'keys.raft'))
  expect(scenarioStore.getState().text).toBe(withUmlauts)
})

it('refuses a scenario file in Windows-1252', async () => {
  const file = new File([Buffer.from(withUmlauts, 'latin1')], 'keys.raft')
  await expect(openScenarioFile(file)).rejects.toThrow('Save it as UTF-8')
})
