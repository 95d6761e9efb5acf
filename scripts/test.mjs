// @ts-check
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'

import { runChecks } from './checks.mjs'
import { ensureChromium } from './chromium.mjs'
import { fail, install, root, run } from './install.mjs'

/**
 * Runs the checks, the fastest first. The machine only needs Node.
 *
 * `npm test` runs the quick part, `npm run check:long` the others, and `npm run check` all or the named ones. With
 * `--built`, the checks use the site that is in `dist`. `--shard=1/3` runs a third of the end-to-end tests.
 *
 * @import { Check } from './checks.mjs'
 */
const { values: flags, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { built: { type: 'boolean' }, shard: { type: 'string', default: '1/1' } },
})

const chromium = { name: 'find a browser', execute: ensureChromium }
const build = command('build', 'vite/bin/vite.js', ['build', '--logLevel', 'warn'])
const site = [chromium, build]

/**
 * `.ci/run` and `.github/workflows/checks.yml` name each part. Checks that keep only one core busy share an inner list,
 * and run side by side. The longest come first, so that both cores are busy to the end.
 *
 * @type {Readonly<Record<string, readonly (readonly Check[])[]>>}
 */
const parts = {
  quick: [
    [
      // By default four checkers repeat much of each other's work.
      command('types', 'typescript/bin/tsc', ['-b', '--checkers', '1']),
      build,
      command('lint', 'oxlint/bin/oxlint', ['--deny-warnings']),
    ],
    [vitest(['unit'])],
    [chromium],
    // Without the file's name, Playwright would load all the others too.
    [playwright('journey', ['e2e/screen.spec.ts', '--grep', '@journey'])],
  ],
  slow: [[vitest(['screen', 'slow', 'simulation'])]],
  browser: [[chromium], [vitest(['browser'], [chromium])]],
  e2e: [
    [chromium],
    [build],
    [playwright('end to end', ['--grep-invert', '@journey', `--shard=${flags.shard}`])],
  ],
  package: [
    [chromium],
    [build],
    // It runs alone, because on a busy machine more files arrive before the user can act.
    [command('size', '../scripts/run-typescript.mjs', ['scripts/bench/size.ts'], site)],
    [
      command('example', '../scripts/example.mjs', [], site),
      command('tour', '../scripts/tour.mjs', [], site),
      vitest(['process']),
      command('format', 'prettier/bin/prettier.cjs', [
        '--check',
        '--cache',
        '--log-level=warn',
        '.',
      ]),
      command('lint with types', 'oxlint/bin/oxlint', ['--type-aware', '--deny-warnings']),
      command('unused code', 'knip/bin/knip.js', ['--no-progress']),
      command('Go recorder', '../scripts/go.mjs', []),
    ],
  ],
}

const all = Object.keys(parts)
const chosen = (names.length > 0 ? names : all).flatMap((name) =>
  name === 'long' ? all.filter((part) => part !== 'quick') : [name],
)
const groups = chosen.flatMap(
  (name) => parts[name] ?? fail(`There is no part ${name}. The parts are: ${all.join(', ')}.`, 2),
)
if (flags.built && !existsSync(join(root, 'dist', 'index.html')))
  fail('No site is in dist: run `npm run build` first, or leave out --built.', 2)

install()
const isDue = (/** @type {Check} */ check) => !(flags.built && check === build)
process.exitCode = await runChecks(groups.map((group) => group.filter(isDue)))

/**
 * @param {string} name
 * @param {string} program its path from `node_modules`
 * @param {readonly string[]} args
 * @param {readonly Check[]} needs
 * @returns {Check}
 */
function command(name, program, args, needs = []) {
  return { name, needs, execute: (output) => run(program, args, ['ignore', output, output]) }
}

/**
 * @param {readonly string[]} projects of those in `vitest.config.ts`
 * @param {readonly Check[]} needs
 */
function vitest(projects, needs = []) {
  const args = ['run', ...projects.map((project) => `--project=${project}`)]
  return command(projects.join(' and '), 'vitest/vitest.mjs', args, needs)
}

/**
 * @param {string} name
 * @param {readonly string[]} args which of the end-to-end tests
 */
function playwright(name, args) {
  return command(name, '@playwright/test/cli.js', ['test', '-c', 'e2e', ...args], site)
}
