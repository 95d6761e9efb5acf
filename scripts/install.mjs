// @ts-check
import { spawn, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('..', import.meta.url))

const stamp = join(root, 'node_modules', '.installed')

/**
 * Installs the dependencies if they are missing, or were installed for another lock file or another Node.
 *
 * Each installation stores a stamp in `node_modules`, so the next run knows in a millisecond that
 * there is nothing to do. This file only imports Node's own modules, because it runs first.
 *
 * `npm ci` fails if the lock file is incomplete, so every test run on a clean checkout also checks that file.
 */
export function install() {
  requireSupportedNode()
  const wanted = installStamp(process)
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) return
  console.log('Installing the dependencies.')
  // The only install script is our own `prepare`. Without the last two flags, this would inherit those of `npm pack`.
  npm(['ci', '--include=dev', '--ignore-scripts', '--global=false', '--dry-run=false'])
  writeFileSync(stamp, wanted)
}

/**
 * Runs the command of an installed package, and waits for its end.
 *
 * @param {string} program its path from `node_modules`
 * @param {readonly string[]} args
 * @param {import('node:child_process').StdioOptions} stdio
 * @returns {Promise<number>} its exit code
 */
export async function run(program, args, stdio = 'inherit') {
  const path = join(root, 'node_modules', program)
  const [code] = await once(spawn(process.execPath, [path, ...args], { cwd: root, stdio }), 'close')
  return code ?? 1
}

/** A new folder, which is removed when the process ends. */
export function temporaryFolder(parent = tmpdir()) {
  const folder = mkdtempSync(join(parent, 'raft-'))
  // Node would take more than ten folders for a leak of listeners.
  process.setMaxListeners(process.getMaxListeners() + 1)
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  return folder
}

/**
 * @param {string} sentence
 * @returns {never}
 */
export function fail(sentence, exitCode = 1) {
  console.error(sentence)
  process.exit(exitCode)
}

/**
 * Everything that decides what npm installs. It leaves out native bindings that don't suit the running Node.
 *
 * @param {{ version: string, platform: string, arch: string }} runtime
 * @returns {string}
 */
export function installStamp({ version, platform, arch }) {
  const lockFile = readFileSync(join(root, 'package-lock.json'))
  return [createHash('sha256').update(lockFile).digest('hex'), version, platform, arch].join(' ')
}

/**
 * The range of `engines` in package.json.
 *
 * @param {string} version
 * @returns {boolean}
 */
export function isSupportedNode(version) {
  return Number.parseInt(version, 10) >= 26
}

/** Ends the process with one sentence if this Node can't build the project. */
export function requireSupportedNode() {
  const { node } = process.versions
  if (!isSupportedNode(node)) fail(`This is Node ${node}. Use Node 26 or newer.`)
}

/**
 * Uses the npm that started this script if there is one, since `npm` is not an executable on Windows.
 *
 * @param {readonly string[]} args
 * @param {string} cwd
 */
export function npm(args, cwd = root) {
  const started = process.env['npm_execpath']
  const options = /** @type {const} */ ({ cwd, stdio: 'inherit' })
  const ended =
    started !== undefined && started.endsWith('.js')
      ? spawnSync(process.execPath, [started, ...args], options)
      : spawnSync(['npm', ...args.map((arg) => `"${arg}"`)].join(' '), { ...options, shell: true })
  if (ended.status !== 0) fail(`npm ${args[0]} failed (its message is above).`)
}
