import { describe, expect, it } from 'vitest'

import { serverId } from '../../../../core/raft/index'
import type { World } from '../../../../core/world/world'
import { openSimulatedCluster } from '../../../../runtime/cluster/simulated/simulated-cluster'
import { parseScenario } from '../../../../runtime/scenario/language/parse'
import { scenarioHeader } from '../../../../runtime/scenario/run/first-world'
import { runScenario } from '../../../../runtime/scenario/run/run'
import { usualSpec } from '../../../parts/picture-context'
import { openStores } from '../../../parts/stores'
import { logChange, tearOf } from './log-changes'
import { piecesOf, rowsOf } from './log-rows'
import type { Piece } from '../logs-model'
import { logsView } from '../log-view'
import { steadyWorlds } from './use-logs'

/** S1 leads term 3. S2 lacks an entry, and S3 has two stale ones. */
const start = `cluster S1 S2 S3
node S1 role=leader term=3 vote=S1 log=1:x~1,3:x~2 commit=1
node S2 term=3 vote=S1 log=1:x~1 commit=1
node S3 term=2 log=1:x~1,2:z~8,2:z~9 commit=1
ready`
const repaired = 'hb S1; settle; hb S1; settle'
const s3 = serverId('S3')

async function after(lines: string): Promise<World> {
  const parsed = parseScenario(`${start}\n${lines.replaceAll('; ', '\n')}`)
  if (parsed.type === 'bad') throw new Error(parsed.errors[0]?.sentence)
  const { cluster, clusterStore } = openStores(openSimulatedCluster(scenarioHeader), {})
  expect((await runScenario(parsed.scenario, cluster)).failures).toEqual([])
  const { world } = clusterStore.getState()
  if (world === null) throw new Error('no world')
  return world
}

describe('what has changed', () => {
  it('is the new, the committed and the replaced entries', async () => {
    const [was, is] = [await after(''), await after(repaired)]
    const changes = ['S1', 'S2', 'S3'].map((id) => logChange(was, is, serverId(id)))
    expect(changes).toMatchObject([
      { firstNew: 3, committed: [1, 2], gone: null },
      { firstNew: 2, committed: [1, 2], gone: null },
      { firstNew: 2, committed: [1, 2], gone: { first: 2 } },
    ])
  })

  it('is not the whole log of a restarted server that learns again what is committed', async () => {
    const restarted = `${repaired}; put A y=1 @S1; put B y=2 @S1; settle; crash S3; restart S3`
    const [was, is] = [await after(restarted), await after(`${restarted}; ${repaired}`)]
    expect(logChange(was, is, s3)).toMatchObject({ firstNew: 5, committed: [4, 4] })
  })

  it('is nothing without the earlier world', async () => {
    expect(logChange(null, await after(repaired), s3)).toMatchObject({
      firstNew: Infinity,
      gone: null,
    })
  })

  it('has every try of a command that a snapshot replaces, also those before its index', async () => {
    const tries = ['a', 'b', 'c', 'd'].map((name) => `put c1.${name} y=1 @S1 seq=1`).join('; ')
    const cut = `${repaired}; part S1|S2,S3; ${tries}; settle; timeout S2; settle`
    const compacted = `${cut}; put B z=1 @S2; settle; put C z=2 @S2; settle; snapshot S2`
    const [was, is] = [await after(compacted), await after(`${compacted}; heal; hb S2; settle`)]
    expect(logChange(was, is, serverId('S1')).gone?.first).toBe(3)
  })

  it('has no ghost of entries that went into a snapshot', async () => {
    const [was, is] = [await after(repaired), await after(`${repaired}; snapshot S3`)]
    expect(logChange(was, is, s3)).toMatchObject({ isSnapshotNew: true, gone: null })
    expect(logChange(is, is, s3).isSnapshotNew).toBe(false)
  })

  it.each([
    [repaired, 3, 'z=8 z=9 were at index 2–3'],
    [repaired, 1, 'z=8 2 entries were at index 2–3'],
    ['crash S3 lose=1', 3, ''],
    ['crash S3 erase', 1, ''],
    ['crash S3 tear', 3, 'torn record'],
    ['crash S3; restart S3', 3, ''],
  ])('after “%s”, with room for %i ghosts, reads “%s”', async (lines, room, words) => {
    const [was, is] = [await after(''), await after(lines)]
    const { ghosts = [], lines: note = [] } =
      rowsOf(is, was, logsView(is), usualSpec, room)[2]?.aside ?? {}
    expect([...ghosts.map(({ text }) => text), ...note].join(' ')).toBe(words)
  })
})

const written = `${repaired}; put A y=1 @S1; settle`

/** The pieces that pass a test, such as `S3:2 x=2`, when the lines `step` follow the lines `earlier`. */
async function piecesAfter(
  earlier: string,
  step: string,
  test: (piece: Piece) => boolean,
  spec = usualSpec,
) {
  const [was, is] = [await after(earlier), await after(`${earlier}; ${step}`)]
  const view = logsView(is)
  const columns = [1, 2, 3, 4, 5].map((i) => ({ type: 'entries', index: i }) as const)
  return rowsOf(is, was, view, spec, 3).flatMap((row) =>
    piecesOf(row, columns, [], view, spec)
      .filter(test)
      .map(({ first, text }) => `${row.id}:${first} ${text}`),
  )
}

it.each([
  ['crash S3 lose=1', ['S3:3 z=9']],
  ['crash S3 erase', ['S3:1 x=1', 'S3:2 z=8', 'S3:3 z=9']],
  [repaired, []],
])('after “%s”, the ghosts %j stand in their own columns', async (step, ghosts) => {
  expect(await piecesAfter('', step, ({ type }) => type === 'ghost')).toEqual(ghosts)
})

