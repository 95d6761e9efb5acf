import { describe, expect, it } from 'vitest'

import { emptyStore } from '../../core/kv/store'
import { entries, set } from '../../core/lib/persistent-map'
import { configurationOf, logIndex, serverId } from '../../core/raft/index'
import { defaultLinkRule } from '../../core/server/links'
import { messageId } from '../../core/server/messages'
import type { Server } from '../../core/server/server'
import { nextEvents, type NextEvent } from '../../core/world/next-events'
import { sampleWorld } from '../../core/world/testing/sample-world'
import type { InFlight, World } from '../../core/world/world'
import { createViewStore } from '../../playground/store/selection-store'
import type { Stores } from '../parts/stores'
import { offerOf, type Action, type Offer } from './action'
import { actions } from './actions'
import type { BranchSubject } from './debugger-actions'
import type { DiskSubject } from './fault-actions'
import { keyBindings } from './key-bindings'
import { nextEventOffers } from './next-event-actions'
import type { ServerSubject } from './server-actions'
import type { ActionState, TimeSubject } from './subjects'
import { sampleState, slotIn, withCuts, withoutLeader, withStatus } from './testing/sample-state'

const sample = sampleWorld()
const bothWays = (a: string, b: string) => [`${a}>${b}`, `${b}>${a}`]
const s2CutOff = ['S1', 'S3', 'S4', 'S5'].flatMap((other) => bothWays('S2', other))

