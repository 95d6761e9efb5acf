import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import {
  asText,
  changesBetween,
  configurationOf,
  emptyConfiguration,
  enterJoint,
  isJoint,
  isLearner,
  isMember,
  isVoter,
  leaveJoint,
  members,
  sameConfiguration,
  simpleChange,
  votersOf,
  type Changed,
  type Configuration,
} from './configuration'
import { serverId, type ServerId } from './ids'
import { hasQuorum } from './quorum'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6'].map(serverId)
const ids = (names: string): readonly ServerId[] => (names.match(/S\d/g) ?? []).map(serverId)

/** The voters `S1S2`, and learners after `|`. */
function conf(text: string): Configuration {
  const [voters = '', learners = ''] = text.split('|')
  return { ...configurationOf(ids(voters)), learners: ids(learners) }
}
function changed(result: Changed): Configuration {
  if (result.type === 'refused') throw new Error(`refused: ${result.because}`)
  return result.configuration
}

describe('questions to a configuration', () => {
  const joint = changed(
    enterJoint(
      conf('S1S2S3|S5'),
      [
        { type: 'learner', server: serverId('S1') },
        { type: 'remove', server: serverId('S2') },
        { type: 'voter', server: serverId('S4') },
      ],
      true,
    ),
  )

  it('both halves and the learners are members, each once and in order', () => {
    expect(joint).toEqual({
      voters: ids('S3S4'),
      outgoing: ids('S1S2S3'),
      learners: ids('S5'),
      learnersNext: ids('S1'),
      autoLeave: true,
    })
    expect(members(joint)).toEqual(ids('S1S2S3S4S5'))
    expect(votersOf(joint)).toEqual(ids('S1S2S3S4'))
    expect(servers.filter((id) => isVoter(joint, id))).toEqual(ids('S1S2S3S4'))
    expect(servers.filter((id) => isLearner(joint, id))).toEqual(ids('S5'))
    expect(servers.filter((id) => isMember(joint, id))).toEqual(ids('S1S2S3S4S5'))
    expect([isJoint(joint), isJoint(conf('S1'))]).toEqual([true, false])
  })

  it('whoever asks for voters gets them in order, whatever order they came in', () => {
    expect(configurationOf(ids('S3S1S2S1'))).toEqual(conf('S1S2S3'))
    expect(configurationOf([])).toEqual(emptyConfiguration)
  })

  it.each([
    { configuration: joint, text: 'S3S4+S1S2S3' },
    { configuration: conf('S1S2S3|S4'), text: 'S1S2S3' },
    { configuration: emptyConfiguration, text: '' },
  ])('is written $text', ({ configuration, text }) => {
    expect(asText(configuration)).toBe(text)
  })

  it('is the same as a copy, and as nothing that differs in one place', () => {
    expect(sameConfiguration(joint, structuredClone(joint))).toBe(true)
    const others: readonly Partial<Configuration>[] = [
      { voters: ids('S3') },
      { voters: ids('S3S5') },
      { outgoing: ids('S1S2') },
      { learners: [] },
      { learnersNext: ids('S2') },
      { autoLeave: false },
    ]
    for (const other of others)
      expect(sameConfiguration(joint, { ...joint, ...other }), JSON.stringify(other)).toBe(false)
  })
})

describe('the changes between', () => {
  it.each([
    { from: 'S1S2S3', to: 'S1S2S3', expected: [], why: 'nothing where nothing differs' },
    { from: 'S1S2', to: 'S1S2S3', expected: ['voter S3'], why: 'a new voter' },
    { from: 'S1S2|S3', to: 'S1S2S3', expected: ['voter S3'], why: 'a learner is promoted' },
    { from: 'S1S2', to: 'S1|S2', expected: ['learner S2'], why: 'a voter is demoted' },
    { from: 'S1S2|S3', to: 'S1', expected: ['remove S2', 'remove S3'], why: 'two leave' },
    { from: 'S1', to: 'S2|S2', expected: ['voter S2', 'remove S1'], why: 'wanted as both, votes' },
  ])('$from and $to: $why', ({ from, to, expected }) => {
    const [voters = '', learners = ''] = to.split('|')
    const changes = changesBetween(conf(from), ids(voters), ids(learners))
    expect(changes.map(({ type, server }) => `${type} ${server}`)).toEqual(expected)
  })
})

