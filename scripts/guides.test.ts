import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

import { expect, it, onTestFinished } from 'vitest'

import { hasBash, runPage } from './guides.mjs'
import { root } from './install.mjs'

const read = (path: string) => readFileSync(join(root, path), 'utf8')
const block = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\`\n\n`
const sh = (text: string) => block('sh', text)

it.runIf(hasBash()).each([
  ['a file of the page', block('raft title="a.raft"', 'hb') + sh('grep hb a.raft'), 'passed'],
  ['a file that only a clone has', sh('cat examples/go/trace.go'), 'failed'],
  ['the same beside a placeholder', sh('cp examples/go/trace.go /path/to/lab'), 'failed'],
  ['an installed file beside a placeholder', sh('cp node_modules/vite your-lab'), 'skipped'],
  ['a placeholder in a comment', sh('false  # or your-node'), 'failed'],
  ['announced exit codes', sh('false  # exits with 1\ntrue  # exits with 1'), 'passed failed'],
  ['scripts of the clone', sh('UPDATE=1 npm run unit\nnpm run gone'), 'skipped failed'],
  ['a continued line', sh('# Compare:\ntest 1 \\\n  = 1'), 'passed'],
  ['true output', sh('true\necho one two') + block('text', 'one'), 'passed passed'],
  ['stale output', sh('echo one') + block('text', 'two'), 'failed'],
])('a guide with %s', (_, page, outcomes) => {
  const folder = mkdtempSync(join(tmpdir(), 'raft-guide-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  expect(runPage(page, root, folder).map(({ outcome }) => outcome)).toEqual(outcomes.split(' '))
})

it('the README’s kit test is a part of the example, which `npm run example` runs', () => {
  const [, code = ''] = /```ts\n([^]+?)```/u.exec(read('README.md')) ?? expect.fail()
  for (const part of code.split('\n\n'))
    expect(read('examples/playwright/tests/failover.spec.ts')).toContain(part)
})

it.each(['install', 'playwright'])('the guide %s names this version’s packed file', (guide) => {
  const { version } = JSON.parse(read('package.json'))
  const names = read(`docs/guide/${guide}.md`).match(/raft-playground-\S+\.tgz/gu)
  expect(names).toEqual([`raft-playground-${version}.tgz`])
})
