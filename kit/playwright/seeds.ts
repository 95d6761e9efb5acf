import { randomInt } from 'node:crypto'
import { relative } from 'node:path'

import type { TestInfo } from '@playwright/test'

import { seedOf } from '../../src/core/lib/seed-of'
import { shellWord, userFolder } from './keep-run'
import { checkWholeNumber } from './names'

export const maxSeed = 2 ** 32 - 1

/** Playwright loads the tests before it starts its workers, which inherit this. So a retry has the seed of its failure. */
const drawn = Number((process.env['RAFT_DRAWN_SEED'] ??= String(randomInt(maxSeed))))

/** The seed of a test that names none. Each test and each repetition has its own. */
export function seedOfTest({ testId, repeatEachIndex }: TestInfo): number {
  const given = process.env['RAFT_SEED'] ?? ''
  if (given === '') return 1 + (seedOf(drawn, `${testId} ${repeatEachIndex}`) % 999_999_999)
  checkWholeNumber('RAFT_SEED', /^\d+$/.test(given) ? Number(given) : given, 1, maxSeed)
  return Number(given)
}

/** The command that runs this test once more. `seed` is null if the test names its seeds itself. */
export function repeatCommand(
  { file, line, project, config }: TestInfo,
  seed: number | null,
): string {
  const path = (absolute: string) => relative(userFolder, absolute).replaceAll('\\', '/')
  const { configFile } = config
  const isFound = configFile == null || /^playwright\.config\.\w+$/.test(path(configFile))
  const words = [
    ...(seed === null ? [] : [`RAFT_SEED=${seed}`]),
    'npx playwright test',
    shellWord(`${path(file)}:${line}`),
    ...(isFound ? [] : ['--config', shellWord(path(configFile))]),
    ...(project.name === '' ? [] : [`--project=${shellWord(project.name)}`]),
  ]
  return words.join(' ')
}
