import { afterEach, expect, it, vi } from 'vitest'

import { atLeast, atMost, required, runParts, type Part } from './runner'

const parts: Readonly<Record<string, Part>> = {
  met: () => ['a line', required(atMost('time', 2, 2, 's'))],
  missed: () => [atLeast('speed', 49.5, 50, 'frames/s')],
  missedLimit: () => [required(atMost('memory', Number.NaN, 500, 'MB'))],
  throwing: () => Promise.reject(new Error('no browser')),
  last: () => ['the last part'],
}

afterEach(() => {
  vi.restoreAllMocks()
  process.exitCode = undefined
})

it.each([
  { words: ['met'], exitCode: undefined, says: 'a line\n✓ time: 2 s (aim: at most 2)' },
  { words: ['me', 'last'], exitCode: undefined, says: '1 of 1 aims met' },
  { words: ['missedL'], exitCode: 1, says: '✗ memory: NaN MB' },
  { words: ['throwing', 'last'], exitCode: 1, says: 'the last part' },
  { words: [], exitCode: 1, says: '1 of 3 aims met' },
])('the parts $words end with $exitCode', async ({ words, exitCode, says }) => {
  expect(await outputOf(parts, words)).toContain(says)
  expect(process.exitCode).toBe(exitCode)
})

it('a missed aim that is not required is no failure', async () => {
  expect(await outputOf({ missed: parts['missed']! }, [])).toContain('✗ speed: 49.5 frames/s')
  expect(process.exitCode).toBeUndefined()
})

async function outputOf(...given: Parameters<typeof runParts>): Promise<string> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {})
  vi.spyOn(console, 'error').mockImplementation(() => {})
  await runParts(...given)
  return log.mock.calls.join('\n')
}
