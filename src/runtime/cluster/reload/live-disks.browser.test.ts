import { afterEach, describe, expect, it } from 'vitest'

import { emptyDisk } from '../../../core/server/disk'
import { databaseName, databaseNames, spillName } from '../../adapters/disk/database-indexeddb'
import { readDatabase, writeDisk } from '../../adapters/disk/disk-indexeddb'
import { createIndexedDbNote, noteName } from '../../adapters/note-indexeddb'
import { createIndexedDbSpill } from '../../adapters/spill-indexeddb'
import { term } from '../../../core/raft/index'
import { openLiveDisks, type LiveDisks } from './live-disks'
import { clusterFromSettings, defaultSettings } from './settings'

let cluster = ''
let opened: LiveDisks[] = []

/** Opens the cluster as a new page does after the previous one was killed. */
async function open(): Promise<LiveDisks> {
  const disks = await openLiveDisks(cluster)
  opened.push(disks)
  return disks
}

function kill(): void {
  for (const disks of opened.splice(0)) disks.close()
}

async function openNew(): Promise<LiveDisks> {
  cluster = `disks-${crypto.randomUUID()}`
  return open()
}

afterEach(kill)

const living = (disks: string) => clusterFromSettings(disks, defaultSettings)

/** Three servers write their terms. */
async function write(disks: string): Promise<void> {
  const disk = { ...emptyDisk, serial: 1, currentTerm: term(7) }
  await Promise.all(['S1', 'S2', 'S3'].map((id) => writeDisk(disks, id, disk)))
}

/** The servers that have databases, in this cluster and in others whose names begin with its name. */
async function written(): Promise<readonly string[]> {
  const names = (await databaseNames()) ?? []
  const ofServers = names.filter((name) => name.startsWith(`raft/${cluster}`) && /S\d$/.test(name))
  return [...new Set(ofServers.map((name) => name.slice('raft/'.length, -'/S1'.length)))].toSorted()
}

async function note(): Promise<unknown> {
  const store = createIndexedDbNote(cluster)
  const found = await store.load()
  store.close()
  return found
}

async function saveNote(saved: unknown): Promise<void> {
  const store = createIndexedDbNote(cluster)
  await store.save(saved)
  store.close()
}

/** Simulates a browser that can't list its databases, like some before 2024. */
async function inAnOldBrowser(then: () => Promise<void>): Promise<void> {
  Object.defineProperty(indexedDB, 'databases', { value: undefined, configurable: true })
  try {
    await then()
  } finally {
    Reflect.deleteProperty(indexedDB, 'databases')
  }
}

