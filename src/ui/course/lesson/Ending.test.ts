import { expect, it } from 'vitest'

import type { World } from '../../../core/world/world'
import { readLesson } from '../../../course/lesson/course'
import { lessonMoments } from '../../../runtime/scenario/run/lesson-moments'
import { taskIn } from './Ending'

const failover = 'Send “put x=7”, then crash the leader. Does “get x” still find 7?'

it.each([
  [
    'cluster S1 S2 S3; crash S2',
    'Send “put x=7”, then restart S2. When does its log get the write?',
  ],
  ['cluster S1 S2 S3; part S1|S2,S3', 'Send “put x=7”, then heal the network. Which logs change?'],
  ['cluster S1 S2', 'Send “put x=7”, crash a server, then send “get x”. What brings the answer?'],
  ['cluster S1 S2 S3', failover],
  ['cluster S1 S2 S3; timeout S1; settle', failover],
])('suggests what to try after %s', async (lines, task) => {
  const text = `${lines}; say "The end."`.replaceAll('; ', '\n')
  const [world] = await lessonMoments(readLesson({ name: 'test', text }).scenario, 1)
  expect(taskIn(world as World)).toBe(task)
})
