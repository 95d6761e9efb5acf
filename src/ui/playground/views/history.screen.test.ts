import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { s1 } from '../../../core/server/testing/servers'
import { all, attributesOf, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { openPicture, staleRead, threeInStep } from '../../picture/testing/pictures'
import { HistoryView } from './HistoryView'
import { SlideHistory } from '../../picture/history/SlideHistory'

const verdict = '[data-testid=history-verdict]'
const bars = () => attributesOf('[data-operation]', 'data-operation').map(Number)

async function openHistory(scenario: string) {
  const app = await openPicture(scenario, createElement(HistoryView))
  await one(verdict)
  return { ...app, moment: () => app.debugStore.getState().moment?.event }
}

describe('the history of a run', () => {
  it('marks a stale read, filters by key, and goes to an answer', async () => {
    const app = await openHistory(`${staleRead}put C y=5 @S1\nsettle\ncrash S2\nheal`)
    expect(textsOf(verdict)).toMatchInlineSnapshot(`
      [
        "B read x=1 after A was told that x=2.",
      ]
    `)
    expect(attributesOf('[data-verdict]', 'data-verdict')).toEqual(['illegal'])
    expect(textsOf('[data-verdict] p')[0]).toMatch(/^Not linearizable: B read/u)
    expect(textsOf('[aria-label=Operations] text').join(' | ')).toMatchInlineSnapshot(
      `"Leader | S1, term 1 | Faults | links of S3 cut | S2 down | A | x=2 | B | get x → 1 | C | y=5"`,
    )
    expect(textsOf('option')).toEqual(['All keys', 'Contradiction only', 'Key x', 'Key y'])
    expect(attributesOf('[data-contradicting=true]', 'data-operation')).toMatchInlineSnapshot(`
      [
        "1",
        "2",
      ]
    `)

    await app.user.selectOptions(await one('select'), 'Key y')
    expect(bars()).toHaveLength(1)
    await app.user.click(await one('[data-operation]'))
    await becomes(() => app.moment() === undefined, false)
    const answer = app.moment()
    await app.press('Go there')
    await becomes(() => app.moment() === answer, false)
    expect({ answer, error: app.moment() }).toMatchInlineSnapshot(`
      {
        "answer": 22,
        "error": 16,
      }
    `)
    expect(all('[data-contradicting=true]')).toHaveLength(2)
  })

  it('quotes a key with spaces in its filter', async () => {
    const { cluster } = await openHistory('cluster S1\ntimeout S1\nput A x=1 @S1')
    const put = { type: 'put', key: 'my x', value: '2', mode: null } as const
    await cluster.request({ ...put, server: s1, as: { client: 'A', serial: 2 } })
    await seesTexts('option', ['All keys', 'Key “my x”', 'Key x'])
  })

  it('shows the newest of many operations, and can be zoomed', async () => {
    const writes = Array.from({ length: 16 }, (_, i) => `put c.w${i} x=${i} @S1\nsettle\n`)
    const app = await openHistory(threeInStep + writes.join(''))
    expect(attributesOf('[data-verdict]', 'data-verdict')).toEqual(['linearizable'])
    const range = () => `${bars()[0]} to ${bars().at(-1)}`
    const ranges = [range()]
    for (const button of ['Zoom in', 'Zoom in', 'Zoom out']) {
      await app.press(button)
      ranges.push(range())
    }
    const plot = await one('[aria-label=Operations]')
    const wheel = { bubbles: true, deltaX: -10, deltaY: 0 }
    plot.dispatchEvent(new WheelEvent('wheel', wheel))
    const place = (await one('input')) as HTMLInputElement
    await becomes(() => Number(place.max) - Number(place.value), 1)
    expect(ranges).toMatchInlineSnapshot(`
      [
        "8 to 16",
        "12 to 16",
        "15 to 16",
        "12 to 16",
      ]
    `)
  })

  it('asks for a command while it is empty', async () => {
    await openHistory('cluster S1 S2 S3')
    expect(textsOf('[aria-label=History]')).toMatchInlineSnapshot(`
      [
        "Nothing to check: no operation was answered. Send a command, such as put x=1.",
      ]
    `)
  })
})

it('the history of a lesson ends at the moment that is shown', async () => {
  const only = createElement(SlideHistory)
  const { cluster, clusterStore } = await openPicture(staleRead, only)
  await becomes(() => attributesOf(verdict, 'data-verdict'), ['illegal'])
  await cluster.goTo((clusterStore.getState().world?.count ?? 0) - 1)
  await seesTexts(verdict, ['A client’s bar is a call. It may take effect at its dot.'])
})
