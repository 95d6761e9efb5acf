// @ts-check
import { buildScript } from './side-build.mjs'

/**
 * `import text from './a.ts?script'` gives the text of one classic script with that module and all that it imports.
 * A worker that may load nothing is started from such a text.
 *
 * @param {() => import('vite').Plugin[]} plugins for the script's own build
 * @returns {import('vite').Plugin}
 */
export function scriptText(plugins = () => []) {
  return {
    name: 'script-text',
    enforce: 'pre',
    load: {
      filter: { id: /\?script$/ },
      async handler(id) {
        const entry = id.slice(0, -'?script'.length)
        const script = await buildScript(
          { target: 'es2022', lib: { entry, formats: ['iife'], name: 'a' } },
          plugins(),
        )
        for (const file of script.moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file)
        return `export default ${JSON.stringify(script.code)}`
      },
    },
  }
}
