import { describe, expect, it } from 'vitest'

import { whatIsSafe } from '../../core/outlook/what-is-safe'
import { whoCanWin } from '../../core/outlook/who-can-win'
import { serverId, type Rules } from '../../core/raft/index'
import { apply } from '../../core/world/apply'
import { stray } from '../../core/world/flight'
import type { World } from '../../core/world/world'
import { boardWorld, logsOf } from './testing/boards'
import { expectLoss } from './testing/expect-loss'
import { worldAfter } from './testing/scenario-world'

/** The entries of each fate, or of each reason why it is unknown. Each loss is also run on the real core. */
function checkedFates(world: World): Readonly<Record<string, string>> {
  const fates = whatIsSafe(world)
  for (const each of fates) if (each.fate === 'canBeLost') expectLoss(world, each, 'this world')
  const groups: Record<string, string> = {}
  for (const { index, term, fate, whyUnknown = fate } of fates)
    groups[whyUnknown] = `${groups[whyUnknown] ?? ''} ${index}:${term}`.trim()
  return groups
}

const winnersOf = (world: World) =>
  whoCanWin(world)
    .flatMap(({ server, canWin }) => (canWin ? [server] : []))
    .join(' ')

// prettier-ignore
it.each([
  ['Figure 7',
    '1,1,1,4,4,5,5,6,6,6;1,1,1,4,4,5,5,6,6;1,1,1,4;1,1,1,4,4,5,5,6,6,6,6;1,1,1,4,4,5,5,6,6,6,7,7;1,1,1,4,4,4,4;1,1,1,2,2,2,3,3,3,3,3',
    'S1 S2 S4 S5',
    { safe: '1:1 2:1 3:1 4:4 5:4 6:5 7:5 8:6 9:6', canBeLost: '4:2 5:2 6:2 6:4 7:3 7:4 8:3 9:3 10:3 10:6 11:3 11:6 11:7 12:7' }],
  ['Figure 8 (c)', '1,2,4;1,2;1,2;1;1,3', 'S1 S2 S3 S5', { safe: '1:1', canBeLost: '2:2 2:3 3:4' }],
  ['Figure 8 (e)', '1,2,4;1,2,4;1,2,4;1;1,3', 'S1 S2 S3', { safe: '1:1 2:2 3:4', canBeLost: '2:3' }],
  ['the longest log cannot win', '5,6,7;5,8;5,8', 'S2 S3', { safe: '1:5 2:8', canBeLost: '2:6 3:7' }],
  ['every winner has entry 1, but one can make a voter older', '1,1,4;1,1,4;1,3;2;', 'S1 S2 S3', { canBeLost: '1:1 1:2 2:1 2:3 3:4' }],
  ['a voter gets older only by way of a newer entry', '1,1,4;1,1,4;1,1,4;1,5;2', 'S1 S2 S3 S4', { canBeLost: '1:1 1:2 2:1 2:5 3:4' }],
  ['the fork is too new to help the loser', '1,3,5;1,3,5;1,4;2;', 'S1 S2 S3', { safe: '1:1', canBeLost: '1:2 2:3 2:4 3:5' }],
  ['one server', '1,2', 'S1', { safe: '1:1 2:2' }],
])('%s', (_, logs, winners, fates) => {
  const world = boardWorld(logsOf(logs))
  expect(winnersOf(world)).toBe(winners)
  expect(checkedFates(world)).toEqual(fates)
})

describe('who can win', () => {
  const reasonsOf = (world: World) => whoCanWin(world)[0]?.ballots.map(({ reason }) => reason)
  const world = boardWorld(logsOf('1,2;1,1,1;1,2;1,3;1,2,2;1'), [5])

  it('gives the reason of each voter, and leaves out a crashed candidate', () => {
    const reasons = ['itself', 'olderTerm', 'notLonger', 'newerTerm', 'longerLog', 'down']
    expect(reasonsOf(world)).toEqual(reasons)
    expect(whoCanWin(world).map(({ server }) => server)).toEqual(['S1', 'S2', 'S3', 'S4', 'S5'])
    expect(winnersOf(world)).toBe('S4 S5')
  })

  it.each<[keyof Rules, string, string]>([
    ['voteOnlyForUpToDateLog', 'notCompared notCompared', 'S1 S2 S3 S4 S5'],
    ['compareLastTermFirst', 'longerLog notLonger', 'S2 S5'],
    ['equalLogIsUpToDate', 'olderTerm equalLog', 'S4 S5'],
    ['majorityElects', 'olderTerm notLonger', 'S1 S3 S4 S5'],
  ])('answers as the core does without %s', (rule, reasons, winners) => {
    const changed = { ...world, rules: { ...world.rules, [rule]: false } }
    expect(reasonsOf(changed)?.slice(1, 3).join(' ')).toBe(reasons)
    expect(winnersOf(changed)).toBe(winners)
  })

  it('neither asks nor lists a server that is no voter', async () => {
    const withSpare = await worldAfter('cluster S1 S2\nspare S3\nready')
    expect(whoCanWin(withSpare).map(({ ballots }) => ballots.length)).toEqual([2, 2])
  })
})

const three = 'cluster S1 S2 S3\n'
const led = `${three}opt noop=true\ntimeout S1\nsettle\n`
const behindLeader = `cluster S1 S2 S3
    node S1 term=3 vote=S1 log=1 role=leader
    node S2 term=3 vote=S1 log=1,2
    node S3 term=3 vote=S1 log=1,2
    ready`
