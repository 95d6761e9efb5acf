import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'

import { expect, it } from 'vitest'

const heading = '## Reference\n'

/** Members whose comment ends in this sentence get a section of their own, whose title says it once. */
const onlyPaused = ' Only while time is paused.'

/** The parts of the reference: a title, and the members of an interface or an object in a file. */
const kitParts = [
  ['Options: `test.use({ raft: { … } })`', 'kit/playwright/index.ts', 'interface ClusterOptions {'],
  ['Fixtures', 'kit/playwright/index.ts', 'interface ClusterFixtures {'],
  ['`cluster`: faults', 'kit/playwright/faults.ts', 'interface Faults {'],
  ['`cluster`: servers', 'kit/playwright/servers.ts', 'interface ServerFinder {'],
  ['`cluster`: the whole', 'kit/playwright/cluster.ts', '    ServerFinder {'],
  [
    '`cluster`: messages, while time is paused',
    'kit/playwright/cluster.ts',
    'interface Messages {',
  ],
  ['`cluster`: your own page', 'kit/playwright/routes.ts', 'interface Routes {'],
  ['Load options', 'kit/playwright/load.ts', 'interface LoadOptions {'],
  ['A load', 'kit/playwright/load.ts', 'class Load {'],
  ['A fault', 'kit/playwright/faults.ts', 'interface Fault '],
  ['A hold', 'kit/playwright/hold.ts', 'interface Hold '],
  ['`expect(cluster)`', 'kit/playwright/matchers.ts', 'const matchers = {'],
] as const

const raftParts = [
  ['The cluster', 'src/playground/api/window-raft.ts', 'interface RaftApi '],
  ['Commands', 'src/playground/api/requests-by-name.ts', 'interface Commands<'],
  ['Actions', 'src/playground/api/requests-by-name.ts', 'interface Actions<'],
  ['Time and branches', 'src/playground/api/debug-by-name.ts', 'interface DebugByName '],
  ['Runs and stored clusters', 'src/playground/api/runs-by-name.ts', 'interface RunsByName '],
  ['`debug`', 'src/playground/api/raft-debug.ts', 'interface RaftDebug '],
  ['`state()`', 'src/playground/api/snapshot.ts', 'interface RaftState '],
  ['`state().servers[i]`', 'src/playground/api/server-state.ts', 'interface ServerState '],
  ['`outlook()`', 'src/playground/api/outlook.ts', 'interface RaftOutlook '],
] as const

it.each([
  ['playwright-kit', () => sectionsOf(kitParts)],
  ['window-raft', () => sectionsOf(raftParts)],
])('the reference of %s matches the source', async (name, generate) => {
  const document = `docs/reference/${name}.md`
  const written = readFileSync(document, 'utf8')
  const whole = written.slice(0, written.indexOf(heading) + heading.length) + generate().join('')
  await expect(whole).toMatchFileSnapshot(resolve(document))
})

function section(title: string, items: readonly string[]): string {
  expect(items.length, title).toBeGreaterThan(1)
  return `\n### ${title}\n\n${items.map((item) => `- ${item}\n`).join('')}`
}

function sectionsOf(parts: readonly (readonly [string, string, string])[]): readonly string[] {
  return parts.flatMap(([title, file, begin]) => {
    const members = membersOf(readFileSync(file, 'utf8'), begin)
    const always = members.filter((member) => !member.endsWith(onlyPaused))
    if (always.length === members.length) return [section(title, members)]
    const paused = members
      .filter((member) => member.endsWith(onlyPaused))
      .map((member) => member.slice(0, -onlyPaused.length))
    return [section(title, always), section(`${title}, only while time is paused`, paused)]
  })
}

/** Each member as `name(parameters)` and its comment. */
function membersOf(text: string, begin: string): readonly string[] {
  expect(text).toContain(begin)
  const start = text.indexOf('{\n', text.indexOf(begin)) + 1
  const body = text.slice(start, text.indexOf('\n}', start))
  const pattern =
    /\n {2}(?:\/\*\*((?:(?!\*\/)[^])*)\*\/\n {2})?(?:async |readonly )?(\w+\??)(?:<\w+>)?(\(|:)/g
  return [...body.matchAll(pattern)].map(
    ({ index, 0: match, 1: comment = '', 2: name = '', 3: sign }) => {
      const words = comment.replaceAll(/\s*\n\s*\*?\s*/g, ' ').trim()
      const parameters = sign === '(' ? parametersAfter(body, index + match.length) : ''
      expect.soft(words, `${name} needs a doc comment`).not.toBe('')
      return `\`${name}${parameters}\`: ${words}`
    },
  )
}

/** The names of the parameters, up to the closing bracket: `(key, value, options?)`. */
function parametersAfter(text: string, from: number): string {
  const found: string[] = []
  let [depth, start, end] = [1, from, from]
  for (; depth > 0; end++) {
    const sign = text[end] ?? ')'
    const isEnd = depth === 1 && (sign === ',' || sign === ')')
    if (isEnd) found.push(text.slice(start, end).trim())
    if (isEnd) start = end + 1
    if ('([{<'.includes(sign)) depth++
    if (')]}'.includes(sign) || (sign === '>' && text[end - 1] !== '=')) depth--
  }
  const names = found.filter((each) => each !== '' && !each.startsWith('cluster: '))
  return `(${names.map((each) => each.replace(/:[^]*/, each.includes(' = ') ? '?' : '')).join(', ')})`
}
