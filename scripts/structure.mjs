// @ts-check
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'

import { install, root, temporaryFolder } from './install.mjs'

/**
 * Prints how `src` is built: files in each folder, short files, long functions, import circles, and the chunks
 * of the built site. Another checkout may be named, to compare the two. The linter finds functions and circles;
 * here its list of exceptions doesn't count. Tests count as files only.
 */
install()
const project = resolve(process.argv[2] ?? root)
const files = readdirSync(join(project, 'src'), { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.tsx?$/.test(file))
  .sort()
const isTest = (/** @type {string} */ file) => /\.(test|contract)\.tsx?$|\/testing\//.test(file)
const written = files.filter((file) => !isTest(file))

console.log('files  tests  folder')
for (const folder of [...new Set(files.map((file) => dirname(file)))].sort()) {
  const inside = files.filter((file) => dirname(file) === folder)
  const tests = inside.filter(isTest).length
  print(inside.length - tests, `${String(tests).padStart(5)}  ${join('src', folder)}`)
}
const lines = (/** @type {string} */ file) =>
  readFileSync(join(project, 'src', file), 'utf8')
    .trimEnd()
    .split('\n').length
const { long, circular } = lint()
const assets = join(project, 'dist', 'assets')
console.log()
print(written.length, `files, and ${files.length - written.length} for tests`)
print(written.filter((file) => lines(file) < 40).length, 'files under 40 lines')
print(long.length, 'functions over 70 lines')
print(new Set(circular).size, 'files that import each other in a circle, if only for types')
if (existsSync(assets))
  print(readdirSync(assets).filter((file) => file.endsWith('.js')).length, 'chunks in dist')

/** @param {number} count @param {string} what */
function print(count, what) {
  console.log(`${String(count).padStart(5)}  ${what}`)
}

/** The files that the linter complains about, once for each complaint. */
function lint() {
  const config = join(temporaryFolder(), 'structure.json')
  const rules = {
    'eslint/max-lines-per-function': ['error', { max: 70 }],
    'import/no-cycle': ['error', { ignoreTypes: false }],
  }
  writeFileSync(
    config,
    JSON.stringify({ plugins: ['import'], categories: { correctness: 'off' }, rules }),
  )
  const linter = join(root, 'node_modules', 'oxlint', 'bin', 'oxlint')
  const { stdout } = spawnSync(
    process.execPath,
    [linter, '--config', config, '--format', 'json', 'src'],
    { cwd: project, encoding: 'utf8', maxBuffer: 2 ** 28 },
  )
  /** @type {{ diagnostics: { code?: string, filename: string }[] }} */
  const { diagnostics } = JSON.parse(stdout)
  const found = (/** @type {string} */ rule) =>
    diagnostics
      .filter(({ code = '', filename }) => code.includes(rule) && !isTest(filename))
      .map(({ filename }) => relative(project, resolve(project, filename)))
  return { long: found('max-lines-per-function'), circular: found('no-cycle') }
}
