import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'

import { format } from 'prettier'
import { expect, it } from 'vitest'

import { optionList, paperOptions, type OptionName, type RaftOption } from '../src/core/raft/index'
import { scenarioHeader } from '../src/runtime/scenario/run/first-world'
import { optionWords } from '../src/ui/app/dialogs/settings/option-words'
import { ruleGroups, ruleNames, ruleWords } from '../src/core/raft/rule-table'

const page = 'docs/reference/options-and-rules.md'
const marker = '<!-- The rest is generated: npm run transcripts -- options-reference -->'

const words: Record<OptionName, { readonly help: string }> = {
  electionTimeoutMin: { help: 'The shortest election timeout (§5.2), and the length of a lease.' },
  electionTimeoutMax: { help: 'The longest election timeout; at least the shortest.' },
  heartbeatInterval: {
    help: 'The time between heartbeats; less than the shortest election timeout.',
  },
  ...optionWords,
}

function valuesOf(option: RaftOption): string {
  if (option.type === 'number') return `${option.min} to ${option.max}`
  if (option.type === 'choice') return option.choices.join(', ')
  return option.type === 'time' ? 'microseconds' : 'true, false'
}

function table(
  head: readonly string[],
  rows: readonly (readonly (string | number | boolean)[])[],
): string {
  return [head, head.map(() => '-'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n')
}

it('the reference lists every option and rule as the tables have them', async () => {
  const options = optionList.map(([name, option]) => {
    const off = option.type === 'switch' ? false : 0
    return [
      `\`${name}\``,
      valuesOf(option),
      paperOptions[name] ?? off,
      scenarioHeader.options[name] ?? off,
      words[name].help,
    ]
  })
  const rules = ruleGroups.flatMap((group) => {
    const rows = ruleNames
      .filter((name) => ruleWords[name].group === group)
      .map((name) => {
        const { text, section, protects } = ruleWords[name]
        return [`\`${name}\``, `${text} (${section})`, protects]
      })
    return [`## Rules for ${group}`, table(['Name', 'Rule', 'Protects'], rows)]
  })
  const [introduction] = readFileSync(page, 'utf8').split(marker)
  const parts = [
    introduction,
    marker,
    '## Options',
    table(['Name', 'Values', 'New cluster', 'Scenario', 'Meaning'], options),
    ...rules,
  ]
  const text = await format(parts.join('\n\n'), {
    parser: 'markdown',
    embeddedLanguageFormatting: 'off',
  })
  await expect(text).toMatchFileSnapshot(resolve(page))
})