describe('an unsafe change is refused', () => {
  const pair = conf('S1S2')
  const to = (voters: string) => changesBetween(pair, ids(voters), [])
  const joint = changed(enterJoint(pair, to('S3S4'), true))

  it.each([
    ['two new voters in a simple change', simpleChange(pair, to('S1S2S3S4')), 'severalVoters'],
    ['a replacement in a simple change', simpleChange(pair, to('S1S3')), 'severalVoters'],
    ['a simple change during joint consensus', simpleChange(joint, to('S1S2S5')), 'joint'],
    ['entering joint consensus twice', enterJoint(joint, to('S1S2S5'), true), 'joint'],
    ['leaving joint consensus before entering it', leaveJoint(pair), 'notJoint'],
    ['removing all voters', enterJoint(pair, to(''), true), 'noVotersLeft'],
    ['joint consensus without old voters', enterJoint(conf(''), to('S3'), true), 'noVotersYet'],
  ])('%s', (_, result, because) => {
    expect(result).toEqual({ type: 'refused', because })
  })
})

const anyServers = fc.subarray(servers)
const someServers = fc.subarray(servers, { minLength: 1 })
/** No server is both voter and learner. */
const anyPlain = fc.tuple(someServers, anyServers).map(([voters, others]) => ({
  ...configurationOf(voters),
  learners: others.filter((id) => !voters.includes(id)),
}))
const anyChanges = fc.array(
  fc.record({
    type: fc.constantFrom('voter', 'learner', 'remove'),
    server: fc.constantFrom(...servers),
  }),
  { maxLength: 8 },
)

describe('laws of changes', () => {
  it('keep the promises of a configuration', async () => {
    await fc.assert(
      fc.property(anyPlain, anyChanges, fc.boolean(), (before, changes, autoLeave) => {
        const entered = enterJoint(before, changes, autoLeave)
        if (entered.type === 'ok') {
          expectSound(entered.configuration)
          expect(entered.configuration.outgoing).toEqual(before.voters)
          expect(entered.configuration.autoLeave).toBe(autoLeave)
          expectSound(changed(leaveJoint(entered.configuration)))
        }
        const simple = simpleChange(before, changes)
        if (simple.type === 'ok') expectSound(simple.configuration)
      }),
    )
  })

  it('a simple change is where joint consensus with the same changes ends', async () => {
    await fc.assert(
      fc.property(anyPlain, anyChanges, (before, changes) => {
        const simple = simpleChange(before, changes)
        if (simple.type === 'refused') return
        const entered = changed(enterJoint(before, changes, true))
        expect(changed(leaveJoint(entered))).toEqual(simple.configuration)
      }),
    )
  })

  it('quorums before and after a simple change meet (thesis §4.1)', async () => {
    const sides = fc.array(fc.boolean(), { minLength: 6, maxLength: 6 })
    await fc.assert(
      fc.property(anyPlain, anyChanges, sides, (before, changes, isFirst) => {
        const simple = simpleChange(before, changes)
        if (simple.type === 'refused') return
        const first = hasQuorum(before, (id) => isFirst[servers.indexOf(id)] === true)
        const second = hasQuorum(
          simple.configuration,
          (id) => isFirst[servers.indexOf(id)] === false,
        )
        expect(first && second).toBe(false)
      }),
      { numRuns: 2000 },
    )
  })

  it('the changes between lead to what was wanted, through joint consensus', async () => {
    await fc.assert(
      fc.property(anyPlain, anyPlain, (before, wanted) => {
        const changes = changesBetween(before, wanted.voters, wanted.learners)
        const entered = changed(enterJoint(before, changes, true))
        expect(changed(leaveJoint(entered))).toEqual(wanted)
        expect(changesBetween(entered, wanted.voters, wanted.learners)).toEqual([])
      }),
    )
  })
})

function expectSound(configuration: Configuration): void {
  const { voters, outgoing, learners, learnersNext } = configuration
  for (const list of [voters, outgoing, learners, learnersNext])
    expect([...new Set(list)].toSorted()).toEqual(list)
  expect(voters).not.toHaveLength(0)
  expect(learners.filter((id) => isVoter(configuration, id))).toEqual([])
  expect(learnersNext.filter((id) => voters.includes(id) || !outgoing.includes(id))).toEqual([])
  if (isJoint(configuration)) return
  expect(learnersNext).toEqual([])
  expect(configuration.autoLeave).toBe(false)
}
