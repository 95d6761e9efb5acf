// @ts-check
import { root } from './install.mjs'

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
        const { build } = await import('vite')
        const entry = id.slice(0, -'?script'.length)
        const built = await build({
          root,
          configFile: false,
          publicDir: false,
          logLevel: 'error',
          plugins: plugins(),
          build: { write: false, target: 'es2022', lib: { entry, formats: ['iife'], name: 'a' } },
        })
        const [script] = [built].flat().flatMap((each) => ('output' in each ? each.output : []))
        if (script?.type !== 'chunk') throw new Error(`${entry} was not built.`)
        for (const file of script.moduleIds) if (!file.startsWith('\0')) this.addWatchFile(file)
        return `export default ${JSON.stringify(script.code)}`
      },
    },
  }
}
