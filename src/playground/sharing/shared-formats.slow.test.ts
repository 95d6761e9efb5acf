import { readFileSync } from 'node:fs'

import { describe, expect, it, vi } from 'vitest'

import { apply } from '../../core/world/apply'
import { worldHash } from '../../core/world/hash'
import { newWorld } from '../../core/world/new-world'
import { encodeRunFile } from '../../runtime/recording/run-file'
import type { SharedRun, Opened } from '../../runtime/recording/shared-run'
import { openLink } from './read-run-link'
import { openFile, openRunText, shareAsLink } from './share-run'

/**
 * Other values for all defaults, as if they had changed since the links were made, and an option and a rule
 * that the links don't know.
 */
function changed<T extends object>(defaults: T): T {
  const others = Object.entries(defaults).map(([name, value]: [string, unknown]) => {
    if (typeof value === 'boolean') return [name, !value]
    if (typeof value === 'number') return [name, value + 1]
    return [name, typeof value === 'object' && value !== null ? changed(value) : 'local']
  })
  return { ...Object.fromEntries(others), addedLater: true }
}

vi.mock(import('../../core/raft/index'), async (load) => {
  const { allRules, defaultRaftOptions, ...others } = await load()
  const defaults = { allRules: changed(allRules), defaultRaftOptions: changed(defaultRaftOptions) }
  return { ...others, ...defaults }
})
vi.mock(import('../../core/server/links'), async (load) => {
  const { defaultLinks, ...others } = await load()
  return { ...others, defaultLinks: changed(defaultLinks) }
})
vi.mock(import('../../core/client/client'), async (load) => {
  const { defaultClientOptions, ...others } = await load()
  return { ...others, defaultClientOptions: changed(defaultClientOptions) }
})

/**
 * Made by earlier builds, each as a link and as a file: a first election from the last build with a single
 * branch, a run that begins with an image, and two branches. Never replace them, since users may still have
 * such links.
 */
describe.each([
  { name: 'format-1', version: 1 },
  { name: 'format-1-image', version: 1 },
  { name: 'format-2', version: 2 },
] as const)('what was shared as $name', ({ name, version }) => {
  const link = made(`${name}.link.txt`).trim()
  const text = made(`${name}.raftrun.json`)

  it('says what it said, whatever the defaults are today', async () => {
    const { run, complaints } = opened(await openFile(new File([text], 'old.raftrun.json')))
    expect(complaints).toEqual([])
    expect(JSON.parse(text)).toMatchObject({ header: { options: run.header.options } })
    expect(await openLink(link)).toEqual({ type: 'opened', run, complaints })
  })

  it('is still written like that, so that older pages open it', async () => {
    const { run } = opened(await openFile(new File([text], 'old.raftrun.json')))
    expect(await shareAsLink(run)).toMatch(new RegExp(`^#/run\\?v=${version}&`))
    // Older pages leave out what was added since.
    expect(JSON.parse(encodeRunFile(run))).toMatchObject(JSON.parse(text))
  })
})

/** Five minutes of a real cluster in which nothing happened after its first election. Never replace it, either. */
it('a link of version 3 opens, and leads to the same world', async () => {
  const { run, complaints } = opened(await openLink(made('format-3.link.txt').trim()))
  expect(complaints).toEqual([])
  expect(run.records).toHaveLength(2646)
  let world = newWorld(run.header)
  for (const record of run.records) world = apply(world, record).world
  expect(worldHash(world)).toBe(run.hash)
})

describe('the name of a branch', () => {
  const link = made('format-1.link.txt').trim()

  it('goes along, and changes nothing else', async () => {
    const { run } = opened(await openLink(link))
    const named = { ...run, name: 'a “split” vote, 投票 & más' }
    const again = (await shareAsLink(named)) ?? ''
    expect(again).toMatch(/^#\/run\?v=1&/)
    expect(opened(await openLink(again)).run).toEqual(named)
    expect(opened(await openFile(new File([encodeRunFile(named)], 'a.json'))).run).toEqual(named)
  })

  it.each([
    { text: '%20%0A ', name: null, why: 'nothing that can be seen' },
    { text: 'a%0Ab%E2%80%AEc', name: 'a bc', why: 'what turns the text around it' },
    { text: 'n'.repeat(5000), name: 'n'.repeat(40), why: 'far too much' },
    { text: '%E0%A4%A', name: null, why: 'no text' },
  ])('is bounded: $why', async ({ text, name }) => {
    const { run } = opened(await openLink(link))
    expect(opened(await openLink(`${link}&name=${text}`)).run).toEqual({ ...run, name })
  })
})

it('a link of format 4 and a file of format 3 open whole, with their disks and their gaps', async () => {
  const link = opened(await openLink(made('format-4.link.txt').trim()))
  const file = opened(await openRunText(made('format-3.raftrun.json')))
  expect([link.complaints, file.complaints]).toEqual([[], []])
  expect(link.run.records.map(({ type }) => type)).toEqual(expect.arrayContaining(['disk', 'skip']))
  expect(file.run.records).toEqual(link.run.records)
})

it('a link of format 4 opens whole with the elections of a minority left out', async () => {
  const { run, complaints } = opened(await openLink(made('format-4-votes.link.txt').trim()))
  const skipped = run.records.flatMap((record) => (record.type === 'skip' ? record.servers : []))
  expect(complaints).toEqual([])
  expect(skipped.some(({ hardState }) => hardState !== undefined)).toBe(true)
})

describe('a run with a command sent once and a message dropped in advance', () => {
  const link = made('format-4-gestures.link.txt').trim()

  it('opens whole', async () => {
    const { run, complaints } = opened(await openLink(link))
    expect(complaints).toEqual([])
    let world = newWorld(run.header)
    for (const record of run.records) world = apply(world, record).world
    expect(worldHash(world)).toBe(run.hash)
  })

  it.each(['isOnce', 'dropsNext'])('needs the latest format for %s alone', async (field) => {
    const { run } = opened(await openLink(link))
    const records = run.records.filter((record) => JSON.stringify(record).includes(field))
    expect(JSON.parse(encodeRunFile({ ...run, records }))).toMatchObject({ format: 3 })
    expect(JSON.parse(encodeRunFile({ ...run, records: [] }))).toMatchObject({ format: 1 })
  })
})

it('a link of a failed test opens with the test’s steps', async () => {
  const { run, complaints } = opened(await openLink(made('failed-test.link.txt').trim()))
  expect(complaints).toEqual([])
  expect(run.testSteps).toHaveLength(6)
  expect(run.testSteps?.[1]).toEqual({ event: 9, text: 'hidden-violation.spec.ts:8 timeout S1' })
})

function made(file: string): string {
  return readFileSync(`src/playground/testing/${file}`, 'utf8')
}

function opened(found: Opened | null): { run: SharedRun; complaints: readonly string[] } {
  if (found?.type !== 'opened') throw new Error(found?.refusal ?? 'no link')
  return found
}
