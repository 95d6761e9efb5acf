import { readFileSync } from 'node:fs'

import { expect, it } from 'vitest'

import { version } from '../../lib/version'
import { apply } from '../../world/apply'
import { newWorld } from '../../world/new-world'
import { openFile, openLink } from '../sharing/share-run'

/* Never replace these recordings: users have others like them. If one fails, put the change behind a new rule. */
const read = (file: string): string => readFileSync(`src/debug/testing/${file}`, 'utf8')

it.each([
  { kind: 'file', open: () => openFile(new Blob([read('stale-read.raftrun.json')])) },
  { kind: 'link', open: () => openLink(read('stale-read.link.txt').trim()) },
])('a $kind from before echoOnlyWithinTerm still shows its stale read', async ({ open }) => {
  const opened = await open()
  if (opened?.type !== 'opened') throw new Error(opened?.refusal)
  expect(opened.complaints).toEqual([])
  expect(opened.run.records).toHaveLength(75)
  let world = newWorld(opened.run.header)
  const reads = opened.run.records.flatMap((record) => {
    const applied = apply(world, record)
    world = applied.world
    return applied.decisions.filter(({ type }) => type === 'readAnswered')
  })
  expect(reads).toMatchObject([{ key: 'x', mode: 'readIndex', value: '1' }])
})

it('recordings name the version of the package', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8'))).toMatchObject({ version })
})
