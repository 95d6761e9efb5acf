import { describe, expect, it } from 'vitest'

import { optionNames } from '../../../core/explain/option-names'
import { createViewStore } from '../../../playground/store/selection-store'
import type { SetBreakpoint } from '../../../runtime/recording/breakpoint'
import { sampleWorld } from '../../../core/world/testing/sample-world'
import { keyBindings } from '../../actions/key-bindings'
import type { ActionState } from '../../actions/subjects'
import { sampleState, withoutLeader } from '../../actions/testing/sample-state'
import type { Stores } from '../../parts/stores'
import { filterActions, paletteActions } from './palette-actions'

const breakpoints: readonly SetBreakpoint[] = [
  { id: 1, breakpoint: { type: 'term', above: 4 }, isOn: true },
]
const present = { ...sampleState(), event: 300 }
const words = (state: ActionState, text = '') =>
  filterActions(paletteActions(state, breakpoints), text)
    .filter(({ whyNot }) => whyNot === null)
    .map(({ searchLabel }) => searchLabel)

describe('what can be done, by name', () => {
  it.each<{ text: string; expected: readonly string[]; why: string }>([
    { text: 'crash s2', expected: ['Crash S2'], why: 'a server that runs can crash' },
    {
      text: 's4 re',
      expected: ['Restart S4', 'Remove S4', 'Get from S4', 'Get from the memory of S4'],
      why: 'one that is down can start',
    },
    {
      text: 'partition',
      expected: [
        'Partition: cut off the leader with a minority',
        'Partition: leader alone',
        'Demo: A partition',
        'Lesson: The network splits',
      ],
      why: 'the tools’ menus are found',
    },
    { text: 'figure 6', expected: ['Board: Figure 6'], why: 'so are the paper’s logs' },
    {
      text: 'who can win board 8',
      expected: ['Board: Figure 8 (c)', 'Board: Figure 8 (e)'],
      why: 'also by their question',
    },
    { text: 'chaos', expected: ['Run chaos'], why: 'so is chaos' },
    { text: 'load 10 puts/s', expected: ['Load: 10 puts/s'], why: 'and load' },
    {
      text: 's2 tear',
      expected: ['Disk fault at S2: tear the last record'],
      why: 'a disk fault needs no form',
    },
    { text: 'theme dark', expected: ['Theme: dark'], why: 'in any order of words' },
    {
      text: 'previ',
      expected: ['Previous step', 'Previous event'],
      why: 'by a part of a word',
    },
    {
      text: 'until',
      expected: ['Run until a term exceeds 4', 'Run back until a term exceeds 4'],
      why: 'breakpoints are run to',
    },
    { text: 'branch here', expected: [], why: 'the present needs no branch' },
    { text: 'nothing like that', expected: [], why: 'and nothing else' },
  ])('$text: $why', ({ text, expected }) => {
    expect(words(present, text)).toEqual(expected)
  })

  it('puts what begins with the word before what only holds it', () => {
    const found = words(present, 'lin')
    expect(found.slice(0, 3)).toEqual([
      'Heal all links',
      'Lesson: Linearizable reads',
      'View: history',
    ])
    expect(words(present, 'li')[0]).toBe('Theme: light')
  })

  it('has the ways out of the past only there, and a stop only while something runs', () => {
    expect(words({ ...present, isPast: true }, 'branch here')).toEqual(['Branch here'])
    expect(words({ ...present, canGoLive: true })).toContain('Live: back to the present')
    expect(words({ ...present, isBesideOwn: true }, 'back to my cluster')).toEqual([
      'Back to my run',
    ])
    expect(words({ ...present, isBusy: true })).toContain('Stop running')
    expect(words({ ...present, isBusy: true }, 'until')).toEqual([])
    expect(words({ ...present, branches: 2 })).toContain('Next branch')
  })

  it('moves a server to the other side of a partition', () => {
    const cuts = ['S2', 'S3', 'S4', 'S5'].flatMap((id) => [`S1>${id}`, `${id}>S1`])
    const world = { ...sampleWorld(), links: { ...sampleWorld().links, cuts } }
    expect(words({ ...present, world }, 'other side s2')).toEqual(['Move S2 to the other side'])
    expect(words(present, 'other side')).toEqual([])
  })

  it('without a world there is still the page', () => {
    expect(words({ ...present, world: null }, 's1')).toEqual([])
    expect(words({ ...present, world: null })).toContain('Help and keys')
  })

  it('leaves out what the buttons refuse', () => {
    const noLeader = { ...present, world: withoutLeader() }
    expect(words(present, 'remove s2')).toEqual(['Remove S2'])
    expect(words(noLeader, 'remove')).toEqual(['Lesson: Removing a server'])
    expect(words(noLeader, 'demote')).toEqual([])
    expect(words(noLeader, 'add learner')).toEqual([])
  })

  it('has the selected event', () => {
    const selected = { ...present, selection: { type: 'event', event: 77 } } as const
    expect(words(selected, '77')).toEqual(['Go to event 77', 'Branch at 77'])
    expect(words({ ...selected, isPast: true, event: 77 }, '77')).toEqual(['Branch at 77'])
  })

  it('has each branch', () => {
    const branch = {
      id: 'b',
      name: 'trial',
      isLive: false,
      isShownAtEnd: false,
      otherId: 'a',
      otherName: 'main',
    }
    const found = filterActions(paletteActions(present, [], [branch]), 'trial')
    expect(found.map(({ searchLabel }) => searchLabel)).toEqual([
      'Show branch trial',
      'Continue branch trial',
      'Compare branch trial with main',
      'Rename branch trial',
    ])
  })

  it('has each link once', () => {
    expect(words(present, '–')).toEqual([
      'Cut S1 – S2',
      'Heal S1 – S3',
      'Cut S1 – S4',
      'Cut S1 – S5',
      'Cut S2 – S3',
      'Cut S2 – S4',
      'Cut S2 – S5',
      'Cut S3 – S4',
      'Cut S3 – S5',
      'Cut S4 – S5',
    ])
  })

  it('names each action once', () => {
    const all = words({ ...present, isPast: true, branches: 2 })
    expect(new Set(all).size).toBe(all.length)
  })

  it('shows every key but those that act on the selection or a lesson, or switch the view', () => {
    const all = paletteActions(
      { ...present, isPast: true, canGoLive: true, branches: 2, event: 5 },
      breakpoints,
    )
    const shown = all.map(({ key }) => key)
    const missing = keyBindings.filter(({ key }) => !shown.includes(key)).map(({ id }) => id)
    expect(missing).toEqual([
      'toggleMotion',
      'select',
      'crashOrRestart',
      'timeOut',
      'popOut',
      'changeSide',
      'cutOrHeal',
      'deliver',
      'drop',
      'switchView',
    ])
  })
})