describe('the disks of a live cluster', () => {
  it('are those of its own name where nothing is noted, and they stay', async () => {
    const disks = await openNew()
    await write(cluster)
    expect(disks.own()).toBeNull()
    await disks.sweep()
    expect(await written()).toEqual([cluster])
    expect((await readDatabase(cluster, 'S1')).rows).toMatchObject([
      { text: 'term 7, no vote' },
      {},
    ])
  })

  it('stay while other runs take its place, whose own go once they are left', async () => {
    const disks = await openNew()
    const [own, a, b] = [`${cluster}/own`, `${cluster}/a`, `${cluster}/b`] as const
    disks.announce(own)
    await write(own)
    await disks.keep(living(own))
    for (const run of [a, b]) {
      disks.announce(run)
      await write(run)
    }
    await disks.remove([a])
    expect(await written()).toEqual([b, own])
    kill()

    const found = await open()
    expect(found.own()).toEqual(living(own))
    await found.sweep()
    expect(await written()).toEqual([own])
    expect(await note()).toMatchObject({ living: living(own), disks: [own] })
  })

  it('are the next where a page is killed before those of before are deleted', async () => {
    await openNew()
    const next = `${cluster}/a`
    await write(cluster)
    await write(next)
    await saveNote({ living: living(next), disks: [cluster, next] })
    kill()

    const found = await open()
    expect(found.own()).toEqual(living(next))
    expect(await written()).toEqual([cluster, next])
    await found.sweep()
    expect(await written()).toEqual([next])
  })

  it('of a former own branch stay until they are deleted, or the branch has new ones', async () => {
    const disks = await openNew()
    const [a, b, c] = [`${cluster}/a`, `${cluster}/b`, `${cluster}/c`] as const
    await write(cluster)
    await disks.setOwnBranch('first')
    for (const run of [a, b]) await write(run)
    await disks.handOver(living(cluster), living(a), 'second')
    await disks.handOver(living(a), living(b), 'third')
    kill()

    const found = await open()
    await found.sweep()
    await found.makeRoomFor(b)
    expect([found.ownBranch(), await written()]).toEqual(['third', [cluster, a, b]])
    await write(c)
    await found.handOver(living(b), living(c), 'first')
    await found.deleteFormer('second')
    expect(found.formers()).toMatchObject([{ branch: 'third', cluster: living(b) }])
    await expect.poll(written).toEqual([b, c])
  })

  it('do not go while a run that began on this page is not noted yet', async () => {
    const disks = await openNew()
    await write(cluster)
    disks.announce(`${cluster}/a`)
    await write(`${cluster}/a`)
    await disks.sweep()
    expect(await written()).toEqual([cluster, `${cluster}/a`])
  })

  it('are found by their list where the browser does not tell which there are', async () => {
    const disks = await openNew()
    const [a, b] = [`${cluster}/a`, `${cluster}/b`] as const
    for (const run of [a, b]) {
      disks.announce(run)
      await write(run)
    }
    await write(cluster)
    await saveNote({ living: living(a), disks: [cluster, a, b] })
    kill()
    await inAnOldBrowser(async () => (await open()).sweep())
    expect(await written()).toEqual([a])
    expect(await note()).toMatchObject({ living: living(a), disks: [a] })
  })

  it('of other clusters are left alone, and so is what is no disk of a server', async () => {
    const disks = await openNew()
    const other = `${cluster}-2`
    await write(`${cluster}/forgotten`)
    await write(`${other}/run`)
    await write(other)
    disks.announce(`${cluster}/a`)
    await write(`${cluster}/a`)
    await disks.keep(living(`${cluster}/a`))
    await disks.remove([cluster])
    kill()
    const found = await open()
    await found.sweep()
    expect(await written()).toEqual([other, `${other}/run`, `${cluster}/a`].toSorted())
    expect(await databaseNames()).toContain(noteName(cluster))
  })

  it('give way to a new cluster where there is no room for its note', async () => {
    const disks = await openNew()
    const [next, spill] = [`${cluster}/a`, createIndexedDbSpill(spillName(cluster))]
    spill.write('run', 1, [1])
    expect(await spill.read('run', 1, 1)).toEqual([1])
    await expect.poll(databaseNames).toContain(spillName(cluster))
    spill.close()
    await write(cluster)
    disks.announce(next)
    await write(next)
    await disks.makeRoomFor(next)
    expect(await written()).toEqual([next])
    expect(await databaseNames()).not.toContain(spillName(cluster))
  })

  it.each([
    { why: 'it is damaged', damaged: () => 'x' },
    { why: 'it lacks a field', damaged: () => ({ living: {}, disks: [] }) },
    { why: 'it speaks of another cluster', damaged: () => ({ living: null, disks: ['other'] }) },
    {
      why: 'another cluster lives in it',
      damaged: () => ({ living: living('other/a'), disks: [cluster] }),
    },
  ])('all stay where the note cannot be trusted: $why', async ({ damaged }) => {
    await openNew()
    await write(cluster)
    await write(`${cluster}/a`)
    await saveNote(damaged())
    kill()
    const found = await open()
    expect(found.own()).toBeNull()
    await found.sweep()
    expect(await written()).toEqual([cluster, `${cluster}/a`])
  })

  it('are not opened where the note is of a newer version, and it says so', async () => {
    await openNew()
    kill()
    await new Promise((resolve, reject) => {
      const request = indexedDB.open(databaseName(cluster, 'note'), 99)
      request.onerror = reject
      request.onsuccess = () => resolve(request.result.close())
    })
    await expect(open()).rejects.toThrow(
      'The database was written by a newer version of this page.',
    )
  })
})