it.each([
  [
    'not an earlier commit that reaches a follower',
    `${repaired}; put A y=1 @S1; settle`,
    'put B y=2 @S1; settle',
    ['S1:4 y=2', 'S2:4 y=2', 'S3:4 y=2'],
  ],
  [
    'not the no-op before a command',
    repaired,
    'opt noop=true; crash S1; restart S1; crash S2; restart S2; timeout S2; settle; put A y=2 @S2; settle',
    ['S1:4 y=2', 'S2:4 y=2', 'S3:4 y=2'],
  ],
  [
    'only what arrives in a catch-up',
    `${repaired}; crash S3; put A y=1 @S1; settle; hb S1; settle`,
    `restart S3; ${repaired}`,
    ['S3:3 y=1'],
  ],
])('a step outlines %s', async (_, earlier, step, outlined) => {
  expect(await piecesAfter(earlier, step, ({ isNew }) => isNew === true)).toEqual(outlined)
})

it.each([
  ['put B y=2 @S1; settle', ['S1:4 y=2', 'S2:4 y=2', 'S3:4 y=2']],
  ['hb S1; settle', ['S2:3 y=1', 'S3:3 y=1']],
])('a lesson’s step “%s” outlines %j', async (step, outlined) => {
  const inLesson = { ...usualSpec, kind: 'writtenLesson' } as const
  expect(await piecesAfter(written, step, ({ isNew }) => isNew === true, inLesson)).toEqual(
    outlined,
  )
})

it('a retry is outlined when its command is committed, and before that only beside the sessions', async () => {
  const [waiting, retry] = [`${repaired}; put A y=1 @S1`, 'put A.2 y=1 @S1 seq=1']
  const outlined = (step: string, spec = usualSpec) =>
    piecesAfter(waiting, step, ({ isNew }) => isNew === true, spec)
  const inLesson = { ...usualSpec, kind: 'writtenLesson' } as const
  expect(await outlined(`${retry}; crash S3`)).toEqual([])
  expect(await outlined(`${retry}; crash S3`, inLesson)).toEqual([])
  const replaced = 'part S1|S2,S3; timeout S2; settle; put B y=2 @S2; settle'
  expect(await outlined(`${retry}; ${replaced}`, inLesson)).toEqual(['S2:3 y=2', 'S3:3 y=2'])
  expect(await outlined(`${retry}; settle`, inLesson)).toContain('S1:4 y=1 again')
  expect(await outlined(retry, { ...inLesson, parts: new Set(['sessions']) })).toEqual([
    'S1:4 y=1 again',
  ])
})

it('a retry is outlined when it is all that a server catches up on', async () => {
  const committed = `${repaired}; put A y=1 @S1; settle; ${repaired}`
  const missed = `${committed}; part S1,S2|S3; put A.2 y=1 @S1 seq=1; settle; ${repaired}`
  const outlined = await piecesAfter(missed, `heal; ${repaired}`, ({ isNew }) => isNew === true)
  expect(outlined).toEqual(['S3:4 y=1 again'])
})

it('an entry whose write is unfinished has no ghost', async () => {
  const writing = `${repaired}; put A y=1 @S1; opt disk=hand; deliver AE S1>S3`
  const [was, is] = [await after(writing), await after(`${writing}; crash S3`)]
  const row = rowsOf(is, was, logsView(is), usualSpec, 3)[2]
  expect(row?.aside).toEqual({ ghosts: [], lines: ['unfinished', 'write'] })
})

it.each([
  ['crash S3', undefined],
  [`${repaired}; put A y=1 @S1; opt disk=hand; deliver AE S1>S3; crash S3`, 3],
])('after “%s”, the entries from %s on are unfinished', async (lines, first) => {
  const slot = (await after(lines)).servers[s3]
  expect(slot && tearOf(slot)?.first).toBe(first)
})

it.each([
  ['the disk that the run began with', 'hb S1', 'record', 1],
  ['a replacement', repaired, 'record', 2],
  ['one entry', written, 'record', 3],
  [
    'two entries',
    `${repaired}; crash S3; put A y=1 @S1; put B y=2 @S1; settle; restart S3; ${repaired}`,
    'record',
    3,
  ],
  ['a snapshot', `${written}; snapshot S3`, 'snapshot', Infinity],
  ['a vote', `${written}; timeout S3`, 'term and vote', Infinity],
])('a tear of %s marks the entries that the restart loses', async (_, lines, name, first) => {
  const torn = (await after(`${lines}; crash S3 tear`)).servers[s3] ?? expect.unreachable()
  expect(tearOf(torn)).toMatchObject({ first, words: ['torn', name] })
  // A server does not start without its term and vote.
  if (name === 'term and vote') return
  const restarted = await after(`${lines}; crash S3 tear; restart S3`)
  const { gone } = logChange({ ...restarted, servers: { [s3]: torn } }, restarted, s3)
  expect(gone?.first ?? Infinity).toBe(first)
})

it('the logs keep their world through heartbeats, but not through a write', async () => {
  const { cluster, clusterStore } = openStores(openSimulatedCluster(scenarioHeader), {})
  const parsed = parseScenario(
    `${start}; ${repaired}; ${repaired}; put A y=1 @S1`.replaceAll('; ', '\n'),
  )
  if (parsed.type === 'bad') throw new Error('bad scenario')
  const steady = steadyWorlds()
  const drawn = new Map<number, World | null>()
  await runScenario(parsed.scenario, cluster, {
    before: async () => true,
    after: ({ number }) => void drawn.set(number, steady(clusterStore.getState().world)),
  })
  expect(drawn.get(9)).not.toBe(drawn.get(5))
  expect(drawn.get(13)).toBe(drawn.get(9))
  expect(drawn.get(14)).not.toBe(drawn.get(13))
})
