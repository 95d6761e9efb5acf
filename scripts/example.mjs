// @ts-check
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'

import { launchOptions } from './chromium.mjs'
import { checkGuides, hasBash } from './guides.mjs'
import { npm, root, temporaryFolder } from './install.mjs'

/**
 * Installs the package as a new user would, from `npm pack` in a fresh clone and from a git URL. Each goes into a copy of
 * the example. In the first, the command line, the page, the kit and the guides' commands must work. The second must
 * have the same files.
 */
const { version, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
const scratch = temporaryFolder()
process.env['npm_config_prefer_offline'] = 'true'

const clone = cloneWorkingTree()
npm(['pack', '--loglevel=warn'], clone)
const fromTarball = installExample('tarball', join(clone, `raft-playground-${version}.tgz`))
await checkExample(fromTarball)
if (hasBash()) checkGuides(fromTarball)
else console.log('The commands of the guides are skipped, because they need bash.')
const fromGit = installExample('git', `git+${pathToFileURL(clone).href}`)
assert.deepEqual(installedFiles(fromGit), installedFiles(fromTarball))
npm(['exec', '--no', '--', 'raft-playground', '--version'], fromGit)

/** Clones the project with its uncommitted changes, and with the line endings that git prefers on Windows. */
function cloneWorkingTree() {
  const [origin, folder] = [join(scratch, 'origin'), join(scratch, 'fresh clone')]
  for (const file of git(root, ['ls-files', '-coz', '--exclude-standard']).split('\0'))
    if (file !== '' && existsSync(join(root, file))) cpSync(join(root, file), join(origin, file))
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org']
  git(origin, ['init', '--quiet'])
  git(origin, ['add', '.'])
  git(origin, [...author, 'commit', '--no-gpg-sign', '--no-verify', '--message', 'Working tree'])
  git(scratch, ['clone', '--quiet', '--config', 'core.autocrlf=true', origin, folder])
  assert.doesNotMatch(git(folder, ['ls-files', '--eol']), /^i\/lf +w\/crlf/m, 'Lines end in CRLF.')
  return folder
}

/**
 * @param {string} name
 * @param {string} source what follows `npm install`
 * @returns {string} the folder of the example's copy
 */
function installExample(name, source) {
  console.log(`\nInstalling from: ${name}`)
  const folder = join(scratch, name)
  cpSync(join(clone, 'examples', 'playwright'), folder, { recursive: true })
  // As the guide says. Without this, npm 12 refuses a git URL.
  if (source.startsWith('git+')) writeFileSync(join(folder, '.npmrc'), 'allow-git=root\n')
  const tools = ['@playwright/test', '@types/node', 'typescript']
  const pinned = tools.map((tool) => `${tool}@${devDependencies[tool]}`)
  npm(['install', '--save-dev', '--no-audit', '--no-fund', source, ...pinned], folder)
  return folder
}

/**
 * The digest of each file of the installed package, by its path.
 *
 * @param {string} example
 */
function installedFiles(example) {
  const folder = join(example, 'node_modules', 'raft-playground')
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) =>
    statSync(join(folder, file)).isFile(),
  )
  const digestOf = (/** @type {string} */ file) =>
    createHash('sha256')
      .update(readFileSync(join(folder, file)))
      .digest('hex')
  return Object.fromEntries(files.map((file) => [file, digestOf(file)]))
}

/** @param {string} folder a copy of the example, with the package installed */
async function checkExample(folder) {
  /** @param {readonly string[]} args */
  const npx = (args) => npm(['exec', '--no', '--', ...args], folder)
  const scenario = 'cluster S1 S2 S3\ntimeout S2\nsettle\nexpect S2.role=leader\n'
  writeFileSync(join(folder, 'election.raft'), scenario)
  npx(['raft-playground', 'run', 'election.raft'])

  const programs = join(folder, 'node_modules', 'raft-playground', 'package')
  assert.match(readFileSync(join(programs, 'licenses.txt'), 'utf8'), /^sirv /m)
  assert.match(readFileSync(join(programs, '../examples/go/trace.go'), 'utf8'), /^package labrpc$/m)
  for (const file of ['docs/guide/sandbox.png', 'examples/playwright/package.json'])
    assert.ok(existsSync(join(programs, '..', file)), `The package lacks ${file}.`)
  await checkPage(join(programs, 'cli.js'))
  await checkOpen(join(programs, 'cli.js'), join(folder, 'election.raft'))

  // The browser of this machine may need other options than a newcomer's.
  const here = {
    timeout: 300_000,
    expect: { timeout: 60_000 },
    use: { launchOptions: launchOptions() },
  }
  writeFileSync(
    join(folder, 'here.config.mjs'),
    `import config from './playwright.config.ts'\nexport default { ...config, ...${JSON.stringify(here)} }\n`,
  )
  npx(['tsc'])
  npx(['playwright', 'test', '--config', 'here.config.mjs'])
}

/**
 * The command line serves the page with its licences. The example's tests run a cluster in the same files.
 *
 * @param {string} cli
 */
function checkPage(cli) {
  return withServer([cli, 'serve', '--port', '0'], async ({ href }) => {
    assert.match(await (await fetch(href)).text(), /<div id="root">/)
    const licenses = await (await fetch(`${href}licenses.txt`)).text()
    for (const name of ['raft-playground', 'react', 'comlink', 'idb', '@codemirror/view'])
      assert.match(licenses, new RegExp(`^${name} `, 'm'), `The licence of ${name} is missing.`)
  })
}

/**
 * `open` prints an address that names the file, and serves that file.
 *
 * @param {string} cli
 * @param {string} path
 */
function checkOpen(cli, path) {
  return withServer([cli, 'open', '--json', path], async (address) => {
    const file = decodeURIComponent(address.hash.replace('#/run?file=', ''))
    assert.equal(await (await fetch(new URL(file, address))).text(), readFileSync(path, 'utf8'))
  })
}

/**
 * @param {readonly string[]} args a command whose first line has an address
 * @param {(address: URL) => Promise<void>} check
 */
async function withServer(args, check) {
  const server = spawn(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, BROWSER: 'none' },
  })
  try {
    const signal = AbortSignal.timeout(120_000)
    const [line] = await once(createInterface(server.stdout), 'line', { signal })
    const [address] = /http:[^\s"]+(?<!\.)/.exec(line) ?? assert.fail(`No address in: ${line}`)
    await check(new URL(address))
  } finally {
    server.kill()
  }
}

/**
 * @param {string} cwd
 * @param {readonly string[]} args
 */
function git(cwd, args) {
  return execFileSync('git', args, { cwd, encoding: 'utf8' })
}