/** In the sample, S1 leads and is cut off from S3, and S4 is down. */
const worlds = {
  'in the sample': sample,
  'without a leader': withoutLeader(),
  'while S1 is frozen': withStatus('frozen', ['S1']),
  'while S2 is frozen': withStatus('frozen', ['S2']),
  'while S2 starts': withStatus('starting', ['S2']),
  'while S2 can’t start': withStatus('refused', ['S2']),
  'while S2 is down': withStatus('down', ['S2']),
  'while only S1 runs': withStatus('down', ['S2', 'S3', 'S5']),
  'while all are down': withStatus('down', ['S1', 'S2', 'S3', 'S5']),
  'while none is down': withServers(['S1', 'S2', 'S3']),
  'with nothing applied': withServerChange('S2', { lastApplied: logIndex(0) }),
  'with learner S2 and outsider S3': withLearnerAndOutsider(),
  'with S1 as the only server': withServers(['S1']),
  'with nine servers': withServers(['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'S8', 'S9']),
  'without cuts': withCuts([]),
  'while S1 → S2 is cut': withCuts(['S1>S2']),
  'while S2 is cut off': withCuts(s2CutOff),
  'while S2 and S1–S3 are cut': withCuts([...s2CutOff, ...bothWays('S1', 'S3')]),
  'while S2 → S1 loses messages': {
    ...sample,
    links: { ...sample.links, single: { 'S2>S1': { ...defaultLinkRule, lossPercent: 50 } } },
  },
  'with manual writes': { ...sample, disk: 'hand' },
  'while S1 waits for its disk': waitingForDisk('S1'),
  'while S2 waits for its disk': waitingForDisk('S2'),
  'after S2 has failed': withServerChange('S2', { failure: 'its disk is full.' }),
} satisfies Record<string, World>

type When = keyof typeof worlds

/** An offer's label, followed by its requests or by the reason why it doesn't apply. */
type Outcome = readonly [label: string, ...result: readonly (object | string)[]]

function outcomeOf({ label, whyNot, requests }: Offer): Outcome {
  return whyNot === null ? [label, ...requests] : [label, whyNot, ...requests]
}

const crash = (server: string) => ({ type: 'crash', server, fault: null })
const cut = (key: string) => ({ type: 'cut', from: key.slice(0, 2), to: key.slice(3) })
const heal = (key: string) => ({ ...cut(key), type: 'heal' })
const healAll = { type: 'heal', from: null, to: null }
const partition = (...groups: readonly string[]) => ({
  type: 'partition',
  groups: groups.map((group) => group.split(' ')),
})

describe('actions on a server', () => {
  const members = 'with learner S2 and outsider S3'
  // prettier-ignore
  it.each<[keyof typeof actions.server, string, When, Outcome]>([
    ['crashOrRestart', 'S1', 'in the sample', ['Crash', crash('S1')]],
    ['crashOrRestart', 'S2', 'while S2 is frozen', ['Crash', crash('S2')]],
    ['crashOrRestart', 'S2', 'while S2 starts', ['Crash', crash('S2')]],
    ['crashOrRestart', 'S2', 'while S2 is down', ['Restart', { type: 'restart', server: 'S2' }]],
    ['crashOrRestart', 'S2', 'while S2 can’t start', ['Restart', { type: 'restart', server: 'S2' }]],
    ['freezeOrThaw', 'S2', 'in the sample', ['Freeze', { type: 'freeze', server: 'S2' }]],
    ['freezeOrThaw', 'S2', 'while S2 is frozen', ['Thaw', { type: 'thaw', server: 'S2' }]],
    ['freezeOrThaw', 'S2', 'while S2 starts', ['Freeze', { type: 'freeze', server: 'S2' }]],
    ['freezeOrThaw', 'S2', 'while S2 is down', ['Freeze', 'S2 has crashed.']],
    ['freezeOrThaw', 'S2', 'while S2 can’t start', ['Freeze', 'S2 can’t start.']],
    ['timeOut', 'S1', 'in the sample', ['Heartbeat', { type: 'timeout', server: 'S1', timer: 'heartbeat' }]],
    ['timeOut', 'S2', 'in the sample', ['Time out', { type: 'timeout', server: 'S2', timer: 'election' }]],
    ['timeOut', 'S2', 'while S2 is frozen', ['Time out', 'S2 is frozen.']],
    ['timeOut', 'S2', 'while S2 starts', ['Time out', 'S2 is still starting.']],
    ['timeOut', 'S2', 'while S2 is down', ['Time out', 'S2 has crashed.']],
    ['timeOut', 'S2', 'while S2 waits for its disk', ['Time out', { type: 'timeout', server: 'S2', timer: 'election' }]],
    ['timeOut', 'S2', 'after S2 has failed', ['Time out', 'S2 does nothing any more: its disk is full.']],
    ['compact', 'S2', 'while S2 waits for its disk', ['Take a snapshot', { type: 'snapshot', server: 'S2' }]],
    ['put', 'S2', 'in the sample', ['Put here', { type: 'put', key: 'x', value: '10', server: 'S2', mode: null, as: null, isOnce: true }]],
    ['compact', 'S2', 'in the sample', ['Take a snapshot', { type: 'snapshot', server: 'S2' }]],
    ['compact', 'S2', 'with nothing applied', ['Take a snapshot', 'S2 has applied no entry yet.']],
    ['compact', 'S2', 'while S2 is frozen', ['Take a snapshot', 'S2 is frozen.']],
    ['transfer', 'S1', 'in the sample', ['Make S2 leader', { type: 'transfer', server: 'S1', to: 'S2' }]],
    ['transfer', 'S1', 'while S2 is down', ['Make S3 leader', { type: 'transfer', server: 'S1', to: 'S3' }]],
    ['transfer', 'S1', 'while S2 is frozen', ['Make S3 leader', { type: 'transfer', server: 'S1', to: 'S3' }]],
    ['transfer', 'S1', members, ['Make S5 leader', { type: 'transfer', server: 'S1', to: 'S5' }]],
    ['transfer', 'S1', 'while only S1 runs', ['Make another leader', 'No other voter is running.']],
    ['transfer', 'S1', 'while S1 is frozen', ['Make S2 leader', 'S1 is frozen.']],
    ['transfer', 'S2', 'in the sample', ['Make another leader', 'S2 is not the leader.']],
    ['makeLeader', 'S2', 'in the sample', ['Make leader', { type: 'transfer', server: null, to: 'S2' }]],
    ['makeLeader', 'S2', 'while S2 waits for its disk', ['Make leader', { type: 'transfer', server: null, to: 'S2' }]],
    ['makeLeader', 'S2', 'while S1 waits for its disk', ['Make leader', 'S1 waits for its disk.']],
    ['makeLeader', 'S2', 'while S2 is frozen', ['Make leader', 'S2 is frozen.']],
    ['makeLeader', 'S2', 'after S2 has failed', ['Make leader', { type: 'transfer', server: null, to: 'S2' }]],
    ['makeLeader', 'S1', 'in the sample', ['Make leader', 'S1 is a leader already.']],
    ['makeLeader', 'S2', 'while S2 is down', ['Make leader', 'S2 has crashed.']],
    ['makeLeader', 'S2', members, ['Make leader', 'S2 is not a voter.']],
    ['makeLeader', 'S2', 'without a leader', ['Make leader', 'There is no leader.']],
    ['popOut', 'S2', 'in the sample', ['Pop out', 'This browser can’t connect windows.']],
    ['cutOffOrReconnect', 'S2', 'without cuts', ['Isolate', partition('S2', 'S1 S3 S4 S5')]],
    ['cutOffOrReconnect', 'S2', 'while S1 → S2 is cut', ['Isolate', partition('S2', 'S1 S3 S4 S5')]],
    ['cutOffOrReconnect', 'S2', 'in the sample', ['Isolate', ...s2CutOff.map(cut)]],
    ['cutOffOrReconnect', 'S2', 'while S2 is cut off', ['Reconnect', healAll]],
    ['cutOffOrReconnect', 'S2', 'while S2 and S1–S3 are cut', ['Reconnect', ...s2CutOff.map(heal)]],
    ['cutOffOrReconnect', 'S1', 'with S1 as the only server', ['Isolate', 'There is only one server.']],
    ['changeSide', 'S3', 'while S2 is cut off', ['Move to the other side', partition('S1 S4 S5', 'S2 S3')]],
    ['changeSide', 'S3', 'in the sample', ['Move to the other side', 'There is no partition.']],
    ['promote', 'S2', members, ['Promote', { type: 'promote', server: 'S2' }]],
    ['promote', 'S3', members, ['Add', { type: 'promote', server: 'S3' }]],
    ['promote', 'S2', 'in the sample', ['Promote', 'S2 is a voter already.']],
    ['demote', 'S2', 'in the sample', ['Demote', { type: 'demote', server: 'S2' }]],
    ['demote', 'S2', members, ['Demote', 'S2 is not a voter.']],
    ['demote', 'S2', 'without a leader', ['Demote', 'There is no leader.']],
    ['remove', 'S4', 'in the sample', ['Remove', { type: 'removeServer', server: 'S4' }]],
    ['remove', 'S2', members, ['Remove', { type: 'removeServer', server: 'S2' }]],
    ['remove', 'S3', members, ['Remove', 'S3 is not a member.']],
    ['remove', 'S2', 'without a leader', ['Remove', 'There is no leader.']],
    ['remove', 'S2', 'while S1 is frozen', ['Remove', 'S1 is frozen.']],
  ])('%s of %s %s', (id, server, when, expected) => {
    const world = worlds[when]
    const offer = offerOf<ServerSubject>(actions.server[id], { world, slot: slotIn(world, server) })
    expect(outcomeOf(offer)).toEqual(expected)
  })

  it('get names the key that it reads, in quotes if it has spaces', () => {
    const store = { ...emptyStore(), values: set(emptyStore().values, 'my x', '1') }
    const committed = { ...sample.committed, index: logIndex(0) }
    const world = { ...withServerChange('S1', { store }), committed }
    const { hint } = offerOf(actions.server.get, { world, slot: slotIn(world, 'S2') })
    expect(hint).toBe('Sends “get ‘my x’” to S2, and to no other server')
  })

  it('promote needs a leader that listens', () => {
    const world = withStatus('frozen', ['S1'], worlds[members])
    const offer = offerOf(actions.server.promote, { world, slot: slotIn(world, 'S2') })
    expect(outcomeOf(offer)).toEqual(['Promote', 'S1 is frozen.'])
  })

  it.each([
    ['S1', 'in the sample', 'Crash S1, Freeze S1, Send S1’s heartbeats, Isolate S1'],
    ['S2', 'while S2 is frozen', 'Crash S2, Thaw S2, Time out S2, Isolate S2'],
    ['S2', 'while S2 is down', 'Restart S2, Freeze S2, Time out S2, Isolate S2'],
    ['S2', 'while S2 is cut off', 'Crash S2, Freeze S2, Time out S2, Reconnect S2'],
  ] as const)('the search names %s %s: %s', (server, when, expected) => {
    const subject = { world: worlds[when], slot: slotIn(worlds[when], server) }
    const { crashOrRestart, freezeOrThaw, timeOut, cutOffOrReconnect } = actions.server
    const names = [crashOrRestart, freezeOrThaw, timeOut, cutOffOrReconnect].map(
      (action) => offerOf<ServerSubject>(action, subject).searchLabel,
    )
    expect(names.join(', ')).toBe(expected)
  })
})

describe('actions on the link between S1 and S2', () => {
  const ways = bothWays('S1', 'S2')
  const setRule = (rule: object | null) =>
    ways.map((way) => ({ type: 'link', which: { ...cut(way), type: 'one' }, rule }))
  // prettier-ignore
  it.each<[keyof typeof actions.link, When, Outcome]>([
    ['cutOrHeal', 'in the sample', ['Cut', ...ways.map(cut)]],
    ['cutOrHeal', 'while S1 → S2 is cut', ['Heal', ...ways.map(heal)]],
    ['cutBothWays', 'while S1 → S2 is cut', ['Cut both ways', ...ways.map(cut)]],
    ['cutBothWays', 'while S2 is cut off', ['Cut both ways', 'The link is cut already.']],
    ['healBothWays', 'while S1 → S2 is cut', ['Heal both ways', ...ways.map(heal)]],
    ['healBothWays', 'in the sample', ['Heal both ways', 'The link is not cut.']],
    ['cutOrHealOneWay', 'in the sample', ['Cut S1 → S2', cut('S1>S2')]],
    ['cutOrHealOneWay', 'while S1 → S2 is cut', ['Heal S1 → S2', heal('S1>S2')]],
    ['dropHalfOrNone', 'in the sample', ['Drop half', ...setRule({ ...defaultLinkRule, lossPercent: 50 })]],
    ['dropHalfOrNone', 'while S2 → S1 loses messages', ['Drop none', ...setRule(null)]],
  ])('%s %s', (id, when, expected) => {
    const link = { world: worlds[when], a: serverId('S1'), b: serverId('S2') }
    expect(outcomeOf(offerOf(actions.link[id], link))).toEqual(expected)
  })
})

describe('actions on a message to S2', () => {
  const flying = messageTo('S2')
  const { id } = flying
  const held = { ...sample, inFlight: set(sample.inFlight, id, { ...flying, isHeld: true }) }
  const paused = { world: sample, id, isPaused: true }
  const subjects = {
    'while time is paused': paused,
    'while time runs': { ...paused, isPaused: false },
    'while it is held': { ...paused, world: held },
    'while S2 is frozen': { ...paused, world: worlds['while S2 is frozen'] },
    'after it has arrived': { ...paused, id: messageId(serverId('S1'), 9, 9, 9, 0) },
  }
  const gone = 'That message is no longer in flight.'
  it.each<[keyof typeof actions.message, keyof typeof subjects, Outcome]>([
    ['deliver', 'while time is paused', ['Deliver', { type: 'deliver', message: id }]],
    ['deliver', 'while time runs', ['Deliver', 'Pause first.']],
    ['deliver', 'while it is held', ['Deliver', 'That message is held.']],
    ['deliver', 'while S2 is frozen', ['Deliver', 'S2 is frozen.']],
    ['deliver', 'after it has arrived', ['Deliver', gone]],
    ['drop', 'while time runs', ['Drop', { type: 'drop', message: id }]],
    ['drop', 'after it has arrived', ['Drop', gone]],
    ['holdOrRelease', 'while time is paused', ['Hold', { type: 'hold', message: id }]],
    ['holdOrRelease', 'while it is held', ['Release', { type: 'release', message: id }]],
    ['holdOrRelease', 'while time runs', ['Hold', 'Pause first.']],
    ['holdOrRelease', 'after it has arrived', ['Hold', gone]],
    ['duplicate', 'while it is held', ['Duplicate', { type: 'duplicate', message: id }]],
    ['duplicate', 'while time runs', ['Duplicate', 'Pause first.']],
    ['duplicate', 'after it has arrived', ['Duplicate', gone]],
  ])('%s %s', (action, when, expected) => {
    expect(outcomeOf(offerOf(actions.message[action], subjects[when]))).toEqual(expected)
  })
})

describe('actions on a next event', () => {
  const world = worlds['while S2 is frozen']
  const eventOf = (kind: NextEvent['kind'], peer: string) => {
    const found = nextEvents(world).find((event) => event.kind === kind && event.peer === peer)
    if (found === undefined) throw new Error(`${peer} has no next ${kind}.`)
    return found
  }
  const timer = eventOf('timer', 'S5')
  const complete = { type: 'complete', server: serverId('S5') } as const
  const wake = { type: 'wake', client: 'c1' } as const
  // prettier-ignore
  it.each<[string, NextEvent, readonly Outcome[]]>([
    ['a timer', timer, [['Time out', { type: 'timeout', server: 'S5', timer: 'election' }]]],
    ['a blocked timer', { ...timer, blocked: 'It waits.' }, [['Time out', 'It waits.']]],
    ['a write', { ...timer, kind: 'write', request: complete }, [['Complete', complete], ['Drop', crash('S5')]]],
    ['a client', { ...timer, kind: 'client', request: wake }, [['Retry', wake]]],
    ['a frozen server', eventOf('server', 'S2'), [['Thaw', { type: 'thaw', server: 'S2' }]]],
    ['a crashed server', eventOf('server', 'S4'), [['Restart', { type: 'restart', server: 'S4' }]]],
  ])('%s', (_name, event, expected) => {
    expect(nextEventOffers(event, world).map(outcomeOf)).toEqual(expected)
  })

  it('a message has the actions of its panel', () => {
    const offers = nextEventOffers(eventOf('message', 'S2'), world)
    expect(offers.map(({ label, whyNot }) => whyNot ?? label)).toEqual([
      'S2 is frozen.',
      'Drop',
      'Hold',
      'Duplicate',
    ])
  })
})

describe('actions on the cluster', () => {
  const setRule = (type: string, rule: object) => ({ type: 'link', which: { type }, rule })
  const unreliable = { ...defaultLinkRule, lossPercent: 20, duplicatePercent: 10, delayMaxMs: 60 }
  // prettier-ignore
  it.each<[keyof typeof actions.cluster, When, Outcome]>([
    ['crashLeader', 'in the sample', ['Crash leader', crash('S1')]],
    ['crashLeader', 'without a leader', ['Crash leader', 'There is no leader.']],
    ['crashAll', 'in the sample', ['Crash all', ...['S1', 'S2', 'S3', 'S5'].map(crash)]],
    ['crashAll', 'while all are down', ['Crash all', 'All servers have crashed.']],
    ['restartAll', 'while S2 can’t start', ['Restart all', { type: 'restart', server: 'S2' }, { type: 'restart', server: 'S4' }]],
    ['restartAll', 'while none is down', ['Restart all', 'No server has crashed.']],
    ['halves', 'in the sample', ['Cut off the leader with a minority', partition('S1', 'S2 S3 S4 S5')]],
    ['halves', 'with S1 as the only server', ['Cut off the leader with a minority', 'There is only one server.']],
    ['leaderAlone', 'without a leader', ['Leader alone', partition('S1', 'S2 S3 S4 S5')]],
    ['leaderAlone', 'with S1 as the only server', ['Leader alone', 'There is only one server.']],
    ['healAll', 'in the sample', ['Heal all', healAll]],
    ['healAll', 'without cuts', ['Heal all', 'No link has a fault.']],
    ['unreliableNetwork', 'in the sample', ['Unreliable network', setRule('servers', unreliable)]],
    ['resetNetwork', 'in the sample', ['Reset to defaults', setRule('servers', defaultLinkRule), setRule('clients', defaultLinkRule)]],
    ['addServer', 'in the sample', ['Add server', { type: 'addServer', as: 'voter' }]],
    ['addServer', 'without a leader', ['Add server', 'There is no leader.']],
    ['addLearner', 'in the sample', ['Add learner', { type: 'addServer', as: 'learner' }]],
    ['addLearner', 'with nine servers', ['Add learner', 'A cluster has nine servers at most.']],
    ['manualWrites', 'in the sample', ['manual', { type: 'setDisk', disk: 'hand' }]],
    ['manualWrites', 'with manual writes', ['manual', 'Disk writes are manual already.']],
    ['automaticWrites', 'with manual writes', ['automatic', { type: 'setDisk', disk: 'auto' }]],
    ['popOutAll', 'in the sample', ['Pop out all servers, side by side', 'No server can move into a window.']],
  ])('%s %s', (id, when, expected) => {
    const offer = offerOf(actions.cluster[id], { world: worlds[when], isPaused: true })
    expect(outcomeOf(offer)).toEqual(expected)
  })

  it.each([
    ['halves', partition('S2 S1', 'S3 S4 S5')],
    ['leaderAlone', partition('S1', 'S2 S3 S4 S5')],
  ] as const)('%s puts the leader on the smaller side, also if it is the last server', (id, to) => {
    const { servers } = withServers(['S2', 'S3', 'S4', 'S5', 'S1'])
    const world = {
      ...sample,
      servers: { ...servers, S4: { ...slotIn(sample, 'S5'), id: serverId('S4') } },
    }
    expect(offerOf(actions.cluster[id], { world, isPaused: true }).requests).toEqual([to])
  })

  it('disk writes change only while time is paused', () => {
    const offer = offerOf(actions.cluster.manualWrites, { world: sample, isPaused: false })
    expect(offer.whyNot).toBe('Pause first.')
  })
})

describe('actions on time', () => {
  const past = { isPast: true, event: 7 }
  it.each<[keyof typeof actions.time, Partial<TimeSubject>, string | null]>([
    ['slower', { perMille: 20 }, null],
    ['slower', { perMille: 10 }, 'This is the lowest speed.'],
    ['faster', { perMille: 500 }, null],
    ['faster', { perMille: 1000 }, 'This is the highest speed.'],
    ['next', {}, null],
    ['previous', { event: 2 }, null],
    ['previous', { event: 1 }, 'There is no earlier event.'],
    ['previousStep', { event: 7, earliest: 7 }, 'There is no earlier event.'],
    ['nextStep', {}, null],
    ['firstError', { firstError: 7 }, null],
    ['firstError', { firstError: 7, ...past }, 'The first error is shown.'],
    ['firstError', {}, 'This branch has no error.'],
    ['fork', past, null],
    ['fork', {}, 'Go back to an earlier event first.'],
    ['live', { canGoLive: true }, null],
    ['live', {}, 'The present is shown.'],
    ['live', { isLive: false }, 'This is a recording, so it has no present.'],
    ['backToSource', { takenOver: 'lesson' }, null],
    ['backToSource', {}, 'You have not taken over a demo, a lesson or a link.'],
    ['copyToSandbox', { takenOver: 'link' }, null],
    ['copyToSandbox', {}, 'You have not taken over a demo, a lesson or a link.'],
    ['backToOwn', { isBesideOwn: true }, null],
    ['backToOwn', {}, 'No other branch of your sandbox is shown.'],
    ['nextBranch', { branches: 2 }, null],
    ['nextBranch', {}, 'There is only one branch.'],
    ['stopRunning', { isBusy: true }, null],
    ['stopRunning', {}, 'The debugger is not running.'],
  ])('%s with %j: %s', (id, state, whyNot) => {
    const offer = offerOf<TimeSubject>(actions.time[id], { ...sampleState(), ...state })
    expect(offer.whyNot).toBe(whyNot)
    expect(offer.run === null).toBe(whyNot !== null)
  })

  it.each([
    [{ isPlaying: true }, 'Pause'],
    [{ isPlaying: true, isPast: true }, 'Pause'],
    [{ isPast: true }, 'Replay'],
    [{ isPast: true, canResume: true }, 'Play'],
    [{}, 'Play'],
    [{ isBusy: true }, 'Stop'],
  ])('the play button with %j says %s', (state, label) => {
    expect(offerOf(actions.time.toggle, { ...sampleState(), ...state }).label).toBe(label)
  })
})

describe('actions on the page', () => {
  it.each([
    ['share', 'Share, save and open…'],
    ['settings', 'Settings…'],
    ['rules', 'Show what breaks without a rule…'],
    ['voters', 'Change voters…'],
    ['newCluster', 'New cluster…'],
    ['clusters', 'Saved clusters…'],
    ['http', 'HTTP console…'],
    ['help', 'Help and keys'],
    ['real', 'What is real here, and what is not'],
  ] as const)('the dialog %s is opened by "%s"', async (dialog, label) => {
    const viewStore = createViewStore({})
    const offer = offerOf(actions.page[dialog], sampleState())
    await offer.run?.({ viewStore } as Stores)
    expect([offer.label, viewStore.getState().dialog]).toEqual([label, dialog])
  })
})

describe('actions on a disk', () => {
  const chosen: DiskSubject = {
    slot: slotIn(sample, 'S2'),
    kind: 'loseEntries',
    lost: 1,
    delayMs: 200,
    isFull: false,
  }
  const down = { slot: slotIn(sample, 'S4') }
  const damage = (fault: object) => ({ ...crash('S2'), fault })
  const disk = (delayMs: number, isFull: boolean) => ({
    type: 'disk',
    server: 'S2',
    delayMs,
    isFull,
  })
  it.each<[keyof typeof actions.disk, Partial<DiskSubject>, object | string]>([
    ['crashWithFault', {}, damage({ type: 'loseEntries', count: 1 })],
    ['crashWithFault', { kind: 'flipBit' }, damage({ type: 'flipBit', record: 0, bit: 100 })],
    ['crashWithFault', down, 'S4 is down.'],
    ['setDelay', { delayMs: 99_999, isFull: true }, disk(60_000, true)],
    ['setDelay', { delayMs: -1 }, disk(0, false)],
    ['fillOrFree', {}, disk(200, true)],
    ['fillOrFree', { isFull: true }, disk(200, false)],
    ['fillOrFree', down, 'S4 is down.'],
  ])('%s, case %#', (id, change, expected) => {
    expect(outcomeOf(offerOf(actions.disk[id], { ...chosen, ...change })).slice(1)).toEqual([
      expected,
    ])
  })
})

describe('actions of the inspector and the debugger', () => {
  const event = { event: 7, isShown: false, isRequested: false }
  const received = { event: 7, flying: { ...messageTo('S2'), from: serverId('S3') } }
  const entry = { world: sample, slot: slotIn(sample, 'S2') }
  const breakpoint = { type: 'term', above: 4 } as const
  const branch: BranchSubject = {
    id: 'b',
    name: 'trial',
    isLive: false,
    isShownAtEnd: false,
    otherId: 'a',
    otherName: 'main',
  }
  const live = { ...branch, isLive: true, isShownAtEnd: true, otherId: null, otherName: null }
  const fault = { label: 'S2 frozen', place: null, verb: 'Thaw', requests: [] }
  // prettier-ignore
  it.each<[Outcome, Offer]>([
    [['Go to this event'], offerOf(actions.event.goTo, event)],
    [['Shown now', 'This event is shown.'], offerOf(actions.event.goTo, { ...event, isShown: true })],
    [['Replay without this event', 'You did not cause this event.'], offerOf(actions.event.replayWithout, event)],
    [['Replay without this event'], offerOf(actions.event.replayWithout, { ...event, isRequested: true })],
    [['Go to sending'], offerOf(actions.eventMessage.goToSending, received)],
    [['Go to sending, S3'], offerOf(actions.eventMessage.goToSending, { ...received, hasOthers: true })],
    [['Show S2'], offerOf(actions.entry.showServer, entry)],
    [['S2 frozen'], offerOf(actions.fault.end, { fault, isRunning: false })],
    [['Pause', { type: 'pause' }], offerOf(actions.debugger.pause, null)],
    [['Run until'], offerOf(actions.breakpoint.runOrStop, { breakpoint, runs: null })],
    [['Stop'], offerOf(actions.breakpoint.runOrStop, { breakpoint, runs: 'this' })],
    [['Run until', 'The debugger is busy.'], offerOf(actions.breakpoint.runOrStop, { breakpoint, runs: 'other' })],
    [['Show event 7'], offerOf(actions.hit.show, { hit: 7, shown: 3 })],
    [['Show event 7', 'This event is shown.'], offerOf(actions.hit.show, { hit: 7, shown: null })],
    [['Show end'], offerOf(actions.branch.show, branch)],
    [['Show live', 'Its latest event is shown.'], offerOf(actions.branch.show, live)],
    [['Continue here'], offerOf(actions.branch.continue, branch)],
    [['Continue here', 'Its servers are running already.'], offerOf(actions.branch.continue, live)],
    [['Compare with main'], offerOf(actions.branch.compare, branch)],
    [['Compare', 'There is no branch to compare with.'], offerOf(actions.branch.compare, live)],
  ])('%j', (expected, offer) => {
    expect(outcomeOf(offer)).toEqual(expected)
  })
})

describe('keys', () => {
  const allKeys = Object.values(actions)
    .flatMap((group) => Object.values<Action<never>>(group))
    .flatMap(({ key }) => key ?? [])

  it('no key has two meanings', () => {
    const codes = allKeys.flatMap((key) => key.codes)
    expect(new Set(codes).size).toBe(codes.length)
  })

  it('every key of the table is bound', () => {
    expect(new Set(keyBindings.map(({ key }) => key))).toEqual(new Set(allKeys))
  })

  const { id } = messageTo('S2')
  const onLink = { selection: { type: 'link', a: serverId('S1'), b: serverId('S2') } } as const
  const onMessage = { selection: { type: 'message', id } } as const
  it.each<[string, string, Partial<ActionState>, Outcome | string | null]>([
    ['c', 'crashes the selected server', {}, ['Crash', crash('S1')]],
    ['c', 'needs a server', onLink, 'Select a server first.'],
    [
      't',
      'spares a frozen server',
      { world: worlds['while S1 is frozen'] },
      ['Heartbeat', 'S1 is frozen.'],
    ],
    ['x', 'cuts the selected link', onLink, ['Cut', cut('S1>S2'), cut('S2>S1')]],
    ['x', 'needs a link', {}, 'Select a link first.'],
    ['enter', 'delivers a message', onMessage, ['Deliver', { type: 'deliver', message: id }]],
    ['enter', 'needs paused time', { ...onMessage, isPaused: false }, ['Deliver', 'Pause first.']],
    ['delete', 'drops a message', onMessage, ['Drop', { type: 'drop', message: id }]],
    ['delete', 'needs a message', {}, 'Select a message first.'],
    ['5', 'selects the last server', {}, ['Select']],
    ['6', 'finds no server', {}, 'There is no server 6.'],
    ['escape', 'clears the selection', {}, ['Clear selection']],
    [
      'escape',
      'has nothing to do',
      { selection: null },
      ['Clear selection', 'Nothing is selected.'],
    ],
  ])('%s %s', (code, _does, state, expected) => {
    const binding = keyBindings.find(({ key }) => key.codes.includes(code))
    const offer = binding?.offer({ ...sampleState(), ...state }, code)
    expect(typeof offer === 'object' ? outcomeOf(offer) : offer).toEqual(expected)
  })
})

function messageTo(server: string): InFlight {
  for (const [, flying] of entries(sample.inFlight)) if (flying.to === server) return flying
  throw new Error(`No message is on its way to ${server}.`)
}

/** The sample with these servers, in this order. Those that it doesn't have are copies of S5. */
function withServers(names: readonly string[]): World {
  const slots = names.map(serverId).map((id) => {
    return [id, sample.servers[id] ?? { ...slotIn(sample, 'S5'), id }] as const
  })
  return { ...sample, servers: Object.fromEntries(slots) }
}

function withServerChange(name: string, change: Partial<Server>): World {
  const slot = slotIn(sample, name)
  const server = slot.server && { ...slot.server, ...change }
  return { ...sample, servers: { ...sample.servers, [name]: { ...slot, server } } }
}

/** The actions only ask whether there is a write, so its content doesn't matter. */
function waitingForDisk(name: string): World {
  return { ...withServerChange(name, { writing: {} as Server['writing'] }), disk: 'hand' }
}

function withLearnerAndOutsider(): World {
  const slot = slotIn(sample, 'S1')
  const voters = configurationOf(['S1', 'S4', 'S5'].map(serverId))
  const configuration = { ...voters, learners: [serverId('S2')] }
  const configurations = [{ index: logIndex(1), configuration }]
  const server = slot.server && { ...slot.server, raft: { ...slot.server.raft, configurations } }
  return { ...sample, servers: { ...sample.servers, [slot.id]: { ...slot, server } } }
}
