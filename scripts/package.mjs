// @ts-check
import { existsSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { install, requireSupportedNode, root, run } from './install.mjs'
import { createLicenses } from './licenses.mjs'
import { scriptText } from './script-text.mjs'
import { sideBuild } from './side-build.mjs'

/**
 * Builds the npm package: the site, the kit for Playwright with its types, and the command line. Each program is one file,
 * with everything in it but Node's modules and Playwright.
 *
 * This is the `prepare` script, the only one that npm runs both for `npm pack` and for an install from a git URL.
 */
requireSupportedNode()
// During `npm install`, the dependencies are there, and must not be replaced under it.
if (process.env['npm_command'] === 'pack' || !existsSync(join(root, 'node_modules', 'vite')))
  install()

const folder = join(root, 'package')
const licenses = createLicenses()
const { build } = await import('vite')

await build({ root, logLevel: 'error' })
rmSync(folder, { recursive: true, force: true })
await bundle('playwright', 'kit/playwright/index.ts')
await bundle('cli', 'kit/cli/main.ts')
await declare()

/**
 * @param {string} name
 * @param {string} entry
 */
async function bundle(name, entry) {
  await sideBuild({
    plugins: [scriptText(() => [licenses.collect()]), licenses.collect(), licenses.emit()],
    ssr: { noExternal: true, external: ['@playwright/test'] },
    build: {
      ssr: entry,
      target: 'node26',
      minify: false,
      emitAssets: true,
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: {
        output: {
          entryFileNames: `${name}.js`,
          codeSplitting: false,
          banner: name === 'cli' ? '#!/usr/bin/env node' : '',
        },
      },
    },
  })
}

/** Writes the kit's types. Node wants the endings of files, which the sources leave out. */
async function declare() {
  const types = join(folder, 'types')
  const options = ['--declaration', '--emitDeclarationOnly', '--outDir', types]
  if ((await run('typescript/bin/tsc', ['-p', 'kit/tsconfig.package.json', ...options])) !== 0)
    throw new Error('The types of the kit could not be written.')
  for (const file of readdirSync(types, { recursive: true, encoding: 'utf8' })) {
    if (!file.endsWith('.d.ts')) continue
    const path = join(types, file)
    const text = readFileSync(path, 'utf8')
    writeFileSync(path, text.replaceAll(/(?<=(?:from |import\()(['"])\.[^'"]*)(?=\1)/g, '.js'))
  }
}
