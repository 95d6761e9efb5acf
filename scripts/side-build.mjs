// @ts-check
import { root } from './install.mjs'

/**
 * A build without the site's configuration. Vite is loaded here, because it may have just been installed.
 *
 * @param {import('vite').InlineConfig} config
 */
export async function sideBuild(config) {
  const { build } = await import('vite')
  return build({ root, configFile: false, publicDir: false, logLevel: 'error', ...config })
}

/**
 * Builds one script in memory.
 *
 * @param {import('vite').BuildOptions & { lib: { entry: string } }} options
 * @param {import('vite').Plugin[]} plugins
 */
export async function buildScript(options, plugins = []) {
  const built = await sideBuild({ plugins, build: { write: false, ...options } })
  const [script] = [built].flat().flatMap((each) => ('output' in each ? each.output : []))
  if (script?.type !== 'chunk') throw new Error(`${options.lib.entry} was not built.`)
  return script
}
