import { availableParallelism } from 'node:os'

import { playwright } from '@vitest/browser-playwright'
import { defineConfig, type TestProjectConfiguration } from 'vitest/config'
import type { InlineConfig } from 'vitest/node'

import { bundledWorkers } from './scripts/bundled-workers.ts'
import { testLaunchOptions } from './scripts/chromium.mjs'
import { plainExports } from './scripts/plain-exports.ts'
import { scriptText } from './scripts/script-text.mjs'

const browserDependencies = [
  '@codemirror/autocomplete',
  '@codemirror/commands',
  '@codemirror/lang-javascript',
  '@codemirror/language',
  '@codemirror/lint',
  '@codemirror/search',
  '@codemirror/state',
  '@codemirror/view',
  '@lezer/highlight',
  '@xyflow/react',
  'react',
  'react-dom',
  'react-dom/client',
  'react/jsx-runtime',
  'xstate',
  'zustand/vanilla',
  'zustand/vanilla/shallow',
]
const browserTests = 'src/**/*.browser.test.ts'
/** Tests that draw pages in Node, and use them as a person would. */
const screenTests = 'src/**/*.screen.test.ts'
/** Tests in Node that take seconds. `npm run check` runs them. */
const slowTests = '{src,kit}/**/*.slow.test.ts'
const conformanceTests = '{src,kit}/**/*.conformance.test.ts'
/** Tests that run clusters of real processes. `npm run check` runs them. */
const processTests = 'kit/**/*.process.test.ts'
const simulationTests = 'src/runtime/sim/**/*.test.ts'
/** Simulations make many short-lived objects, so a larger young generation saves collections. */
const execArgv = ['--max-semi-space-size=64']
/** Screen and browser tests use React's production build, as the site does. It draws much faster. */
const productionJsx = { jsx: { development: false } }
const onScreen = {
  environment: 'happy-dom',
  env: { NODE_ENV: 'production' },
  // The production build with `Profiler`, by which tests count renders.
  alias: { 'react-dom/client': 'react-dom/profiling' },
  setupFiles: ['src/ui/app/testing/screen-setup.ts', 'src/lab/ui/testing/screen-setup.ts'],
}
/** Only there to catch hangs: a busy machine may need many times as long as an idle one. */
const patience = {
  testTimeout: 300_000,
  hookTimeout: 300_000,
  teardownTimeout: 60_000,
  expect: { poll: { timeout: 60_000 } },
}

/** Runs all tests except the end-to-end ones. docs/internals/testing.md says what each project is for. */
export default defineConfig({
  test: {
    // One for each core, since the tests only compute.
    maxWorkers: availableParallelism(),
    // A missing snapshot fails, also outside CI. Only `npm run transcripts` writes them.
    update: 'none',
    projects: [
      inNode('unit', {
        include: ['{src,kit}/**/*.test.ts', 'scripts/**/*.test.ts'],
        exclude: [
          'scripts/peer/**',
          browserTests,
          screenTests,
          slowTests,
          simulationTests,
          conformanceTests,
          processTests,
        ],
      }),
      inNode('screen', { ...onScreen, include: [screenTests] }),
      inNode('slow', { include: [slowTests] }),
      inNode('simulation', { include: [simulationTests] }),
      {
        plugins: [scriptText()],
        test: {
          ...patience,
          name: 'conformance',
          environment: 'node',
          include: [conformanceTests],
          exclude:
            process.env['CONFORMANCE_TRACES'] === undefined ? ['src/lab/judge/traces/**'] : [],
        },
      },
      {
        plugins: [scriptText()],
        test: { ...patience, name: 'process', environment: 'node', include: [processTests] },
      },
      {
        plugins: [scriptText(), bundledWorkers()],
        oxc: productionJsx,
        optimizeDeps: {
          // Listed here so that the server doesn't reload a test when it first finds them.
          include: browserDependencies,
          rolldownOptions: { transform: { define: { 'process.env.NODE_ENV': '"production"' } } },
        },
        test: {
          ...patience,
          name: 'browser',
          include: [browserTests],
          maxWorkers: availableParallelism(),
          browser: {
            enabled: true,
            headless: true,
            screenshotFailures: false,
            // A name matches by a part, as in the end-to-end tests.
            locators: { exact: false },
            provider: playwright({ launchOptions: testLaunchOptions() }),
            instances: [{ browser: 'chromium' }],
          },
        },
      },
    ],
  },
})

/** Test files in Node share their modules, which saves most of the time that loading them takes. */
function inNode(name: string, options: InlineConfig): TestProjectConfiguration {
  return {
    plugins: [scriptText(), plainExports()],
    oxc: productionJsx,
    test: {
      ...patience,
      name,
      // The SVG export reads its colours from this file.
      css: { include: [/tokens\.css/] },
      environment: 'node',
      isolate: false,
      execArgv,
      setupFiles: ['scripts/seed-properties.ts', 'scripts/settle-imports.ts'],
      ...options,
    },
  }
}
