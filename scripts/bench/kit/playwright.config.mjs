import { launchOptions } from '../../chromium.mjs'

export default {
  workers: 1,
  outputDir: '../../../test-results',
  use: { launchOptions: launchOptions() },
  projects: [{ name: 'simulated', use: { raft: { simulated: true } } }, { name: 'real' }],
}
