import { describe, expect, it } from 'vitest'

import { openSimulatedCluster } from '../../../runtime/cluster/simulated/simulated-cluster'
import { openDebugger } from '../../../playground/debug/open-debugger'
import { serverId } from '../../../core/raft/index'
import { lessonFiles, readLesson } from '../../../course/lesson/course'
import { parseLesson, serversOf } from '../../../course/lesson/lesson'
import { emptyHeader, scenarioHeader } from '../../../runtime/scenario/run/first-world'
import joined from '../../../runtime/scenario/testing/pasted/two-lessons-joined.raft?raw'
import { startLessonRun } from './lesson-run'

function start(name: string) {
  const file = lessonFiles.find((each) => each.name === name)
  if (file === undefined) throw new Error(`There is no lesson ${name}.`)
  const lesson = readLesson(file)
  const cluster = openDebugger(openSimulatedCluster(scenarioHeader))
  const beats: number[] = []
  const pacer = { begin: async () => {}, before: async () => void beats.push(1) }
  return { lesson, cluster, run: startLessonRun(lesson, cluster), beats, pacer }
}

describe('a lesson on the servers of the page', () => {
  it.each(lessonFiles.map(({ name }) => name))('%s can be read to its end', async (name) => {
    const { lesson, run } = start(name)
    for (const step of lesson.steps.keys()) {
      const text = await run.show(step)
      expect(text).not.toMatch(/[{}]|nil|undefined/)
      expect(text.length).toBeGreaterThan(20)
    }
    const servers = Object.keys(run.picture(0)?.world?.servers ?? {})
    expect(servers).toEqual(serversOf(lesson.scenario).map(({ id }) => id))
  })

  it('shows each of two joined lessons in its own recording, forward and back', async () => {
    const lesson = parseLesson(joined)
    if (!('steps' in lesson)) throw new Error(lesson[0]?.sentence)
    const cluster = openDebugger(openSimulatedCluster(emptyHeader))
    const run = startLessonRun(lesson, cluster)
    async function rolesAt(step: number) {
      await run.show(step)
      const slots = Object.values(cluster.state().moment?.world.servers ?? {})
      return slots.map(({ server }) => server?.raft.role.type ?? 'down').join(' ')
    }
    expect(await rolesAt(6)).toBe('follower leader follower')
    expect(await rolesAt(7)).toBe('follower down follower')
    expect(await rolesAt(3)).toBe('leader follower follower')
    expect(run.picture(5)).toMatchObject({ before: null, keyframes: [] })
  })

  it('paces the last step, and plays what leads to it at once', async () => {
    const [skipping, stepping] = [start('one-server'), start('one-server')]
    await skipping.run.show(2, skipping.pacer)
    await stepping.run.show(1)
    await stepping.run.show(2, stepping.pacer)
    expect(stepping.beats.length).toBeGreaterThan(0)
    expect(skipping.beats).toEqual(stepping.beats)
  })

  it('goes back to a picture, and forward again without playing', async () => {
    const { cluster, run } = start('first-leader')
    const texts = [await run.show(0), await run.show(1), await run.show(2)]
    const before = cluster.state().branches.map(({ length }) => length)
    expect(await run.show(0)).toBe(texts[0])
    expect(cluster.state().moment?.event).toBeLessThan(cluster.state().branches.at(-1)?.length ?? 0)
    expect(await run.show(2)).toBe(texts[2])
    expect(cluster.state().moment).toBeNull()
    expect(cluster.state().branches.map(({ length }) => length)).toEqual(before)
  })

  it('goes on in the present if the page stops at a broken rule meanwhile', async () => {
    const { lesson, cluster, run, pacer } = start('lost-vote')
    const before = () => cluster.goTo(1, cluster.state().live)
    for (const step of lesson.steps.keys()) await run.show(step, { ...pacer, before })
    expect(cluster.state().moment).toBeNull()
  })

  it('begins again where the learner has changed the cluster', async () => {
    const { cluster, run } = start('first-leader')
    await run.show(1)
    await cluster.request({ type: 'crash', server: serverId('S1'), fault: null })
    expect(await run.show(3)).toBe(await start('first-leader').run.show(3))
  })
})
