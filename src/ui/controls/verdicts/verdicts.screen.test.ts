import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { attributesOf, becomes, seesTexts, textsOf } from '../../app/testing/read-page'
import { inLesson, openPicture, staleRead, threeInStep } from '../../picture/testing/pictures'
import { BrokenRules, SafetyVerdict, Verdicts } from './Verdicts'

/** S2 votes twice, so S1 and S3 both lead term 1. */
const twoLeaders = `cluster S1 S2 S3
opt oneVotePerTerm=false
timeout S1 S3
deliver RV *>S2
deliver RVR
`
const safety = '[data-testid=verdict-invariants]'

describe('the verdicts in the header', () => {
  const header = createElement(Verdicts)

  it('say that a correct run is safe, and warn if it is not saved', async () => {
    const { clusterStore } = await openPicture(threeInStep, header)
    await seesTexts('li', ['Safe so far'])
    clusterStore.setState({ storage: 'memory' })
    await seesTexts('li', ['not saved', 'Safe so far'])
    expect(attributesOf('li', 'data-state')).toEqual(['warn', 'ok'])
  })

  it('count the rules that are off, and say before the error that it comes later', async () => {
    const { cluster, debugStore } = await openPicture(twoLeaders, header)
    await seesTexts('li', ['1 rule off', '2 safety rules broken'])
    await cluster.goTo(debugStore.getState().branches.at(-1)?.violations[0]?.event ?? NaN)
    await seesTexts(safety, ['1 safety rule broken'])
    await cluster.goTo(1)
    await seesTexts(safety, ['later: 2 safety rules broken'])
    expect(attributesOf(safety, 'data-state')).toEqual(['bad'])
  })

  it('explain a stale read, and go to it', async () => {
    const app = await openPicture(`${staleRead}heal\nhb S1\nsettle`, header)
    await app.press('a read was wrong')
    await becomes(() => app.debugStore.getState().moment === null, false)
    expect(attributesOf(safety, 'title')).toEqual([
      'B read x as 1 after A was told that x=2 is done. It was a local read, which may be stale.',
    ])
    await becomes(() => app.viewStore.getState().selection, { type: 'event', event: 16 })
    expect(app.debugStore.getState().moment?.event).toMatchInlineSnapshot(`16`)
    await seesTexts(safety, ['a read was wrong'])
    await app.cluster.goTo(15)
    await app.press('later: a read was wrong')
    await becomes(() => app.debugStore.getState().moment?.event, 16)
  })
})

it('the verdict of a lesson covers only the run up to the moment that is shown', async () => {
  const only = inLesson({}, createElement(SafetyVerdict), createElement(BrokenRules))
  const { cluster, debugStore } = await openPicture(twoLeaders, only)
  await seesTexts(safety, ['2 safety rules broken'])
  const forgotten = 'Broken: Terms and Votes (a term or vote was not kept)'
  expect(textsOf('[role=alert]')).toEqual([`${forgotten}, Election Safety`])
  // S2's second vote is the first fault. There are two leaders only later.
  const secondVote = debugStore.getState().branches.at(-1)?.violations[0]?.event ?? NaN
  await cluster.goTo(secondVote - 1)
  await seesTexts(`${safety}, [role=alert]`, ['Safe so far'])
  await cluster.goTo(secondVote)
  await seesTexts(`${safety}, [role=alert]`, ['1 safety rule broken', forgotten])
})

it('the verdict of a lesson has the words of the header for a stale read', async () => {
  await openPicture(staleRead, inLesson({}, createElement(SafetyVerdict)))
  await seesTexts(safety, ['a read was wrong'])
})
