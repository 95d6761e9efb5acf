// @ts-check
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { launchOptions } from './chromium.mjs'
import { root, temporaryFolder } from './install.mjs'

/** A command is run unless one of these rules matches it. */
const skipRules = [
  { reason: 'it needs the reader’s own files', pattern: /\byour-|\/path\/to\// },
  { reason: 'it is for a clone', pattern: /^(\w+=\S+ )*npm (start|test|pack|run)\b/ },
  { reason: 'it downloads a browser', pattern: /^npx playwright install\b/ },
]

/** Real processes never keep the same timing, so only the first word of this command's output is compared. */
const variesInOutput = /^npx raft-playground test /

/**
 * Runs the commands of the README and the guides as they are written, and throws if one fails.
 *
 * @param {string} project a folder in which the package is installed
 */
export function checkGuides(project) {
  const guides = readdirSync(join(root, 'docs', 'guide')).map((name) => `docs/guide/${name}`)
  const outcomes = ['README.md', ...guides].flatMap((page) => {
    const markdown = readFileSync(join(root, page), 'utf8')
    return runPage(markdown, project, temporaryFolder()).map(({ command, outcome, detail }) => {
      console.log(`${outcome}: ${page}: ${command}${detail && `\n  ${detail}`}`)
      return outcome
    })
  })
  if (outcomes.includes('failed')) throw new Error('A command of the guides failed (see above).')
  if (!outcomes.includes('passed')) throw new Error('No command was found in the guides.')
}

/** The guides' commands are written for bash. On Windows, a `bash` on the PATH may start WSL, which has another Node. */
export function hasBash() {
  return process.platform !== 'win32' && spawnSync('bash', ['--version']).status === 0
}

/** @typedef {{ outcome: 'passed' | 'skipped' | 'failed', detail: string }} Result */

/**
 * Follows one page, in an empty folder with the project's packages.
 *
 * - A block with `title="NAME"` is saved as that file.
 * - Each line of an `sh` block must exit with 0, or as its comment says: `# exits with 1`.
 * - A `text` block directly after it must be part of what its last command prints.
 *
 * @param {string} markdown
 * @param {string} project
 * @param {string} folder
 * @returns {(Result & { command: string })[]}
 */
export function runPage(markdown, project, folder) {
  symlinkSync(join(project, 'node_modules'), join(folder, 'node_modules'), 'junction')
  // Playwright must use this machine's browser, which may be slow.
  const here = JSON.stringify({ timeout: 300_000, use: { launchOptions: launchOptions() } })
  writeFileSync(join(folder, 'playwright.config.mjs'), `export default ${here}\n`)
  const blocks = markdown.matchAll(/^ *```(\w*)(.*)\n([^]*?)^ *```(?:\s*```text\n([^]*?)^ *```)?/gm)
  return [...blocks].flatMap(([, language = '', info = '', text = '', output = '']) => {
    const file = /title="([\w.-]+)"/.exec(info)?.[1]
    if (file !== undefined) writeFileSync(join(folder, file), text)
    if (!['sh', 'bash', 'shell', 'console'].includes(language)) return []
    const commands = text.replaceAll('\\\n', '').match(/(?<=^ *)[^\s#].*/gm) ?? []
    return commands.map((command, i) => ({
      command,
      ...runCommand(command, i === commands.length - 1 ? output.trim() : '', folder),
    }))
  })
}

/**
 * @param {string} command
 * @param {string} shown the output that the page shows
 * @param {string} folder
 * @returns {Result}
 */
function runCommand(command, shown, folder) {
  const [words = '', comment = ''] = command.split(' # ')
  const rule = skipRules.find(({ pattern }) => pattern.test(words))
  if (rule !== undefined) {
    const unknown = unknownNames(words, folder)
    return unknown.length === 0
      ? { outcome: 'skipped', detail: rule.reason }
      : { outcome: 'failed', detail: `There is no ${unknown.join(', ')}.` }
  }
  const { status, output } = shell(command, folder)
  const expected = Number(/exits with (\d)/.exec(comment)?.[1] ?? 0)
  if (status !== expected)
    return { outcome: 'failed', detail: `It exits with ${status}, not ${expected}.\n${output}` }
  if (!output.includes(variesInOutput.test(words) ? shown.replace(/\s[^]*/, '') : shown))
    return { outcome: 'failed', detail: `It prints something else than the page shows.\n${output}` }
  return { outcome: 'passed', detail: '' }
}

/**
 * The package's files, flags and scripts that a skipped command names, but that don't exist.
 *
 * @param {string} command
 * @param {string} folder
 */
function unknownNames(command, folder) {
  const files = command.match(/\S*\b(?:node_modules|examples)\/\S*/g) ?? []
  const [, program, own = ''] = /^(npx raft-playground \S+)(.*?)(?: -- |$)/.exec(command) ?? []
  const [flags, flag] = [own.split(/[ =]/).filter((word) => word.startsWith('--')), /--[\w-]+/g]
  const known = new Set(
    flags.length > 0 ? shell(`${program} --help`, folder).output.match(flag) : [],
  )
  const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  return [
    ...(command.match(/(?<=npm run )\S+/g) ?? []).filter((name) => !Object.hasOwn(scripts, name)),
    ...files.filter((file) => !existsSync(join(folder, file))),
    ...flags.filter((name) => !known.has(name)),
  ]
}

/**
 * @param {string} command
 * @param {string} cwd
 */
function shell(command, cwd) {
  // npx must not fetch a program whose name is misspelt.
  const env = { ...process.env, npm_config_offline: 'true', npm_config_yes: 'false', NO_COLOR: '1' }
  const ended = spawnSync('bash', ['-c', command], { cwd, env, encoding: 'utf8', timeout: 300_000 })
  return { status: ended.status, output: ended.error?.message ?? ended.stdout + ended.stderr }
}
