import { expect, it } from 'vitest'

import { termOf } from '../../core/explain/messages'
import { set } from '../../core/lib/persistent-map'
import { linkedRun } from '../../playground/testing/linked-run'
import { firstOwners, giveColours, termsIn } from './TermColours'

it('the first eight terms have their usual colours', () => {
  expect(giveColours(firstOwners, [8, 0, 3, 1])).toBe(firstOwners)
})

it('a term passes over the colours of those in view, and keeps its own when they go', () => {
  const owners = giveColours(firstOwners, [9, 2, 1])
  expect(owners).toEqual([1, 2, 9, 4, 5, 6, 7, 8])
  expect(giveColours(owners, [9])).toBe(owners)
  expect(giveColours(owners, [9, 3])).toEqual([1, 2, 9, 3, 5, 6, 7, 8])
})

it('of more terms than colours, the first eight get one', () => {
  const inView = [81, 73, 65, 57, 49, 41, 33, 25, 17, 9, 1]
  expect(new Set(giveColours(firstOwners, inView))).toEqual(new Set(inView.slice(0, 8)))
})

it('a term in the logs keeps its colour, however many terms have sent messages to crashed servers', async () => {
  const { steps } = await linkedRun('many-failed-terms')
  const owners = steps.map(({ applied }) => termsIn(applied.world)).reduce(giveColours, firstOwners)
  expect(owners).toContain(13)
  expect(owners[0]).toBe(1)
})

it('the terms of messages come after those of logs, and stray messages have none', async () => {
  const { steps } = await linkedRun('many-failed-terms')
  const { world } = steps.at(-1)?.applied ?? expect.unreachable()
  const flight =
    steps.flatMap(({ applied }) => applied.sent).find(({ message }) => termOf(message) === 5) ??
    expect.unreachable()
  const termsWith = (isStray: boolean) =>
    termsIn({ ...world, inFlight: set(world.inFlight, flight.id, { ...flight, isStray }) })
  expect(termsWith(false)).toEqual([13, 1, 5])
  expect(termsWith(true)).toEqual([13, 1])
})
