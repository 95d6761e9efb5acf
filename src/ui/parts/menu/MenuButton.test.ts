import { expect, it } from 'vitest'

import { placeMenu } from './MenuButton'

const phone = { width: 390, height: 800 }

it('opens above a low button, no higher than the window', () => {
  expect(placeMenu({ left: 20, top: 600, bottom: 640 }, 200, phone)).toEqual({
    left: '20px',
    top: 'auto',
    bottom: '208px',
    maxHeight: '584px',
  })
})

it('opens below a high button, and moves left to stay in the window', () => {
  expect(placeMenu({ left: 340, top: 100, bottom: 140 }, 200, phone)).toEqual({
    left: '182px',
    top: '148px',
    bottom: 'auto',
    maxHeight: '644px',
  })
})
