import { describe, expect, it, onTestFinished, vi } from 'vitest'

import { serverId } from '../../../core/raft/index'
import { leaderOf } from '../../../core/world/queries'
import { findDemo } from '../../../playground/demos/demos'
import { makeDemoDeck } from '../../../playground/demos/demo-deck'
import type { OpenedApp } from '../../app/testing/open-app'
import {
  all,
  arrivesAt,
  attributesOf,
  becomes,
  one,
  seesTexts,
  textsOf,
} from '../../app/testing/read-page'
import { selectServerOf } from '../../app/testing/select-server'
import { openSlides, says, setReducedMotion, stepRow } from '../../app/testing/slides'
import { openedDemos } from './opened-demo'

const invitation = /^Your turn/u
const menuItems = () => attributesOf('[role=menuitem]', 'aria-label')

/** Opens a demo, and goes to a slide by a clicker. Slides are counted from 0. */
async function openAt(name: string, slide: number): Promise<OpenedApp> {
  const app = await openSlides(`#/demo/${name}`)
  await says(/\?$/u)
  for (let i = 0; i < slide; i++) await app.user.keyboard('{PageDown}')
  await becomes(() => textsOf('nav .vh')[0]?.split(' ')[0], `${slide + 1}`)
  await one('[data-sentence][aria-busy=false]')
  return app
}

/** Opens a demo on the way to its second slide, with a clock that stands still. */
async function openInMotion(): Promise<OpenedApp> {
  const app = await openAt('election', 0)
  setReducedMotion(false)
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now())
  onTestFinished(() => clock.mockRestore())
  await app.press('Next')
  await one('[data-sentence][aria-busy=true]')
  return app
}

async function choose(app: OpenedApp, menu: string, item: string): Promise<void> {
  await app.press(menu)
  await app.press(item)
}

/** Selects the server that the item names, and chooses the item. */
async function chooseForServer(app: OpenedApp, menu: string, item: string): Promise<void> {
  await selectServerOf(app, item)
  await choose(app, menu, item)
}

describe('a demo', () => {
  it('counts as many votes for a winner as it shows', async () => {
    await openAt('figure-8', 4)
    const words = textsOf('[data-words]')
    expect(words.filter((text) => /^voted for\sS5/u.test(text))).toHaveLength(3)
    expect(words.join()).toContain('won with 4 of 5 votes')
  })

  it.each(['election', 'split-vote'])(
    '%s says why four vote and the win counts three',
    async (name) => {
      await openAt(name, 7)
      const words = textsOf('[data-words]')
      expect(words.filter((text) => /^voted for\sS1/u.test(text))).toHaveLength(3)
      expect(words.join()).toContain('won with 3 of')
      expect(textsOf('[data-sentence]').join()).toMatch(/all four .* counted three/iu)
    },
  )

  it('opens on its question, with a bar, What if… and two keys, and ends on its answer', async () => {
    const app = await openAt('write', 0)
    expect(stepRow()).toBe('1 of 6 | What if… | (Back) | Next')
    expect(all('input, [role=slider], [role=tab]')).toEqual([])
    expect(textsOf('[data-entry]')).toHaveLength(5)
    await app.user.keyboard('{End}')
    await says(/^A write is committed once/u)
    expect(stepRow()).toBe('6 of 6 | What if… | Back | (Next)')
  })

  it('opens its run at the question, so that a script finds what the picture shows', async () => {
    const { marks } = await makeDemoDeck(findDemo('write')!)
    const app = await openAt('write', 0)
    expect(app.cluster.state().moment?.event).toBe(marks[0]?.world.count)
  })

  it('ends a motion at a script’s request, instead of leading back from its branch', async () => {
    const app = await openInMotion()
    await app.cluster.request({ type: 'crash', server: serverId('S2'), fault: null })
    await one('[data-sentence][aria-busy=false]')
    expect(app.cluster.state().shown).toBe(app.cluster.state().live)
  })

  it('turns from its question to the next slide, and back', async () => {
    const demo = findDemo('figure-8')!
    const { deck, marks } = await makeDemoDeck(demo)
    const app = await openAt(demo.name, 1)
    await says(deck.slides[1]!.sentence)
    expect(app.cluster.state().moment?.event).toBe(marks[1]?.world.count)
    await app.press('Back')
    await becomes(() => app.cluster.state().moment?.event, marks[0]?.world.count)
  })

  it.each(['write', 'partition'])('%s keeps a turn of the stills while it opens', async (name) => {
    const link = `#/demo/${name}`
    const spy = vi.spyOn(openedDemos, 'set').mockImplementationOnce(() => {
      history.replaceState(history.state, '', `${link}/2`)
      dispatchEvent(new PopStateEvent('popstate'))
      return openedDemos
    })
    await openSlides(link)
    await says((await makeDemoDeck(findDemo(name)!)).deck.slides[1]!.sentence)
    spy.mockRestore()
  })

  it('names the heartbeats of the slide that is about them, and no others', async () => {
    const app = await openAt('election', 4)
    const flying = () => attributesOf('[data-message] button', 'aria-label')
    expect(flying()).toEqual([])
    await app.press('Next')
    await says(/heartbeats/u)
    expect(flying()).toHaveLength(4)
    expect(textsOf('[data-message]').join()).toContain('heartbeat')
  })

  it('has the story’s sentence where a script goes between two slides', async () => {
    const app = await openAt('partition', 0)
    await app.cluster.goTo(26)
    await says(/S3/u)
    await app.press('Next')
    await says(/^S3 has three of five votes/u)
  })

  it('is turned by Enter also while a message is selected', async () => {
    const app = await openAt('election', 5)
    await app.user.click(await one('[data-message] button'))
    await app.user.keyboard('{Enter}')
    await becomes(() => textsOf('nav .vh')[0]?.split(' ')[0], '7')
  })

  it('keeps its slide through a reload, also in the other ending', async () => {
    const app = await openAt('figure-8', 6)
    await arrivesAt('#/demo/figure-8/7')
    app.close()
    await openSlides(null)
    await says(/^\(e\) Back to \(c\)/u)
  })
})

