// @ts-check
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

import { ensureChromium } from './chromium.mjs'
import { checkGoRecorder } from './go.mjs'
import { install, root } from './install.mjs'
import { command, playwright, vitest } from './runners.mjs'
import { runStages } from './stages.mjs'

/**
 * Runs the checks, the fastest first. The machine only needs Node.
 *
 * `npm test` runs the quick ones, `npm run check:long` the others, and `npm run check` both.
 *
 * @import { Stage } from './stages.mjs'
 */
const chromium = { name: 'find a browser', execute: ensureChromium }
const build = command('build', 'vite', 'bin/vite.js', ['build', '--logLevel', 'warn'])
const site = [chromium.name, build.name]

/** @type {readonly (Stage | readonly Stage[])[]} */
const quick = [
  [
    command('types', 'typescript', 'bin/tsc', ['-b']),
    build,
    command('lint', 'oxlint', 'bin/oxlint', ['--deny-warnings']),
  ],
  vitest(['unit', 'screen']),
  chromium,
  {
    ...command('size', '..', 'scripts/run-typescript.mjs', ['scripts/bench/size.ts']),
    needs: site,
  },
  { ...playwright('journeys', ['--grep', '@journey', ...specsWithJourneys()]), needs: site },
]

/** @type {readonly (Stage | readonly Stage[])[]} */
const long = [
  { name: 'Go recorder', execute: checkGoRecorder },
  vitest(['slow', 'simulation']),
  chromium,
  build,
  { ...vitest(['browser']), needs: [chromium.name] },
  { ...playwright('end to end', ['--grep-invert', '@journey']), needs: site },
  // The longest come first, so that both cores are busy to the end.
  [
    { ...command('example', '..', 'scripts/example.mjs', []), needs: site },
    { ...command('tour', '..', 'scripts/tour.mjs', []), needs: site },
    vitest(['process']),
    command('format', 'prettier', 'bin/prettier.cjs', [
      '--check',
      '--cache',
      '--log-level=warn',
      '.',
    ]),
    command('lint with types', 'oxlint', 'bin/oxlint', ['--type-aware', '--deny-warnings']),
    command('unused code', 'knip', 'bin/knip.js', ['--no-progress']),
  ],
]

/** @type {Readonly<Record<string, typeof long>>} */
const suites = {
  quick,
  long,
  all: [...quick, ...long.filter((stage) => stage !== build && stage !== chromium)],
}
const stages = suites[process.argv[2] ?? 'quick']
if (stages === undefined) throw new Error(`The suites are: ${Object.keys(suites).join(', ')}.`)

install()
process.exitCode = (await runStages(stages)) ? 0 : 1

/** Playwright would take longer to load all the other files than to run the journeys. */
function specsWithJourneys() {
  const folder = join(root, 'e2e')
  return readdirSync(folder).filter(
    (file) =>
      file.endsWith('.spec.ts') && readFileSync(join(folder, file), 'utf8').includes('@journey'),
  )
}
