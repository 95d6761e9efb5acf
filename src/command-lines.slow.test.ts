import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

it.each([
  { line: 'run-typescript.mjs scripts/bench/core.ts toString', says: /^There is no part toStr/ },
  { line: 'run-typescript.mjs no-such-program', says: /^Which program\?/ },
  {
    line: 'run-typescript.mjs scripts/bench/site.ts no-such-part',
    says: /^There is no part no-such-part: /,
  },
  {
    line: 'run-typescript.mjs scripts/bench/size.ts no-such-folder',
    says: /^No site was built into no-such-folder: /,
  },
])('scripts/$line ends with one sentence', ({ line, says }) => {
  const [script, ...args] = line.split(' ')
  const ended = spawnSync(process.execPath, [`scripts/${script}`, ...args], { encoding: 'utf8' })
  expect(ended.stderr.trim().split('\n')).toEqual([expect.stringMatching(says)])
  expect(ended.stdout).toBe('')
  expect(ended.status).toBeGreaterThan(0)
})

it('npm test continues after a failed stage, but skips what needs its result', () => {
  const program = `
    import { runStages } from './scripts/stages.mjs'
    const stage = (name, failed, needs) =>
      ({ name, needs, execute: () => ({ passed: 1 - failed, failed, skipped: 0 }) })
    runStages([stage('build', 1), stage('site', 0, ['build']), stage('unit', 0)])`
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  })
  expect(stdout).toContain('— site: not run, since this failed: build')
  expect(stdout).toContain('  unit: ')
  expect(stdout.trim().split('\n').at(-1)).toBe('1 passed, 1 failed')
})

it('stages that run side by side are all counted, and each prints its own output', () => {
  const script = `
    import { writeSync } from 'node:fs'
    import { runStages } from './scripts/stages.mjs'
    const stage = (name, failed, needs) => ({ name, needs, async execute(output) {
      writeSync(output, name + ' begins\\n')
      await new Promise(setImmediate)
      writeSync(output, name + ' ends\\n')
      return { passed: 1 - failed, failed, skipped: 0 }
    } })
    const build = { name: 'build', execute: () => ({ passed: 0, failed: 1, skipped: 0 }) }
    await runStages([build, [stage('a', 0), stage('b', 1), stage('c', 0), stage('d', 0, ['build'])]])`
  const { stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    encoding: 'utf8',
  })
  for (const name of ['a', 'b', 'c'])
    expect(stdout).toContain(`— ${name}\n${name} begins\n${name} ends\n`)
  expect(stdout).toContain('— d: not run, since this failed: build')
  expect(stdout).toContain(
    'Failed in build: Its output is above.\nFailed in b: Its output is above.\n',
  )
  expect(stdout.trim().split('\n').at(-1)).toBe('2 passed, 2 failed')
})

it('the lock file lists the binaries of all platforms, so that npm ci works on each', () => {
  interface Package {
    readonly optionalDependencies?: Readonly<Record<string, string>>
  }
  const lock: { readonly packages: Readonly<Record<string, Package>> } = JSON.parse(
    readFileSync('package-lock.json', 'utf8'),
  )
  const wanted = Object.entries(lock.packages).flatMap(([path, { optionalDependencies = {} }]) =>
    Object.keys(optionalDependencies).map((name) => ({ path, name })),
  )
  const isListed = ({ path, name }: (typeof wanted)[number]) =>
    [`${path}/node_modules/${name}`, `node_modules/${name}`].some((at) => at in lock.packages)
  expect(wanted.length).toBeGreaterThan(50)
  expect(wanted.filter((each) => !isListed(each))).toEqual([])
})
