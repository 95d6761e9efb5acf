// @ts-check
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join } from 'node:path'

import { root } from './install.mjs'

/**
 * Finds the browser for the tests, and returns how to launch it.
 *
 * `findChromium` looks for `CHROMIUM_PATH`, then for Playwright's browser, then for one of the system.
 * `ensureChromium` also installs one if there is none. This file only imports Node's own modules, because it
 * runs before the dependencies are installed.
 *
 * @returns {string | null} the path of an executable that runs, or null
 */
export function findChromium() {
  const named = process.env['CHROMIUM_PATH']
  if (named !== undefined && named !== '') return existsSync(named) ? named : null
  return [playwrightChromium(), ...systemChromiums()].find((path) => runs(path)) ?? null
}

/**
 * Finds a Chromium or installs one: with apt if this is Debian and the user is root, else with Playwright.
 * It sets `CHROMIUM_PATH`, so that nothing searches again.
 *
 * @throws {Error} with one line that says what to install
 */
export function ensureChromium() {
  const named = process.env['CHROMIUM_PATH']
  let found = findChromium()
  if (found === null && named)
    throw new Error(`CHROMIUM_PATH is ${named}, but there is no such file.`)
  if (found === null && isRootOnDebian()) found = installWithApt()
  found ??= installWithPlaywright()
  if (found === null)
    throw new Error(
      'No Chromium that runs could be found or downloaded: install Chrome, Edge or Chromium, or set CHROMIUM_PATH to one, then run again.',
    )
  process.env['CHROMIUM_PATH'] = found
}

/**
 * The same options for every launch. They turn off the browser's own network traffic, and the sandbox if
 * Chromium can't use it (as root).
 *
 * @returns {{ executablePath?: string, args: string[] }}
 */
export function launchOptions() {
  const path = findChromium()
  const args = [
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ]
  if (isRoot()) args.unshift('--no-sandbox')
  return path === null ? { args } : { executablePath: path, args }
}

/**
 * The options for tests. If Chromium's headless shell is installed beside it, as Debian names it, they use that: it
 * has no browser window to draw, so a test takes less processor time.
 *
 * @returns {ReturnType<typeof launchOptions>}
 */
export function testLaunchOptions() {
  const options = launchOptions()
  const shell = `${options.executablePath}-headless-shell`
  return existsSync(shell) ? { ...options, executablePath: shell } : options
}

/** @returns {string | null} */
function playwrightChromium() {
  try {
    return createRequire(import.meta.url)('playwright').chromium.executablePath()
  } catch {
    // Playwright is not installed, or has no browser for this platform.
    return null
  }
}

/** @returns {string[]} */
function systemChromiums() {
  const names = [
    'chromium',
    'chromium-browser',
    'google-chrome',
    'google-chrome-stable',
    'microsoft-edge',
  ]
  const folders = (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '')
  const onPath = names.flatMap((name) => folders.map((folder) => join(folder, name)))
  const onMac = [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
  ]
  const onWindows = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap((variable) => {
    const folder = process.env[variable]
    if (folder === undefined) return []
    return [
      join(folder, 'Google', 'Chrome', 'Application', 'chrome.exe'),
      join(folder, 'Chromium', 'Application', 'chrome.exe'),
      join(folder, 'Microsoft', 'Edge', 'Application', 'msedge.exe'),
    ]
  })
  return [...onPath, ...onMac, ...onWindows]
}

/**
 * Runs the browser, because an existing file is not enough: Ubuntu's `chromium-browser` only advertises a snap.
 * Not on Windows, where asking for the version would open a window.
 *
 * @param {string | null} path
 */
function runs(path) {
  if (path === null || !existsSync(path)) return false
  if (process.platform === 'win32') return true
  return spawnSync(path, ['--version'], { stdio: 'ignore', timeout: 60_000 }).status === 0
}

function installWithApt() {
  console.log('No Chromium found. Installing the Debian package.')
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const packages = ['chromium', ...(hasFonts() ? [] : ['fonts-noto-core', 'fonts-noto-mono'])]
  spawnSync('apt-get', ['update'], { stdio: 'inherit', env })
  spawnSync('apt-get', ['install', '-y', '--no-install-recommends', ...packages], {
    stdio: 'inherit',
    env,
  })
  return findChromium()
}

function installWithPlaywright() {
  console.log("No Chromium found. Downloading Playwright's.")
  const cli = join(root, 'node_modules', 'playwright', 'cli.js')
  // The tests launch the browser by its path, so they don't use Playwright's headless shell.
  const args = [cli, 'install', '--no-shell', 'chromium']
  // A slow line may take any time. Playwright itself gives up a download that stalls.
  spawnSync(process.execPath, args, { stdio: 'inherit' })
  return findChromium()
}

function isRoot() {
  return process.getuid?.() === 0
}

function isRootOnDebian() {
  const release = '/etc/os-release'
  return isRoot() && existsSync(release) && /^ID=debian$/m.test(readFileSync(release, 'utf8'))
}

function hasFonts() {
  const listed = spawnSync('fc-list', { encoding: 'utf8' })
  return listed.status === 0 && listed.stdout.trim() !== ''
}
