import { expect, it } from 'vitest'

import { lessonOf } from '../../playground/sharing/lesson/run-lesson'
import { linkedRun } from '../../playground/testing/linked-run'
import { projected } from './testing/projected'

const recorded = await linkedRun('partition-demo')
const { text } = await lessonOf(recorded)

it('plays the events of a recorded step in their order', async () => {
  const { deck, projector } = await projected(text)
  const { from, event } = recorded.story[0] ?? expect.unreachable()
  const keyframes = await projector.keyframesOf(deck.slides[1] ?? expect.unreachable())
  const events = keyframes.map((each) => each.event)
  expect(new Set(events).size).toBeGreaterThan(3)
  expect(events).toEqual(events.toSorted((a, b) => a - b))
  expect(events.filter((each) => each < from - 1 || each >= event)).toEqual([])
})

it('goes back and on in one branch', async () => {
  const { cluster, show } = await projected(text)
  for (const step of [3, 1, 5]) {
    await show(step)
    expect(cluster.state().moment?.event).toBe(recorded.story[step - 1]?.event)
  }
  expect(cluster.state().branches.map(({ origin }) => origin)).toEqual(['blank', 'opened'])
})

it('continues the recording where the author has added commands, and returns to it', async () => {
  const added = 'crash S5\nsay "S5 is {S5.role}."\n'
  const { cluster, show } = await projected(
    text.replace(/(^say .*\n[^]*?^say .*\n)/mu, `$1${added}`),
  )
  const statuses = () =>
    Object.values(cluster.state().moment?.world.servers ?? {}).map(({ status }) => status)
  expect(await show(2)).toBe('S5 is down.')
  expect(statuses().at(-1)).toBe('down')
  await show(3)
  expect(cluster.state().moment?.event).toBe(recorded.story[1]?.event)
  expect(statuses()).not.toContain('down')
})
