import { readFileSync, writeFileSync } from 'node:fs'

import { expect, it } from 'vitest'

const document = 'docs/reference/playwright-kit.md'
const heading = '## Reference\n'

/** The parts of the reference: a title, and the members of an interface or an object in a file. */
const parts = [
  ['Options: `test.use({ raft: { … } })`', 'kit/playwright/index.ts', 'interface ClusterOptions {'],
  ['Fixtures', 'kit/playwright/index.ts', 'interface ClusterFixtures {'],
  ['`cluster`: commands', 'src/api/requests-by-name.ts', 'interface Commands<Answer> {'],
  ['`cluster`: faults', 'kit/playwright/faults.ts', 'interface Faults {'],
  ['`cluster`: servers', 'kit/playwright/servers.ts', 'interface Finding {'],
  ['`cluster`: the whole', 'kit/playwright/cluster.ts', '    Finding {'],
  [
    '`cluster`: messages, while time is stopped',
    'kit/playwright/cluster.ts',
    'interface Messages {',
  ],
  ['`cluster`: all other requests', 'src/api/requests-by-name.ts', 'interface Actions {'],
  ['`expect(cluster)`', 'kit/playwright/matchers.ts', 'base.extend({'],
] as const

it('the reference is made of the doc comments; `UPDATE=1` writes it anew', () => {
  const written = readFileSync(document, 'utf8')
  const intro = written.slice(0, written.indexOf(heading) + heading.length)
  const known = new Set<string>()
  const made = parts.map(([title, file, begin]) => {
    // The kit has functions of its own in place of some of the page's.
    const members = membersOf(readFileSync(file, 'utf8'), begin).filter(
      ({ name }) => !known.has(name),
    )
    expect(members.length, begin).toBeGreaterThan(1)
    for (const { name } of members) known.add(name)
    return `\n### ${title}\n\n${members.map(({ text }) => `- ${text}\n`).join('')}`
  })
  const whole = `${intro}${made.join('')}`
  if (process.env['UPDATE'] === '1') writeFileSync(document, whole)
  expect(written).toBe(whole)
})

interface Member {
  readonly name: string
  /** `name(parameters)` and its comment. */
  readonly text: string
}

function membersOf(text: string, begin: string): readonly Member[] {
  const start = text.indexOf(begin) + begin.length
  const body = text.slice(start, text.indexOf('\n}', start))
  const pattern =
    /\n {2}(?:\/\*\*((?:(?!\*\/)[^])*)\*\/\n {2})?(?:async |readonly )?(\w+\??)(\(|:)/g
  return [...body.matchAll(pattern)].map(
    ({ index, 0: match, 1: comment = '', 2: name = '', 3: sign }) => {
      const words = comment.replaceAll(/\s*\n\s*\*?\s*/g, ' ').trim()
      const parameters = sign === '(' ? parametersAfter(body, index + match.length) : ''
      return { name, text: `\`${name}${parameters}\`${words === '' ? '' : `: ${words}`}` }
    },
  )
}

/** The names of the parameters, up to the closing bracket: `(key, value, { on })`. */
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
  return `(${names.map((each) => /^(\{.*?\}|[^:]+)/.exec(each)?.[1] ?? each).join(', ')})`
}
