import { createElement } from 'react'
import { describe, expect, it } from 'vitest'

import { attributesOf, becomes, one, seesTexts, textsOf } from '../../app/testing/read-page'
import { Logs } from '../logs/world/Logs'
import { inSandbox, openPicture, threeInStep } from '../testing/pictures'
import { Rows } from '../../playground/screen/Rows'

const openRows = (scenario: string) => openPicture(scenario, inSandbox(createElement(Rows)))

it('the table has its columns before the first entry', async () => {
  await openRows('cluster S1 S2 S3 S4\nready\ncrash S4\ntimeout S1\ndeliver RV S1>S2\n')
  await seesTexts('tbody tr', [
    'S1 candidate 1 S1 0 1 of 4 votes',
    'S2 follower 1 S1 0 voted for S1',
    'S3 follower 0 – 0',
    'S4 crashed 0 – –',
  ])
  expect(textsOf('thead tr')).toEqual(['server role term vote commit 1 2 notes'])
})

it.each([
  ['its log is newer', 'node S2 term=1 log=1:x~1\nready\ntimeout S1', 'no: has a newer log'],
  ['its term is later', 'node S2 term=5\nready\ntimeout S1', 'no: has a later term'],
  ['it voted before', 'node S2 term=1 vote=S3\nready\ntimeout S1', 'no: voted for S3'],
  ['it has voted', 'ready\ntimeout S3\ndeliver RV S3>S2\ntimeout S1', 'voted for S3'],
  [
    'it has a leader',
    'opt prevote=true sticky=true\nready\ntimeout S3\nsettle\nhb S3\nsettle\ntimeout S1',
    'no: has a leader',
  ],
])('the row of a voter that refuses because %s says so', async (_, lines, reason) => {
  const request = lines.includes('prevote') ? 'PV' : 'RV'
  await openRows(`cluster S1 S2 S3\n${lines}\ndeliver ${request} S1>S2`)
  await seesTexts('[data-words=S2]', [reason])
})

it('a write opens on 1 of 5 copies, also before the leader’s disk has it', async () => {
  await openRows('cluster S1 S2 S3 S4 S5\nready\ntimeout S1\nsettle\nopt disk=hand\nput A x=1 @S1')
  await seesTexts('[data-words]', ['1 of 5 copies', '', '', '', ''])
  expect(attributesOf('[data-words=S1] [data-seats]', 'data-seats')).toEqual(['1/3'])
})

describe('the fold', () => {
  const common = Array.from({ length: 60 }, (_, i) => `1:x~${i}`).join(',')
  const long = threeInStep.replaceAll('1:x~1 commit=1', `${common} commit=60`)
  const indexesOf = (server: string) =>
    attributesOf(`td[data-entry][data-server=${server}]`, 'data-column').map(Number)
  const openAtEntry = (scenario: string, followed: number) =>
    openPicture(scenario, createElement(Logs, { before: null, followed }))

  it.each([
    ['commands', long, 60],
    ['bare terms', threeInStep.replaceAll('1:x~1 commit=1', `${'1,'.repeat(99)}1 commit=100`), 100],
  ])('stands for older %s, and a click pages back', async (_, scenario, end) => {
    const { user } = await openRows(scenario)
    const fold = await one('[data-fold]')
    const [first = 0, ...later] = indexesOf('S1')
    expect(later.at(-1)).toBe(end)
    expect(textsOf('thead td')).toEqual([`1–${first - 1}`])
    await user.click(fold)
    await becomes(() => indexesOf('S1').at(-1), first - 1)
  })

  it('counts the newer entries once it is open, and a click on the count scrolls on', async () => {
    const { user } = await openRows(long)
    await user.click(await one('[data-fold]'))
    await user.click(await one('[data-fold]'))
    const last = indexesOf('S1').at(-1) ?? 0
    const later = await one('[data-newer]')
    expect(later.textContent).toBe(`+${60 - last}`)
    await user.click(later)
    await becomes(() => indexesOf('S1')[0], last + 1)
  })

  it('keeps the font of a long log as large as that of a short one', async () => {
    const fontAfter = async (scenario: string) => {
      const { close } = await openRows(scenario)
      const font = (await one('[aria-label=Logs]')).style.getPropertyValue('--font')
      close()
      return parseFloat(font)
    }
    const short = await fontAfter(threeInStep.replaceAll('x~1', 'x~10'))
    expect(short).toBeGreaterThan(0.75)
    expect(await fontAfter(long)).toBe(short)
  })

  it('moves the words below the role', async () => {
    await openRows(`${long}put A x=1 @S1`)
    await seesTexts('[data-field=role] [data-words=S1]', ['1 of 3 copies'])
    expect(attributesOf('[data-words=S1] [data-seats]', 'data-seats')).toEqual(['1/2'])
  })

  it('never hides the step’s entry', async () => {
    await openAtEntry(long, 12)
    await one('#log-S1-60')
    expect(indexesOf('S1')).toContain(12)
    expect(indexesOf('S1')).not.toContain(11)
  })

  it.each([1, 12, 30])(
    'hides neither the first conflict nor the step’s entry %i',
    async (index) => {
      const newer = ['1:x~1', ...Array.from({ length: 29 }, (_, i) => `3:x~${i}`)].join(',')
      const diverged = `cluster S1 S2 S3
node S1 role=leader term=3 vote=S1 log=${newer} commit=30
node S2 term=3 vote=S1 log=${newer} commit=30
node S3 term=2 log=1:x~1,2:z~9 commit=1
ready
`
      await openAtEntry(diverged, index)
      await one('#log-S1-30')
      expect(indexesOf('S1')).toContain(index)
      expect(indexesOf('S1')).not.toContain(11)
      expect(textsOf('[data-conflict=true]')).toEqual(['2'])
    },
  )
})
