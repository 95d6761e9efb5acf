import { expect, it } from 'vitest'

import { parseLesson } from '../../../course/lesson/lesson'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { lessonOf } from '../../../playground/sharing/lesson/run-lesson'
import { linkedRun } from '../../../playground/testing/linked-run'
import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../../runtime/scenario/run/first-world'
import { pointShown, startLessonRun } from './lesson-run'

const recorded = await linkedRun('partition-demo')
const { text } = await lessonOf(recorded)

function start(lines: string, cluster = openDebugger(openSimulatedCluster(emptyHeader))) {
  const lesson = parseLesson(lines)
  if (!('steps' in lesson)) throw new Error(JSON.stringify(lesson))
  const run = startLessonRun(lesson, cluster)
  /** Plays a step, and returns the events that were shown on the way. */
  async function play(step: number): Promise<readonly number[]> {
    const events: number[] = []
    const before = async () => void events.push(pointShown(cluster).event)
    await run.show(step, { begin: async () => {}, before })
    return events
  }
  return { cluster, run, play }
}

it('plays the events of a recorded step in their order, and the same ones in a replay', async () => {
  const { cluster, run, play } = start(text)
  await run.show(0)
  const { from, event } = recorded.story[0] ?? expect.unreachable()
  const events = await play(1)
  expect(new Set(events).size).toBeGreaterThan(3)
  expect(events).toEqual(events.toSorted((a, b) => a - b))
  expect(events.filter((each) => each < from - 1 || each >= event)).toEqual([])
  expect(pointShown(cluster).event).toBe(event)
  expect(await play(1)).toEqual(events)
})

it('goes back and on in one branch, also when the lesson is opened again', async () => {
  const { cluster, run } = start(text)
  for (const step of [3, 1, 5]) {
    await run.show(step)
    expect(pointShown(cluster).event).toBe(recorded.story[step - 1]?.event)
  }
  run.close()
  await start(text, cluster).run.show(2)
  expect(cluster.state().branches.map(({ origin }) => origin)).toEqual(['blank', 'opened'])
})

it('lets the servers continue where the author has added commands', async () => {
  const added = 'crash S5\nsay "S5 is {S5.role}."\n'
  const { cluster, run } = start(text.replace(/(^say .*\n[^]*?^say .*\n)/mu, `$1${added}`))
  expect(await run.show(2)).toBe('S5 is down.')
  expect(cluster.state().moment).toBeNull()
  await run.show(3)
  expect(cluster.state().moment?.event).toBe(recorded.story[1]?.event)
})
