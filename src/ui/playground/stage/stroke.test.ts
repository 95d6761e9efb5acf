import { expect, it } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { layoutStage } from '../../picture/layout/stage-layout'
import { sidesOfStroke } from './stroke'

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'].map(serverId)
const layout = layoutStage(servers, { width: 400, height: 500 })

it.each([
  { why: 'across the ring', line: [60, 120, 390, 350], sides: 'S1 S2 | S3 S4 S5' },
  { why: 'the other way', line: [390, 350, 60, 120], sides: 'S1 S2 | S3 S4 S5' },
  { why: 'below one server', line: [60, 170, 340, 170], sides: 'S1 | S2 S3 S4 S5' },
  { why: 'most of the way', line: [10, 300, 290, 300], sides: 'S1 S2 S5 | S3 S4' },
  { why: 'beside the ring', line: [10, 20, 390, 20], sides: '' },
  { why: 'towards the ring', line: [10, 300, 50, 300], sides: '' },
  { why: 'that is a slip in the middle', line: [190, 270, 215, 270], sides: '' },
])('a stroke $why separates "$sides"', ({ line: [x1 = 0, y1 = 0, x2 = 0, y2 = 0], sides }) => {
  const found = sidesOfStroke({ from: { x: x1, y: y1 }, to: { x: x2, y: y2 } }, layout.servers)
  expect(found.map((side) => side.join(' ')).join(' | ')).toBe(sides)
})
