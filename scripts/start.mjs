// @ts-check
import { spawn } from 'node:child_process'
import { join } from 'node:path'

import { install, root, run } from './install.mjs'

/**
 * `npm start` builds the site and serves it. `npm run dev` serves the sources and updates the page when they
 * change. Both first install the dependencies if needed, and pass arguments after `--` on to Vite (`npm start
 * -- --port 8080 --open`).
 */
const [mode, ...args] = process.argv.slice(2)

install()
if (mode === 'dev') process.exitCode = await run('vite/bin/vite.js', args)
else {
  const { build } = await import('vite')
  // The server starts as soon as the app is written. The lessons' stills follow, and pages work without them.
  await build({ root, plugins: [{ name: 'serve', writeBundle: serve }] })
}

function serve() {
  const vite = join(root, 'node_modules/vite/bin/vite.js')
  const server = spawn(process.execPath, [vite, 'preview', ...args], {
    cwd: root,
    stdio: 'inherit',
  })
  server.once('exit', (code) => (process.exitCode = code ?? 1))
  process.once('exit', () => server.kill())
}
