import { expect, it } from 'vitest'

import type { RecordedStep } from '../../runtime/cluster/cluster'
import { micros, serverId } from '../../core/raft/index'
import { emptyClusterState } from '../../playground/store/cluster-store'
import { quietly } from '../../core/world/applied'
import type { WorldRecord } from '../../core/world/record'
import { sampleWorld } from '../../core/world/testing/sample-world'
import type { StoryStep } from '../../playground/story/story-step'
import { sentencesSince, storyNews, tellOf } from './Announcer'

function happened(event: number, record: WorldRecord): RecordedStep {
  return { record, applied: quietly(sampleWorld()), event }
}

const crash: WorldRecord = {
  type: 'crash',
  server: serverId('S4'),
  incarnation: 1,
  lastN: 60,
  at: micros(0),
  failure: null,
  fault: null,
}
const freeze: WorldRecord = { type: 'freeze', server: serverId('S2'), at: micros(0) }
const state = { ...emptyClusterState, recent: [happened(7, freeze), happened(9, crash)] }

it('tells the events since one in sentences, and none twice', () => {
  expect(sentencesSince(state, 7)).toEqual(['S4 crashes: its memory is lost, its disk stays.'])
  expect(sentencesSince(state, 6)).toHaveLength(2)
  expect(sentencesSince(state, 9)).toEqual([])
})

function step(kind: StoryStep['kind'], event: number, title: string): StoryStep {
  return { key: kind, kind, from: event, event, title, sentence: `${title}.` }
}

it('tells the new steps of the story, and puts what matters more than a command last', () => {
  const steps = [
    step('election', 5, 'S1 wins'),
    step('fault', 9, 'S4 crashes'),
    step('command', 10, 'x=1 is committed'),
  ]
  expect(storyNews([], steps, 8)).toEqual(['x=1 is committed.', 'S4 crashes.'])
  expect(storyNews([], steps, 10)).toEqual([])
})

it('tells a step again only if it says something else', () => {
  const told = [step('command', 10, 'x=1 is sent')]
  expect(storyNews(told, [step('command', 12, 'x=1 is sent')], 10)).toEqual([])
  expect(storyNews(told, [step('command', 12, 'x=1 is committed')], 10)).toEqual([
    'x=1 is committed.',
  ])
})

it('says the newest and how many more there were', () => {
  expect(tellOf(['One.'])).toBe('One.')
  expect(tellOf(['One.', 'Two.', 'Three.'])).toBe('Three. And 2 more.')
})