describe('What if…', () => {
  it('shows four actions, and stores nothing until one is chosen', async () => {
    const app = await openAt('partition', 5)
    await app.press('What if…')
    await says(invitation)
    expect(textsOf('[aria-label=Actions] button')).toEqual(['Write', 'Crash', 'Cut', 'More'])
    expect(location.hash).toBe('#/demo/partition/6')
    await app.press('Back to the demo')
    await says(/^Client B writes x=3/u)
  })

  it('tells what follows, stays paused, and leads back to the same slide', async () => {
    const app = await openAt('figure-8', 6)
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Crash S4')
    await says(/^S4 crashes/u)
    await arrivesAt(/^#\/demo\/figure-8\/7\?try=/u)
    await choose(app, 'Write', 'Write x=5 at S1')
    await says(/x=5.* committed/u)
    expect(app.cluster.isPlaying()).toBe(false)
    await app.press('Back to the demo')
    await says(/^\(e\) Back to \(c\)/u)
    expect(location.hash).toBe('#/demo/figure-8/7')
  })

  it('writes as a client that has no open command', async () => {
    const app = await openAt('partition', 2)
    await app.press('What if…')
    await choose(app, 'Write', 'Write x=3 at S1')
    await seesTexts('[data-client=B] code', ['put x=3'])
    expect(textsOf('[data-client=A] code')).toEqual(['put x=2'])
  })

  it('begins at the slide, also while the motion to it is under way', async () => {
    const { marks } = await makeDemoDeck(findDemo('election')!)
    const app = await openInMotion()
    await app.press('What if…')
    await becomes(() => app.cluster.state().moment?.event, marks[1]?.world.count)
  })

  it('says that the servers are starting, and offers nothing else meanwhile', async () => {
    const app = await openAt('write', 1)
    const fork = app.cluster.fork.bind(app.cluster)
    let start = () => {}
    const started = new Promise<void>((resolve) => (start = resolve))
    vi.spyOn(app.cluster, 'fork').mockImplementationOnce(() => started.then(() => fork()))
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Crash S4')
    await says(/^One moment/u)
    expect(textsOf('[data-actions] :disabled')).toEqual(['Back to the demo'])
    start()
    await says(/^S4 crashes/u)
  })

  it('can be shared, although Present has no header', async () => {
    const app = await openAt('retry', 1)
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Crash S2')
    await choose(app, 'More', 'Share…')
    await becomes(() => app.viewStore.getState().dialog, 'share')
  })

  it('begins a branch also for what the demo does next', async () => {
    const app = await openAt('retry', 1)
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Crash S1')
    await arrivesAt(/try=/u)
  })

  it('leads back from the debugger to the talk, and writes a value that no snapshot has', async () => {
    const app = await openAt('snapshot', 2)
    await app.press('What if…')
    await choose(app, 'Write', 'Write x=4 at S1')
    await arrivesAt(/try=/u)
    await choose(app, 'More', 'The whole run in detail')
    await one('[aria-label=Story]')
    await app.press('Back to the demo')
    await says(/^S1 and S2 each save a snapshot/u)
  })

  it('leads by More to the whole run, whose address keeps the debugger', async () => {
    const app = await openAt('partition', 2)
    await app.press('What if…')
    await choose(app, 'More', 'The whole run in detail')
    await arrivesAt('#/demo/partition/3?panel=story')
    await one('[aria-label=Story]')
    expect(app.viewStore.getState().grain).toBe('substep')
  })
})

describe('What if… in a lesson', () => {
  it('has nothing that the lesson has not shown', async () => {
    const app = await openSlides('#/learn/in-15-minutes/why-copies')
    await app.press('What if…')
    await says(invitation)
    await selectServerOf(app, 'Restart S4')
    await app.press('Crash')
    expect(textsOf('[role=menu]').join()).not.toContain('leader')
    await app.press('Restart S4')
    await says('All servers run. You can write.')
    await app.press('More', await one('[aria-label=Actions]'))
    await becomes(menuItems, ['Read x', 'The whole run in detail'])
    await choose(app, 'Write', 'Write x=2')
    await becomes(() => textsOf('[data-client=A]').at(-1), 'A put x=2 done')
    await seesTexts('[data-entry^="S1:"]', ['x=1', 'x=2'])
    expect(textsOf('main').join()).not.toMatch(/term|leader|majority|copies|session/u)
    expect(app.cluster.isPlaying()).toBe(false)
  })

  it('promises no write that cannot finish, and is turned by a clicker', async () => {
    const app = await openSlides('#/learn/in-15-minutes/why-copies')
    await app.press('What if…')
    await chooseForServer(app, 'Cut', 'Isolate S1')
    await says(/Writes have to wait/u)
    await app.user.keyboard('{PageUp}')
    await says(/^(?!.*links are cut)/u)
    await chooseForServer(app, 'Crash', 'Crash S2')
    await chooseForServer(app, 'Crash', 'Crash S3')
    await says('S2, S3 and S4 are down. Too few can work together, so no write can finish.')
  })

  it('says why a write still waits when new ones can finish', async () => {
    const app = await openSlides('#/learn/in-15-minutes/why-copies')
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Restart S4')
    await choose(app, 'Cut', 'Split in two')
    await choose(app, 'Write', 'Write x=2')
    await says(/Writes have to wait/u)
    const leader = () => leaderOf(app.clusterStore.getState().world ?? expect.unreachable())
    for (let i = 0; i < 20 && leader() === 'S1'; i++) await app.cluster.move('nextStep')
    await says(/cut\. S1 reaches too few others to finish a write\. S[345] can take new ones\.$/u)
  })

  it.each(['The whole run in detail', 'Who can win?'])(
    'stays in its own run for “%s”, also before an action',
    async (item) => {
      const app = await openSlides('#/learn/sessions/end')
      await app.press('What if…')
      await app.press('More', await one('[aria-label=Actions]'))
      await app.press(item)
      await arrivesAt(/^#\/learn\/sessions\/end\?panel=\w+&try=/u)
    },
  )

  it('leads back to the picture of its step, after a key has shown another event', async () => {
    const app = await openSlides('#/learn/in-15-minutes/second-write')
    await one('[data-sentence][aria-busy=false]')
    const event = () => app.cluster.state().moment?.event
    const ofStep = event()
    await app.press('What if…')
    await app.cluster.move('previous')
    expect(event()).not.toBe(ofStep)
    await app.press('Back to the lesson')
    await becomes(event, ofStep)
  })

  it('has the parts that its step shows on request', async () => {
    const app = await openSlides('#/learn/sessions/end')
    await app.press('What if…')
    await says(invitation)
    expect(textsOf('main').join()).toContain('notes sessions values')
  })

  it('gets its address only once a reload would find it', async () => {
    const app = await openSlides('#/learn/in-15-minutes/why-copies')
    let hashWhenSaved = ''
    vi.spyOn(app.place ?? expect.unreachable(), 'untilSaving').mockImplementation(async () => {
      await Promise.resolve()
      hashWhenSaved = location.hash
    })
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Crash S2')
    await arrivesAt(/try=/u)
    expect(hashWhenSaved).toBe('#/learn/in-15-minutes/why-copies')
  })

  it('tells the story once the lesson has its words, also when it is reopened', async () => {
    const app = await openSlides('#/learn/in-15-minutes/second-write')
    await app.press('What if…')
    await chooseForServer(app, 'Crash', 'Crash S1')
    await says(/^The leader S1 crashes/u)
    await arrivesAt(/try=/u)
    const address = location.hash
    const entry: unknown = history.state
    await app.press('Sandbox')
    await arrivesAt('#/sandbox')
    history.replaceState(entry, '', address)
    dispatchEvent(new PopStateEvent('popstate'))
    await says(/^The leader S1 crashes/u)
    expect(all('[data-link]')).toEqual([])
  })
})
