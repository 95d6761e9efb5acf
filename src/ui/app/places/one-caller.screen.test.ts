import { expect, it } from 'vitest'

import { paperOptions } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { followShownRun } from '../../../playground/api/shown-run'
import type { RaftApi } from '../../../playground/api/window-raft'
import { drawn } from '../testing/clock'
import { sees, type OpenedApp } from '../testing/open-app'
import { one } from '../testing/read-page'
import { selectServerOf } from '../testing/select-server'
import { openSlides } from '../testing/slides'

const header = { ...plainHeader, servers: sampleHeader.servers, options: paperOptions }

type Thing = readonly [(app: OpenedApp) => Promise<unknown>, (raft: RaftApi) => Promise<unknown>]

const inMenu = (menu: RegExp, item: string) => async (app: OpenedApp) => {
  await selectServerOf(app, item)
  await app.press(menu, await one('[aria-label=Tools], [aria-label=Actions]'))
  await app.press(new RegExp(`^${item}`, 'u'), await one('[role=menu]'))
}
const [crashes, cuts] = [/^Crash$/u, /^(Partition|Cut)$/u]
const next: Thing = [(app) => app.press('Next step'), (raft) => raft.move('nextStep')]

const things: readonly Thing[] = [
  [inMenu(crashes, 'Crash S4'), (raft) => raft.crash('S4')],
  [inMenu(crashes, 'Crash S1'), (raft) => raft.crash('S1')],
  next,
  [inMenu(crashes, 'Restart S4'), (raft) => raft.restart('S4')],
  [inMenu(cuts, 'Isolate S3'), (raft) => raft.partition(['S3'])],
  next,
  [inMenu(cuts, 'Heal all'), (raft) => raft.heal()],
  [(app) => app.press('Previous step'), (raft) => raft.move('previousStep')],
  // This one is in the past, so it begins a branch.
  [inMenu(crashes, 'Crash S2'), (raft) => raft.crash('S2')],
  [inMenu(crashes, 'Restart S2'), (raft) => raft.restart('S2')],
]

/** What a script can read after each of the things, which are done by mouse or by script. */
async function seenAfterEach(address: string, takeOver: string | null, isByMouse: boolean) {
  const app = await openSlides(address, { header })
  const { raft } = followShownRun(app.places)
  await one('button[data-server=S5]')
  if (takeOver !== null) await (isByMouse ? app.press(takeOver) : one('[aria-busy=false]'))
  const seen = []
  for (const [byMouse, byScript] of things) {
    await (isByMouse ? byMouse(app) : byScript(raft))
    await raft.settled()
    await drawn()
    const { event, branch } = raft.where()
    const isOwn = branch === app.places.sandbox.cluster.state().own
    // A notice tells only a person who has clicked that a branch has begun.
    const state = { ...raft.state(), notices: [] }
    seen.push({ state, events: await raft.told(1, event), isOwn })
  }
  app.close()
  return seen
}

it.each([
  ['the sandbox', '#/sandbox', null],
  ['a demo', '#/demo/write', 'What if…'],
  ['a lesson', '#/learn/in-15-minutes/followers-apply', 'What if…'],
])('ten things by mouse and by script give the same run in %s', async (_, address, takeOver) => {
  const byMouse = await seenAfterEach(address, takeOver, true)
  expect(await seenAfterEach(address, takeOver, false)).toEqual(byMouse)
  expect(new Set(byMouse.map(({ state }) => JSON.stringify(state))).size).toBeGreaterThan(8)
})

it('a script stays with a demo, which has no present until it forks', async () => {
  const app = await openSlides('#/demo/split-vote', { header })
  const { raft } = followShownRun(app.places)
  await raft.ready()
  await expect(raft.backToPresent()).rejects.toThrow('This is a recording')
  await expect(raft.play()).rejects.toThrow('This is a recording')
  expect(raft.state().servers).toHaveLength(4)
})

it.each([
  ['#/demo/none', 'could not be opened'],
  ['#/learn/none', 'There is no lesson'],
])('a script gets the sandbox at %s, which has no run', async (address, problem) => {
  const app = await openSlides(address, { header })
  const { raft } = followShownRun(app.places)
  await sees(problem)
  expect(raft.where().branch).toBe(app.places.sandbox.cluster.state().own)
})
