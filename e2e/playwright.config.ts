import { defineConfig, devices } from '@playwright/test'

import { testLaunchOptions } from '../scripts/chromium.mjs'

const port = Number(process.env['E2E_PORT'] ?? 4317)
const address = `http://127.0.0.1:${port}/`

/**
 * The end-to-end tests run on the built site (`npm run build` first), two at a time. Each has five servers that
 * share the machine's cores, so there may be another election at any time: a test takes leaders, terms and indexes
 * from a state that it waited for, or pauses time. There are no retries: a test that needs one has failed.
 */
export default defineConfig({
  testDir: '.',
  outputDir: '../test-results',
  fullyParallel: true,
  workers: 2,
  retries: 0,
  forbidOnly: true,
  // Only there to catch hangs: a busy machine may need many times as long as an idle one.
  timeout: 300_000,
  globalTimeout: 7_200_000,
  expect: { timeout: 60_000 },
  reporter: 'list',
  use: {
    baseURL: address,
    // One would answer for files that a test has removed.
    serviceWorkers: 'block',
    // The server would compress each file again for each test, which takes a twentieth of the time.
    extraHTTPHeaders: { 'Accept-Encoding': 'identity' },
    actionTimeout: 60_000,
    navigationTimeout: 60_000,
    // DOM snapshots would take a fifth of the time.
    trace: { mode: 'retain-on-failure', screenshots: false, snapshots: false, sources: false },
    screenshot: 'only-on-failure',
  },
  projects: [
    {
      name: 'chromium',
      use: {
        ...devices['Desktop Chrome'],
        viewport: { width: 1440, height: 900 },
        launchOptions: testLaunchOptions(),
      },
    },
  ],
  webServer: {
    command: `node node_modules/vite/bin/vite.js preview --host 127.0.0.1 --port ${port} --strictPort`,
    cwd: '..',
    url: address,
    reuseExistingServer: false,
    timeout: 60_000,
  },
})
