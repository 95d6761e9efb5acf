import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { clientHistoryFrom, foldClients, historyOf } from '../../linearizability/client-history'
import { checkLinearizability } from '../../linearizability/linearizability'
import { version } from '../../core/lib/version'
import { apply } from '../../core/world/apply'
import { newWorld } from '../../core/world/new-world'
import { openLink } from './read-run-link'
import { openFile, shareAsLink } from './share-run'
import { encodeRunFile } from '../../runtime/recording/run-file'

/* Never replace these recordings: users have others like them. If one fails, put the change behind a new rule. */
const read = (file: string): string => readFileSync(`src/playground/testing/${file}`, 'utf8')

it.each([
  { kind: 'file', open: () => openFile(new Blob([read('stale-read.raftrun.json')])) },
  { kind: 'link', open: () => openLink(read('stale-read.link.txt').trim()) },
])('a $kind from before echoOnlyWithinTerm still shows its stale read', async ({ open }) => {
  const opened = await open()
  if (opened?.type !== 'opened') throw new Error(opened?.refusal)
  expect(opened.complaints).toEqual([])
  expect(opened.run.records).toHaveLength(75)
  let world = newWorld(opened.run.header)
  let history = clientHistoryFrom(world)
  const reads = opened.run.records.flatMap((record) => {
    const applied = apply(world, record)
    world = applied.world
    history = foldClients(history, { record, applied })
    return applied.decisions.filter(({ type }) => type === 'readAnswered')
  })
  expect(reads).toMatchObject([{ key: 'x', mode: 'readIndex', value: '1' }])
  expect(checkLinearizability(historyOf(history))).toMatchObject({ type: 'illegal', key: 'x' })
  // A branch is kept as a file. Neither that nor a new link may add today's rules.
  expect(await openFile(new Blob([encodeRunFile(opened.run)]))).toEqual(opened)
  expect(await openLink((await shareAsLink(opened.run)) ?? '')).toEqual(opened)
})

/** Fuzzed runs with crashes, partitions, snapshots, transfers and membership changes, from earlier versions. */
const fuzzedRuns = read('faults.links.txt').trim().split(/\s+/)

it.each([...fuzzedRuns.entries()])(
  'fuzzed run %i still folds to the same hashes',
  async (_, link) => {
    expect(await openLink(link)).toMatchObject({ type: 'opened', complaints: [] })
  },
)

it('recordings name the version of the package', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8'))).toMatchObject({ version })
})
