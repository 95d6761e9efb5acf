import { describe, expect, it } from 'vitest'

import { serverId } from '../../core/raft/index'
import { messageId } from '../../core/server/messages'
import type { Request } from '../../core/world/request'
import { sampleChange } from '../../core/world/testing/sample-change'
import { checkRequest } from '../../core/world/validate'
import { actionsByName, commandsByName, type Actions, type Commands } from './requests-by-name'

type ByName = Actions & Commands<unknown>

const id = messageId(serverId('S1'), 1, 1, 0, 0)
const rule = { lossPercent: 0, duplicatePercent: 0, delayMinMs: 1, delayMaxMs: 2 }

/** Calls every function once, with typical arguments. */
const calls: Readonly<Record<Request['type'], (raft: ByName) => unknown>> = {
  put: (raft) => raft.put('x', '1'),
  get: (raft) => raft.get('x', 'S2', 'local'),
  append: (raft) => raft.append('x', '1'),
  delete: (raft) => raft.delete('x'),
  cas: (raft) => raft.cas('x', null, '1'),
  increment: (raft) => raft.increment('x'),
  exists: (raft) => raft.exists('x', 'S2'),
  crash: (raft) => raft.crash('S1', { type: 'loseVote' }),
  restart: (raft) => raft.restart('S1'),
  freeze: (raft) => raft.freeze('S1'),
  thaw: (raft) => raft.thaw('S1'),
  cut: (raft) => raft.cut('S1', 'S2'),
  heal: (raft) => raft.heal(),
  partition: (raft) => raft.partition(['S1'], ['S2', 'S3']),
  link: (raft) => raft.link({ type: 'servers' }, rule),
  pause: (raft) => raft.pause(),
  play: (raft) => raft.play(),
  setSpeed: (raft) => raft.setSpeed(0.05),
  timeout: (raft) => raft.timeout('S1'),
  register: (raft) => raft.register('A', 'S1', 2),
  transfer: (raft) => raft.transfer('S2'),
  addServer: (raft) => raft.addServer(),
  promote: (raft) => raft.promote('S6'),
  demote: (raft) => raft.demote('S6'),
  removeServer: (raft) => raft.removeServer('S2'),
  changeVoters: (raft) => raft.changeVoters(['S1', 'S4', 'S5']),
  setConfiguration: (raft) => raft.setConfiguration(['S1'], ['S1', 'S2']),
  snapshot: (raft) => raft.snapshot('S1'),
  disk: (raft) => raft.disk('S1', 20),
  dropNext: (raft) => raft.dropNext('S1'),
  skewClock: (raft) => raft.skewClock('S1', 1.5),
  setOptions: (raft) => raft.setOptions({ preVote: false }),
  setRule: (raft) => raft.setRule('rememberVote', false),
  drop: (raft) => raft.drop(id),
  deliver: (raft) => raft.deliver(id),
  hold: (raft) => raft.hold(id),
  release: (raft) => raft.release(id),
  duplicate: (raft) => raft.duplicate(id),
  step: (raft) => raft.step(),
  wake: (raft) => raft.wake('C1.k3f9'),
  advance: (raft) => raft.advance(10),
  setDisk: (raft) => raft.setDisk('hand'),
  complete: (raft) => raft.complete('S1'),
  newCluster: (raft) => raft.newCluster(3),
}

/** The functions, and the requests that they send. */
function byName() {
  const asked: Request[] = []
  const request = async (one: Request) => {
    asked.push(one)
  }
  const raft: ByName = { ...commandsByName(request), ...actionsByName(request) }
  return { raft, asked }
}

/** Validates a request as the cluster does. */
function taken(request: Request | undefined): Request {
  const checked = checkRequest(request, sampleChange())
  if (checked.type === 'bad') throw new Error(checked.sentence)
  return checked.request
}

describe('every request as a function', () => {
  it('is there', () => {
    expect(Object.keys(byName().raft).toSorted()).toEqual(Object.keys(calls).toSorted())
  })

  it.each(Object.entries(calls))('%s asks for what the cluster takes', async (name, call) => {
    const { raft, asked } = byName()
    await call(raft)
    expect(asked.map(({ type }) => type)).toEqual([name])
    expect(taken(asked[0])).toMatchObject({ type: name })
  })

  it.each<{ call: (raft: ByName) => Promise<unknown>; means: object }>([
    {
      call: (raft) => raft.get('x'),
      means: { type: 'get', key: 'x', server: null, mode: null, as: null },
    },
    { call: (raft) => raft.increment('x'), means: { by: 1, server: null } },
    { call: (raft) => raft.crash('S1'), means: { server: 'S1', fault: null } },
    { call: (raft) => raft.heal(), means: { from: null, to: null } },
    { call: (raft) => raft.timeout('S1'), means: { timer: 'election' } },
    { call: (raft) => raft.addServer(), means: { as: 'voter' } },
    { call: (raft) => raft.disk('S1', 20), means: { delayMs: 20, isFull: false } },
    {
      call: (raft) => raft.changeVoters(['S1'], 'single', 'S3'),
      means: { type: 'changeVoters', server: 'S3', how: 'single', voters: ['S1'] },
    },
    {
      call: (raft) => raft.partition(['S1', 'S2']),
      means: {
        groups: [
          ['S1', 'S2'],
          ['S3', 'S4', 'S5', 'S6', 'S7'],
        ],
      },
    },
  ])('may leave out what is usual: $means', async ({ call, means }) => {
    const { raft, asked } = byName()
    await call(raft)
    expect(taken(asked[0])).toMatchObject(means)
  })

  /** Calls without type checks, as from the console. */
  const careless = (raft: ByName) =>
    raft as unknown as Record<string, (...values: unknown[]) => Promise<unknown>>

  it.each([
    ['restart', ['S1', 'extra']],
    ['freeze', ['S1', 0, ['S1', 'S2']]],
    ['crash', ['S1', 1, ['S2', 'S1']]],
  ])('%s ignores extra arguments: %j', async (type, values) => {
    const { raft, asked } = byName()
    await careless(raft)[type]?.(...values)
    expect(asked).toEqual([{ type, server: 'S1' }])
  })

  it('leaves it to the cluster to say what is wrong with a value', async () => {
    const { raft, asked } = byName()
    await careless(raft)['partition']?.('S1', 'S2')
    await careless(raft)['changeVoters']?.('S1')
    await careless(raft)['crash']?.()
    expect(asked.map((request) => checkRequest(request, sampleChange()))).toMatchObject([
      { sentence: "“groups[0]” must be a list of servers, such as ['S1', 'S2'], not S1." },
      { sentence: "“voters” must be a list of servers, such as ['S1', 'S2'], not S1." },
      { sentence: '“server” must be the name of a server, such as S1, and is missing.' },
    ])
  })
})
