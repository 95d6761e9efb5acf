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

it('a failed check stops only the checks that need it, and the last lines name both', () => {
  const { stdout, status } = runChecks(`
    const build = { name: 'build', execute: async () => 2 }
    const browser = { name: 'browser', execute() { throw new Error('No browser') } }
    const site = { name: 'site', needs: [build], execute: async () => 0 }
    const unit = { name: 'unit', execute: async () => 0 }
    const groups = [[build], [browser], [site], [unit]]`)
  expect(stdout.trim().split('\n').slice(-5)).toEqual([
    expect.stringMatching(/^Check passed: unit /),
    expect.stringMatching(/^Check failed: build /),
    expect.stringMatching(/^Check failed: browser /),
    'Check failed: site (not run, because build failed)',
    '1 passed, 3 failed',
  ])
  expect(status).toBe(1)
})

it('checks that run side by side keep their output apart, and each runs once', () => {
  const { stdout, status } = runChecks(`
    import { writeSync } from 'node:fs'
    const checks = ['a', 'b', 'c'].map((name) => ({ name, async execute(output) {
      writeSync(output, name + ' begins\\n')
      await new Promise(setImmediate)
      writeSync(output, name + ' ends\\n')
      return 0
    } }))
    const groups = [checks, checks]`)
  for (const name of ['a', 'b', 'c']) expect(stdout).toContain(`${name} begins\n${name} ends\n`)
  expect(stdout.match(/begins/g)).toHaveLength(3)
  expect(status).toBe(0)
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

/** Runs the checks in `groups`, which the given code defines. */
function runChecks(code: string) {
  const program = `
    import { runChecks } from './scripts/checks.mjs'
    ${code}
    process.exitCode = await runChecks(groups)`
  return spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
  })
}