const onlyInFlight = `${behindLeader}\nopt disk=hand\nput A x=1 @S1\ncrash S1`
const overwritten = `cluster S1 S2 S3 S4 S5
    node S1 term=4 vote=S1 log=1,1,4 role=leader
    node S2 term=4 vote=S1 log=1,3
    node S3 term=4 vote=S1 log=1,3
    node S4 term=4 vote=S1 log=1,3
    node S5 term=4 vote=S1 log=2
    ready`

describe('what is safe in a run', () => {
  // prettier-ignore
  it.each([
    ['an entry is safe before its leader knows it', `${led}put A x=1 @S1\ndeliver AE S1>S2`, { safe: '1:1 2:1' }],
    ['an entry in flight is not', `${led}put A x=1 @S1`, { safe: '1:1', canBeLost: '2:1' }],
    ['nor is one whose copy is not durable', `${led}opt disk=hand\nput A x=1 @S1\ncomplete S1\ndeliver AE S1>S2`, { safe: '1:1', canBeLost: '2:1' }],
    ['a crashed server may return with a newer log',
      `${three}node S1 term=3 log=1,2\nnode S2 term=3 log=1,2\nnode S3 term=3 log=1,3 down=true\nready`,
      { safe: '1:1', canBeLost: '2:2 2:3' }],
    ['today’s leader may append an entry, and win again with it',
      behindLeader, { safe: '1:1', canBeLost: '2:2' }],
    ['today’s leader may make voters older', overwritten, { canBeLost: '1:1 1:2 2:1 2:3 3:4' }],
    ['a message may hold the only copy of a newer entry', onlyInFlight, { safe: '1:1', canBeLost: '2:2' }],
    ['a vote in flight may elect a candidate that would lose now',
      `${three}node S1 term=2 log=1\nnode S2 term=2 log=1\nnode S3 term=3 log=1,2\nready
        timeout S1
        drop RV S1>S3
        deliver RV S1>S2
        timeout S3
        drop RV S3>S1
        deliver RV S3>S2
        deliver RVR S2>S3
        drop AE S3>S1
        deliver AE S3>S2
        deliver AER S2>S3
        deliver AE S3>S2`,
      { safe: '1:1', canBeLost: '2:2' }],
    ['a single voter may forget its whole term', 'cluster S1\nopt noop=true disk=hand\ntimeout S1', { canBeLost: '1:1' }],
    ['a snapshot’s term tells that a crashed server’s entries are in it',
      `${led}crash S3\nput A x=1 @S1\nsettle\nhb S1\nsettle\nsnapshot S1\nsnapshot S2`, { safe: '1:1' }],
    ['a snapshot of a later term does not',
      `${led}crash S3\ncrash S1\nrestart S1\ntimeout S2\nsettle\nhb S2\nsettle\nsnapshot S1\nsnapshot S2`, { compacted: '1:1' }],
    ['a snapshot in flight may reach further than its sender has compacted',
      `${three}opt noop=true tail=2 backtrack=fast\ntimeout S1\ndeliver RV\ndeliver RVR\ncrash S3\nsettle\nput A x=1 @S1\nsettle\ntimeout S2\nsettle\nsnapshot S2\nrestart S3\nhb S2\ndeliver AE S2>S3\ndeliver AER S3>S2`,
      { safe: '1:1 2:1 3:2' }],
    ['only committed entries are safe while the members change', `${led}conf S1 S1,S2\ndeliver AE`, { safe: '1:1', membersChanging: '2:1' }],
    ['afterwards the new members decide, and of two each is needed', `${led}conf S1 S1,S2\nsettle\nput A x=1 @S1`, { safe: '1:1 2:1 3:1' }],
    ['nothing is known with a rule off', `${led}opt commitRule=naive`, { ruleOff: '1:1' }],
  ])('%s', async (_, scenario, fates) => {
    expect(checkedFates(await worldAfter(scenario))).toEqual(fates)
  })
})

describe('what is safe after a fault', () => {
  it.each([
    ['falling terms', '2,1;2;2', '1:2 2:1'],
    ['logs that meet again', '1,3;2,3;1', '1:1 1:2 2:3'],
  ])('knows nothing about %s, which a rule that was off has left', (_, logs, damaged) => {
    expect(checkedFates(boardWorld(logsOf(logs)))).toEqual({ damaged })
  })

  it('gives up if only a message that is shown as lost can lose the entry', async () => {
    let world = { ...(await worldAfter(onlyInFlight)), perMille: 1000 }
    for (const id of ['S2', 'S3']) world = { ...world, inFlight: stray(world, serverId(id)) }
    const slots = Object.values(world.servers).map((slot) => [slot.id, { ...slot, writing: null }])
    const fates = checkedFates({ ...world, servers: Object.fromEntries(slots) })
    expect(fates).toEqual({ safe: '1:1', gaveUp: '2:2' })
  })

  it.each([
    ['erase', { canBeLost: '2:1', safe: '1:1' }],
    ['tearLast', { damaged: '1:1 2:1' }],
  ] as const)('a committed entry is not safe after the fault %s', async (type, fates) => {
    const world = await worldAfter(`${led}put A x=1 @S1\ndrop AE S1>S3\nsettle`)
    const crash = { type: 'crash', server: serverId('S2'), incarnation: 1, lastN: 0 } as const
    const damaged = apply(world, { ...crash, at: world.at, failure: null, fault: { type } }).world
    expect(checkedFates(damaged)).toEqual(fates)
  })
})
