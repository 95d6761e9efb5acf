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

/** The manual has room for more than the dialog, where a label and a unit stand beside each text. */
const words: Record<OptionName, { readonly help: string }> = {
  electionTimeoutMin: {
    help: 'The shortest election timeout (§5.2). It is also the length of a lease: the time for which a leader that has heard from a majority may answer reads without asking the others.',
  },
  electionTimeoutMax: {
    help: 'The longest election timeout. It must not be less than `electionTimeoutMin`.',
  },
  heartbeatInterval: {
    help: 'The time between a leader’s heartbeats. It must be less than `electionTimeoutMin`.',
  },
  ...optionWords,
  sticky: {
    help: 'A server ignores requests for votes if it has heard from its leader within the shortest election timeout (§6; thesis §4.2.3).',
  },
  safeLeases: {
    help: 'A leader gets a lease only if `sticky` is on too. With both on, a server also refuses to vote for the shortest election timeout after a restart, and a new term doesn’t end its refusal early. So no other leader is elected while a lease lasts (thesis §6.4.1).',
  },
  reads: {
    help: 'How a read is answered if the client doesn’t choose a way. `readIndex`: the leader first confirms with a majority that it still leads. `log`: the read goes through the log, like a write. `lease`: the leader answers without asking while its lease lasts, which is safe only if all clocks run at the same rate. `local`: any server answers from its own state, which may be outdated.',
  },
  forward: {
    help: 'A follower answers a `readIndex` or `lease` read itself: it asks the leader for the commit index, and answers once it has applied the log that far (thesis §6.4).',
  },
  backtrack: {
    help: 'How far the leader lowers nextIndex when a follower refuses AppendEntries: `naive` by one entry, `fast` by all entries of the conflicting term (end of §5.3).',
  },
  flow: {
    help: 'Flow control: the leader remembers what it has sent to each follower, and limits how much of that may be unanswered. Without it, every AppendEntries repeats the entries that the follower has not acknowledged yet.',
  },
  maxInflight: {
    help: 'The most AppendEntries to one follower that may be unanswered at a time, if `flow` is on.',
  },
  maxInflightBytes: {
    help: 'If `flow` is on, the leader sends a follower no more entries while this many bytes of entries to it are unanswered.',
  },
  maxEntries: { help: 'The most entries in one AppendEntries, if `flow` is on.' },
  maxAppendBytes: {
    help: 'The most bytes of entries in one AppendEntries. An entry that is larger than this limit is still sent, in a message of its own.',
  },
  maxUncommittedBytes: {
    help: 'The leader refuses a new command if its uncommitted entries would then have more bytes than this. If it has no uncommitted entries, this limit refuses nothing.',
  },
  snapshotThreshold: {
    help: 'A server takes a snapshot when it has applied this many entries since its last one (§7). With 0, the number of entries never causes a snapshot.',
  },
  snapshotThresholdBytes: {
    help: 'A server takes a snapshot when the entries that it has applied since its last one have this many bytes, and are also at least as large as that last snapshot. With 0, the size of entries never causes a snapshot.',
  },
  snapshotTail: {
    help: 'How many of the entries that a new snapshot covers stay in the log, so that a follower that is slightly behind gets entries and not the whole snapshot. Unless `snapshotThresholdBytes` is 0, these entries take up at most a quarter of that many bytes.',
  },
  maxSnapshotPiece: {
    help: 'The most characters of a snapshot in one InstallSnapshot message. A larger snapshot is sent in several messages.',
  },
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
