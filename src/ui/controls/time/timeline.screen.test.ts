import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { s1, s2, s3 } from '../../../core/server/testing/servers'
import { plainHeader } from '../../../core/world/testing/header'
import { openApp } from '../../app/testing/open-app'
import { all, attributesOf, becomes, rowsOf, seesTexts } from '../../app/testing/read-page'
import { Timeline } from './Timeline'
import styles from './Timeline.module.css'

const only = createElement(Timeline)
const labels = `.${styles.labels} span`
const paths = (name: string | undefined) => attributesOf(`path.${name}`, 'd')

describe('the timeline', () => {
  it('draws roles, terms, commits, cuts, crashes and restarts at their events', async () => {
    const { cluster } = await openApp('#/sandbox', { header: plainHeader, only })
    await cluster.request({ type: 'timeout', server: s1, timer: 'election' })
    for (let i = 0; i < 6; i++) await cluster.request({ type: 'step' })
    await cluster.request({ type: 'cut', from: s1, to: s2 })
    await cluster.request({ type: 'crash', server: s3, fault: null })
    await cluster.request({ type: 'restart', server: s3 })
    await cluster.request({ type: 'step' })
    await cluster.goTo(20)
    await becomes(() => paths(styles.restart), ['', '', 'M742.5 -5v10'])
    // A run of less than forty events has 22.5 pixels for each.
    expect(paths(styles.bar)).toEqual([
      'M157.5 -2h22.5v4h-22.5z',
      'M180 -5h202.5v10h-202.5z',
      'M382.5 -5h427.5v10h-427.5z',
      'M157.5 -2h90v4h-90z',
      'M247.5 -2h562.5v4h-562.5z',
      'M157.5 -2h157.5v4h-157.5z',
      'M315 -2h405v4h-405zM742.5 -2h67.5v4h-67.5z',
    ])
    expect(rowsOf(`.${styles.edge}`, 'data-shape', 'd')).toEqual([
      'candidate | M180 -5h202.5M180 5h202.5',
      'leader | M382.5 -5h427.5M382.5 5h427.5',
    ])
    expect(paths(styles.crash)).toEqual(['', '', 'M717 -3l6 6m0-6l-6 6'])
    expect(paths(styles.cut)).toEqual(['M607.5 6.5h202.5'])
    expect(rowsOf(`.${styles.chip}`, 'data-tint', 'transform')).toEqual(['1 | translate(382.5 -7)'])
    expect(attributesOf('svg[height] > g:not([data-axis])', 'transform').slice(0, 3)).toEqual([
      'translate(0 19.5)',
      'translate(0 32.5)',
      'translate(0 45.5)',
    ])
    await becomes(
      () => rowsOf(`.${styles.playhead}`, 'data-past', 'hidden', 'style'),
      ['true | - | height: 52px; transform: translateX(450px);'],
    )
  })

  it.each([
    { size: 5, named: ['S1', 'S2', 'S3', 'S4', 'S5'], top: '24.5px' },
    { size: 7, named: ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7'], top: '21.5px' },
    { size: 8, named: ['S2'], top: '17px' },
  ])('names $named of $size servers while S2 is selected', async ({ size, named, top }) => {
    const servers = Array.from({ length: size }, (_, i) => serverId(`S${i + 1}`))
    const view = { selection: { type: 'server', server: s2 } } as const
    await openApp('#/sandbox', { header: { ...plainHeader, servers }, view, only })
    await seesTexts(`${labels}:not([hidden])`, named)
    expect(all(`${labels}[data-selected=true]`).map(({ style }) => style.top)).toEqual([top])
  })
})
