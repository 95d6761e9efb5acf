// @ts-check
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { delimiter, join } from 'node:path'

import { chromium } from 'playwright'

import { findChromium, launchOptions } from '../chromium.mjs'
import { listen } from './host.mjs'
import { connectMarionette } from './marionette.mjs'
import { poll } from './wait.mjs'

/**
 * One tab of a browser with a new profile on the disk.
 *
 * @typedef {object} Tab
 * @property {string} version
 * @property {(address: string) => Promise<unknown>} goto
 * @property {(expression: string) => Promise<any>} evaluate
 * @property {() => Promise<unknown>} pressRight
 * @property {() => Promise<void>} close
 *
 * @typedef {object} Browser
 * @property {string} name
 * @property {string} needs what to install
 * @property {() => string | null} find
 * @property {(path: string, home: string) => Promise<Tab>} launch
 */

/**
 * The browsers as people install them, not Playwright's patched builds.
 *
 * @type {readonly Browser[]}
 */
export const browsers = [
  {
    name: 'chromium',
    needs: 'Chromium, or CHROMIUM_PATH',
    find: findChromium,
    launch: launchChromium,
  },
  { name: 'firefox', needs: 'Firefox, or FIREFOX_PATH', find: findFirefox, launch: launchFirefox },
  {
    name: 'webkit',
    needs: 'WebKitWebDriver, xvfb-run and dbus-run-session, on Linux',
    find: () => onPath('xvfb-run') && onPath('dbus-run-session') && onPath('WebKitWebDriver'),
    launch: launchWebKit,
  },
]

/** @param {string} program */
function onPath(program) {
  const folders = (process.env['PATH'] ?? '').split(delimiter)
  return folders.map((folder) => join(folder, program)).find(existsSync) ?? null
}

function findFirefox() {
  const installed = [
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    join(process.env['PROGRAMFILES'] ?? '', 'Mozilla Firefox', 'firefox.exe'),
  ].find(existsSync)
  return (
    process.env['FIREFOX_PATH'] || onPath('firefox-esr') || onPath('firefox') || installed || null
  )
}

/** @type {Browser['launch']} */
async function launchChromium(executablePath, home) {
  const args = [...launchOptions().args, '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
  const context = await chromium.launchPersistentContext(home, { executablePath, args })
  const page = context.pages()[0] ?? (await context.newPage())
  return {
    version: context.browser()?.version() ?? '',
    goto: (address) => page.goto(address, { timeout: 0 }),
    evaluate: (expression) => page.evaluate(expression),
    pressRight: () => page.keyboard.press('ArrowRight'),
    close: () => context.close(),
  }
}

/** No telemetry, updates or DNS. */
const firefoxPrefs = {
  'app.normandy.enabled': false,
  'app.update.disabledForTesting': true,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'extensions.update.enabled': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.trr.mode': 5,
  'toolkit.telemetry.enabled': false,
}

const timeouts = { script: 300_000 }
const rightArrow = {
  actions: [
    {
      type: 'key',
      id: 'keyboard',
      actions: ['keyDown', 'keyUp'].map((type) => ({ type, value: '\uE014' })),
    },
  ],
}

/** @type {Browser['launch']} */
async function launchFirefox(path, home) {
  const port = await freePort()
  const prefs = Object.entries({ ...firefoxPrefs, 'marionette.port': port })
  writeFileSync(
    join(home, 'user.js'),
    prefs.map(([name, value]) => `user_pref("${name}", ${value});\n`).join(''),
  )
  const close = await startProcess(
    path,
    ['--headless', '--marionette', '--no-remote', '--profile', home],
    {
      ...environment(home),
      MOZ_CRASHREPORTER_DISABLE: '1',
    },
  )
  const send = await poll('Firefox answers', () => connectMarionette(port))
  const { capabilities } = await send('NewSession', { timeouts })
  return {
    version: capabilities.browserVersion,
    goto: (url) => send('Navigate', { url }),
    evaluate: async (expression) =>
      (await send('ExecuteScript', { script: `return ${expression}`, args: [] })).value,
    pressRight: () => send('PerformActions', rightArrow),
    close,
  }
}

/** @type {Browser['launch']} */
async function launchWebKit(path, home) {
  const port = await freePort()
  const close = await startProcess('xvfb-run', ['-a', 'dbus-run-session', path, `--port=${port}`], {
    ...environment(home),
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    NO_AT_BRIDGE: '1',
  })
  await poll(
    'WebKitWebDriver answers',
    async () => (await fetch(`http://127.0.0.1:${port}/status`)).ok,
  )
  const { sessionId, capabilities } = await webDriver(port, 'session', {
    capabilities: { alwaysMatch: { timeouts } },
  })
  /** @type {(command: string, body: object) => Promise<any>} */
  const send = (command, body) => webDriver(port, `session/${sessionId}/${command}`, body)
  return {
    version: capabilities.browserVersion,
    goto: (url) => send('url', { url }),
    evaluate: (expression) => send('execute/sync', { script: `return ${expression}`, args: [] }),
    pressRight: () => send('actions', rightArrow),
    close,
  }
}

async function freePort() {
  const probe = createServer()
  const port = await listen(probe)
  await once(probe.close(), 'close')
  return port
}

/**
 * Returns a function that ends the process with its children. So does the end of this one.
 *
 * @param {string} program
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} env
 */
async function startProcess(program, args, env) {
  const hasGroups = process.platform !== 'win32'
  const child = spawn(program, args, { env, stdio: 'ignore', detached: hasGroups })
  await once(child, 'spawn')
  const exited = once(child, 'exit')
  const kill = () => {
    const { pid, exitCode, signalCode } = child
    if (pid !== undefined && exitCode === null && signalCode === null)
      process.kill(hasGroups ? -pid : pid)
  }
  process.once('exit', kill)
  return async () => {
    kill()
    await exited
  }
}

/**
 * Sends one command of W3C WebDriver.
 *
 * @param {number} port
 * @param {string} command
 * @param {object} body
 */
async function webDriver(port, command, body) {
  const request = { method: 'POST', body: JSON.stringify(body) }
  const response = await fetch(`http://127.0.0.1:${port}/${command}`, request)
  const { value } = await response.json()
  if (!response.ok) throw new Error(`${value.error}: ${value.message}`)
  return value
}

/**
 * Keeps a browser away from the user's own profile, desktop and proxy.
 *
 * @param {string} home
 */
function environment(home) {
  const kept = Object.entries(process.env).filter(
    ([name]) => !/^(XDG|WAYLAND)_|_proxy$/i.test(name),
  )
  return { ...Object.fromEntries(kept), HOME: home, TMPDIR: home }
}
