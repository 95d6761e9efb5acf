import { expect, it } from 'vitest'

import { speedFrom } from './speeds'

it.each([
  { text: null, perMille: 50 },
  { text: '1', perMille: 1000 },
  { text: '0.125', perMille: 125 },
  { text: '0.01', perMille: 10 },
  { text: '10', perMille: 10 },
  { text: '1000', perMille: 1000 },
])('an address may ask for a speed: $text', ({ text, perMille }) => {
  expect(speedFrom(text)).toEqual({ perMille, isPaused: false, problem: null })
})

it('an address may ask for paused time', () => {
  expect(speedFrom('0')).toEqual({ perMille: 50, isPaused: true, problem: null })
})

it.each(['1001', '2', '-1', '', 'fast'])('and is told what is wrong with it: %s', (text) => {
  expect(speedFrom(text)).toEqual({
    perMille: 50,
    isPaused: false,
    problem:
      '?speed= takes a number from 0.01 to 1, where 1 is real time, or 0 to start with paused time. The speed is 0.05 now.',
  })
})
