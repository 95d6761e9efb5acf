import { resolve } from 'node:path'

import type { TestInfo } from '@playwright/test'
import { afterEach, expect, it, vi } from 'vitest'

import { userFolder } from './keep-run'
import { repeatCommand, seedOfTest } from './seeds'

afterEach(() => vi.unstubAllEnvs())

const seedOf = (testId: string, repeatEachIndex: number, retry = 0) =>
  seedOfTest({ testId, repeatEachIndex, retry } as TestInfo)

it('draws a seed for each test and repetition, and keeps it for a retry', () => {
  expect(new Set([seedOf('a', 0), seedOf('a', 1), seedOf('b', 0)]).size).toBe(3)
  expect(seedOf('a', 0, 1)).toBe(seedOf('a', 0))
})

it('takes RAFT_SEED, if that is a seed', () => {
  vi.stubEnv('RAFT_SEED', '42')
  expect(seedOf('a', 3)).toBe(42)
  vi.stubEnv('RAFT_SEED', 'x')
  expect(() => seedOf('a', 3)).toThrow(
    "RAFT_SEED must be a whole number from 1 to 4294967295, not 'x'.",
  )
})

it.each([
  [7, 'playwright.config.ts', '', 'RAFT_SEED=7 npx playwright test t/a.spec.ts:5'],
  [
    null,
    't/my.config.ts',
    'a b',
    'npx playwright test t/a.spec.ts:5 --config t/my.config.ts --project="a b"',
  ],
])('names the seed %s, the config %s and the project “%s”', (seed, config, name, command) => {
  const [file, configFile] = ['t/a.spec.ts', config].map((path) => resolve(userFolder, path))
  const testInfo = { file, line: 5, project: { name }, config: { configFile } } as TestInfo
  expect(repeatCommand(testInfo, seed)).toBe(command)
})