describe('every ability and page is found', () => {
  it.each([
    ...Object.values(optionNames).map((label) => [label, 'options']),
    ['production', 'options'],
    ['switch rules', 'rules'],
    ['latency', 'network'],
    ['throughput', 'load'],
    ['storage', 'storage'],
  ])('“%s” finds the settings at %s', async (text, tab) => {
    const viewStore = createViewStore({ settingsTab: tab === 'load' ? 'rules' : 'load' })
    const found = filterActions(paletteActions(present, []), text)
    const offer = found.find(({ searchLabel }) => /^(Settings|Network|Load):/u.test(searchLabel))
    await offer?.run?.({ viewStore } as Stores)
    expect(viewStore.getState()).toMatchObject({ dialog: 'settings', settingsTab: tab })
  })

  it.each([
    ['partition', 'Partition: cut off the leader with a minority'],
    ['split', 'Partition: cut off the leader with a minority'],
    ['cut off s2', 'Isolate S2'],
    ['kill s2', 'Crash S2'],
    ['chaos', 'Run chaos'],
    ['snapshot', 'Snapshot, and drop the entries'],
    ['compact', 'Snapshot, and drop the entries'],
    ['disk', 'Disk faults'],
    ['torn', 'Disk faults'],
    ['latency', 'Network'],
    ['drop', 'Drop 50 % of messages'],
    ['load', 'Load'],
    ['members', 'Add server'],
    ['transfer', 'Make S2 leader'],
    ['rename', 'branches'],
    ['breakpoint', 'Breakpoints'],
    ['scenario', 'scenario'],
    ['embed', 'Share'],
    ['shiviz', 'Share'],
    ['speed', 'Faster'],
    ['screen reader', 'Screen reader announcements: off'],
    ['trace', 'Check a trace or a history'],
    ['jepsen', 'Check a trace or a history'],
    ['workshop', 'Workshop'],
    ['split vote', 'Demo: A split vote'],
    ['stale read', 'Demo: A stale read'],
    ['replication', 'Demo: A write'],
    ['log compaction', 'Demo: A snapshot'],
    ['membership', 'Demo: A new member'],
    ['split brain', 'Demo: A partition'],
    ['lesson split vote', 'Lesson: Two candidates'],
    ['lesson partition', 'Lesson: The network splits'],
    ['figure 2', 'Figure 2'],
    ['exam', 'The final test'],
    ['print', 'The whole course'],
    ['editor', 'Edit a lesson'],
    ['tour', 'First page'],
  ])('“%s” finds %s', (text, label) => {
    expect(words(present, text).join('\n')).toContain(label)
  })

  it.each([
    ['crash leader', 'Crash leader'],
    ['Crash  Leader ', 'Crash leader'],
    ['crash lead', 'Crash leader'],
    ['kill leader', 'Crash leader'],
    ['9 servers', 'New cluster…'],
    ['one way', 'Cut S1 → S2'],
    ['one-way s4', 'Cut S1 → S4'],
    ['cut s4 → s2', 'Cut S4 → S2'],
    ['cut s1 s2', 'Cut S1 – S2'],
    ['sandbox', 'Sandbox'],
    ['breakpoints', 'Breakpoints'],
  ])('“%s” has %s first', (text, label) => {
    expect(words(present, text)[0]).toBe(label)
  })

  it('“heal” heals all links, not the first one that is cut', () => {
    const whole = sampleWorld()
    const world = { ...whole, links: { ...whole.links, cuts: ['S1>S2', 'S1>S3'] as const } }
    expect(words({ ...present, world }, 'heal')[0]).toBe('Heal all links')
  })

  it('also with an article that its name lacks', () => {
    expect(words(present, 'crash the leader')[0]).toBe('Crash leader')
  })

  it('also one on the cluster that doesn’t apply, with the reason', () => {
    const all = paletteActions({ ...present, world: withoutLeader() }, [])
    expect(filterActions(all, 'crash leader').at(0)).toMatchObject({
      searchLabel: 'Crash leader',
      whyNot: 'There is no leader.',
    })
  })
})
