import { readFileSync } from 'node:fs'

import * as fc from 'fast-check'
import { afterAll, describe, expect, it, vi } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { refused, type SharedRun, type Opened } from '../../../runtime/recording/shared-run'
import { openLink } from '../../../playground/sharing/read-run-link'
import { openFile, shareAsLink } from '../../../playground/sharing/share-run'
import { scenarioOf } from '../../../runtime/scenario/from-run/run-from'
import { scenarioHeader } from '../../../runtime/scenario/run/first-world'
import type { World } from '../../../core/world/world'
import { logsView, rowView, termRuns } from '../../picture/logs/log-view'

/** Any loop over a log reads its entries, so this many reads mean that a number causes an endless loop. */
const mostLooks = 200_000
const looks = vi.hoisted(() => ({ left: 0 }))
vi.mock(import('../../../core/lib/persistent-list'), async (load) => {
  const list = await load()
  return {
    ...list,
    at: (...of) => {
      if (looks.left-- < 0) throw new Error('too many looks at a log')
      return list.at(...of)
    },
  }
})

// Test files share their modules, so later files may get this mock too.
afterAll(() => void (looks.left = Infinity))

const names = ['format-1-image', 'format-2']
const files = names.map((name) =>
  readFileSync(`src/playground/testing/${name}.raftrun.json`, 'utf8'),
)
const extremes = [2 ** 53 - 1, 2 ** 53 - 2, 2 ** 50, 1e14, 2 ** 32, 2 ** 31, 2 ** 30, 1e6, -1, 0.5]
const extreme = fc.constantFrom(...extremes)

describe('a number that is far too large', () => {
  it('where a log begins, in a file and in a link', async () => {
    const path = ['image', 'servers', 'S1', 'server', 'raft', 'log', 'baseIndex']
    await useIt(await fileWith(files[0] ?? '', ['header', ...path], 2 ** 53 - 2))
    await useIt(await linkWith(path, 2 ** 53 - 2))
  })

  it('anywhere in a file', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...files), fc.nat(), extreme, async (text, place, n) => {
        await useIt(await fileWith(text, oneOf(kindsOfNumbers(JSON.parse(text)), place), n))
      }),
      { numRuns: 60 },
    )
  })

  it('anywhere in the image of a link', async () => {
    const { header } = await imageRun()
    await fc.assert(
      fc.property(fc.nat(), extreme, async (place, n) => {
        await useIt(await linkWith(oneOf(kindsOfNumbers(header), place), n))
      }),
      { numRuns: 60 },
    )
  })
})

type Path = readonly string[]

function fileWith(text: string, path: Path, n: number): Promise<Opened> {
  const changed = JSON.stringify(withNumber(JSON.parse(text), path, n))
  return openFile(new File([changed], 'a.raftrun.json'))
}

async function linkWith(path: Path, n: number): Promise<Opened | null> {
  const run = await imageRun()
  const header = withNumber(run.header, path, n)
  const link = await shareAsLink({ ...run, header, records: [] }).catch(() => null)
  // A number that links can't contain, such as a fraction, is skipped.
  return link === null ? refused('This cannot be written as a link.') : openLink(link)
}

async function imageRun(): Promise<SharedRun> {
  const opened = await openFile(new File([files[0] ?? ''], 'a.raftrun.json'))
  if (opened.type === 'refused') throw new Error(opened.refusal)
  return opened.run
}

/** Draws the run, writes it as a scenario, and lets its servers continue. */
async function useIt(opened: Opened | null): Promise<void> {
  if (opened === null) throw new Error('it is a link')
  if (opened.type === 'refused') return expect(opened.refusal).toMatch(/^[A-Z][^\n]{10,200}\.$/)
  const { run } = opened
  looks.left = mostLooks
  const debug = openDebugger(openSimulatedCluster({ ...scenarioHeader, run: 'empty' }))
  await debug.open(run)
  const { moment } = debug.state()
  if (moment === null) throw new Error('a moment is shown')
  draw(moment.world)
  await scenarioOf(run).catch(unlessEndless)
  await debug.fork().catch(unlessEndless)
  for (let i = 0; i < 5; i++) await debug.request({ type: 'step' }).catch(unlessEndless)
  await debug.close()
}

function draw(world: World): void {
  logsView(world)
  for (const { id, server } of Object.values(world.servers)) {
    rowView(world, id)
    if (server !== null) termRuns(server.raft.log)
  }
}

/** Values that make no sense may also be refused later. */
function unlessEndless(error: unknown): void {
  if (looks.left < 0) throw error
}

function withNumber<T>(value: T, path: Path, n: number): T {
  const change = (old: unknown, [key, ...rest]: Path): unknown => {
    if (key === undefined) return n
    if (Array.isArray(old)) return old.with(Number(key), change(old[Number(key)], rest))
    if (typeof old !== 'object' || old === null) throw new Error(`nothing is at ${path.join('.')}`)
    return { ...old, [key]: change(Reflect.get(old, key), rest) }
  }
  return change(value, path) as T
}

/** The paths to all numbers, one for each kind, whatever server or record they belong to. */
function kindsOfNumbers(value: unknown): readonly Path[] {
  const found = new Map<string, Path>()
  const look = (each: unknown, path: Path) => {
    if (typeof each === 'number') found.set(path.join('.').replace(/\d+/g, '#'), path)
    // Lists and maps calculate their size and digests, so files don't contain those.
    else if (typeof each === 'object' && each !== null && !('root' in each))
      Object.entries(each).forEach(([key, field]) => look(field, [...path, key]))
  }
  look(value, [])
  return [...found.values()]
}

function oneOf(paths: readonly Path[], place: number): Path {
  return paths[place % paths.length] ?? []
}
