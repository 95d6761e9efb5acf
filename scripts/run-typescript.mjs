// @ts-check
import { existsSync, mkdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'

import { fail, install, root, temporaryFolder } from './install.mjs'
import { scriptText } from './script-text.mjs'
import { sideBuild } from './side-build.mjs'

/**
 * `node scripts/run-typescript.mjs scripts/X.ts …` runs a TypeScript program of this project in this process.
 * Flags for Node, such as `--cpu-prof`, go before this file's name.
 *
 * Vite bundles the program and its imports into one module, as it does for the browser, so that calls between
 * files cost the same as there. Packages are not bundled. That takes a third of a second. In the program,
 * arguments start at `process.argv[2]`, stack traces show the source files, and `import.meta.filename` is a
 * file that a `Worker` can run, too.
 */
const [program, ...args] = process.argv.slice(2)

if (program === undefined || !existsSync(join(root, program)))
  fail('Which program? For example: node scripts/run-typescript.mjs scripts/bench/core.ts')
install()
process.setSourceMapsEnabled(true)
const file = await bundle(program)
process.argv = [process.execPath, file, ...args]
await import(pathToFileURL(file).href)

/**
 * @param {string} entry a path from the root of the project
 * @returns {Promise<string>} a file that is there until this process ends
 */
async function bundle(entry) {
  const cache = join(root, 'node_modules', '.cache')
  mkdirSync(cache, { recursive: true })
  const outDir = temporaryFolder(cache)
  const name = basename(entry, '.ts')
  await sideBuild({
    plugins: [scriptText(), scriptsInPlace()],
    build: {
      ssr: entry,
      target: 'node26',
      minify: false,
      sourcemap: true,
      outDir,
      rolldownOptions: { output: { entryFileNames: `${name}.mjs`, codeSplitting: false } },
    },
  })
  return join(outDir, `${name}.mjs`)
}

/**
 * Leaves the `.mjs` scripts out of the bundle, because they find the project's root from their own place.
 *
 * @returns {import('vite').Plugin}
 */
function scriptsInPlace() {
  return {
    name: 'scripts-in-place',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^\..*\.mjs$/ },
      handler: (id, importer = '') => ({
        id: pathToFileURL(join(dirname(importer), id)).href,
        external: true,
      }),
    },
  }
}
