import { describe, expect, it } from 'vitest'

import { s1 } from '../../../../core/server/testing/servers'
import { lessonOf } from '../../../../playground/sharing/lesson/run-lesson'
import { scenarioLink } from '../../../../playground/sharing/scenario-link'
import { linkedRun } from '../../../../playground/testing/linked-run'
import threeDrops from '../../../../playground/testing/three-drops.link.txt?raw'
import { shownStoryOf } from '../../../actions/playback/use-story'
import { openApp } from '../../../app/testing/open-app'
import {
  attributesOf,
  becomes,
  one,
  rowsOf,
  seesTexts,
  shownTexts,
  textsOf,
} from '../../../app/testing/read-page'
import { ringAndRows } from '../../testing/pictures'

const elected = `cluster S1 S2 S3 S4 S5
opt noop=true reads=readindex
ready
timeout S1
deliver RV
deliver RVR
`
const flights = '[aria-label="Messages in flight"] li'
const counts = '[data-words] b'
const arrows = () => rowsOf('[data-arrow]', 'data-from', 'data-to', 'data-arrow')
const lostArrows = () => rowsOf('[data-arrow=cross]', 'data-from', 'data-to')
const seats = () => attributesOf('[data-words] [data-seats]', 'data-seats').join()

/** Runs a scenario, and returns the function that goes to a substep by its title. */
async function openInDetail(scenario: string) {
  const app = await openApp('#/sandbox', { scenario, only: ringAndRows })
  await one('button[data-server]')
  app.viewStore.setState({ grain: 'substep' })
  async function goTo(title: string, { isDetailed = true } = {}): Promise<void> {
    const { steps } = shownStoryOf(app.cluster.state(), isDetailed)
    expect(steps.map((step) => step.title)).toContain(title)
    await app.cluster.goTo(steps.find((step) => step.title === title)?.event ?? 0)
  }
  return { ...app, goTo }
}

describe('the picture of an election', () => {
  it('says on a refusal that the voter’s log is newer', async () => {
    const { goTo } = await openInDetail(`cluster S1 S2 S3 S4
node S2 term=1 log=1:x~1
ready
timeout S1
settle`)
    await goTo('The voters answer')
    expect(await shownTexts(flights, 3)).toMatchInlineSnapshot(`
      [
        "my log is newer",
        "vote",
        "vote",
      ]
    `)
  })

  it('counts the votes in seats, and keeps them beside the voters after the win', async () => {
    const { goTo } = await openInDetail(`${elected}settle`)
    await goTo('S1 asks for votes')
    await becomes(seats, '1/3')
    await seesTexts(flights, ['vote?', 'vote?', 'vote?', 'vote?'])
    await goTo('S1 has a majority')
    expect(await shownTexts('[data-words]', 5)).toMatchInlineSnapshot(`
      [
        "won with 3 of 5 votes",
        "voted for S1",
        "voted for S1",
        "voted for S1",
        "voted for S1",
      ]
    `)
    expect(seats()).toBe('3/3')
    // The new leader's no-ops and the later votes are only dots.
    expect(textsOf(flights).filter(Boolean)).toEqual([])
    expect(textsOf('[aria-label^=Arrived]')).toEqual(['vote', 'vote'])
    expect(arrows()).toEqual(['S2 | S1 | head', 'S3 | S1 | head'])
  })

  it('draws no vote out of a server that has crashed since it voted', async () => {
    const { goTo } = await openInDetail(`cluster S1 S2 S3 S4 S5
ready
timeout S1
deliver RV
deliver RVR S2>S1
crash S2
deliver RVR S3>S1`)
    await goTo('S1 has a majority')
    await seesTexts('[aria-label^=Arrived]', ['vote'])
  })

  it('says no more that a voter has refused, once a later election has begun', async () => {
    await openInDetail(`cluster S1 S2 S3 S4
ready
timeout S1
timeout S3
deliver RV S1>S2
deliver RV S3>S4
settle
timeout S3`)
    await seesTexts(counts, ['2 of 4 votes', '1 of 4 votes'])
    await seesTexts('[data-words=S4]', [''])
  })

  it('says that a timeout has begun it, but not after a handover', async () => {
    const { goTo } = await openInDetail(`${elected}settle\ntransfer S1>S2\nsettle`)
    await goTo('S1 begins term 1')
    expect(await shownTexts('[data-words=S1]', 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 votes after a timeout",
      ]
    `)
    await goTo('S2 begins term 2')
    expect(await shownTexts('[data-words=S2]', 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 votes",
      ]
    `)
  })

  it('has two rows of seats in joint consensus', async () => {
    await openInDetail(`cluster S1 S2 S3
spare S4 S5
node S1 role=leader term=1 vote=S1 log=1 commit=1
ready
joint S1 S1 S2 S3 S4 S5`)
    await becomes(seats, '1/2 1/3')
  })

  it('does not count a commit among voters that came after it', async () => {
    const { goTo } = await openInDetail(`${elected}settle
joint S1 S1,S2,S3
settle`)
    await goTo('The followers copy the change')
    await becomes(seats, '1/3 1/2')
    await goTo('Joint consensus is committed by both majorities')
    await becomes(seats, '')
  })
})

it('a lesson that was made from a run has the seats of its election', async () => {
  const { text } = await lessonOf(await linkedRun('partition-demo'), () => {}, true)
  await openApp(`${scenarioLink(text)}&step=12`)
  await becomes(seats, '1/3')
  // The requests that are cut off have only their crosses.
  expect(textsOf(flights).filter(Boolean)).toEqual(['vote?', 'vote?'])
  expect(attributesOf('[data-arrow]', 'data-arrow')).toEqual(['cross', 'cross', 'head', 'head'])
  // S2's vote is of term 1.
  expect(textsOf('[data-words=S2]')).toEqual([''])
})

it('a lesson draws its lost messages while it asks a question', async () => {
  await openApp('#/learn/commit/first-copy')
  await seesTexts('[data-lost]', ['x=3', 'x=3'])
})

it('the leader’s count says that an entry of an old term must wait', async () => {
  const inherited = 'put A x=1 @S1\ndeliver AE S1>S2\ndrop *\ncrash S1\ntimeout S2\nsettle'
  const { goTo } = await openInDetail(
    `${elected.replace('noop=true', 'noop=false')}settle\n${inherited}\nhb S2\nsettle`,
  )
  await goTo('S2 may not commit x=1 yet')
  expect(await shownTexts('[data-words=S2]', 1, '3 of 5')).toMatchInlineSnapshot(`
    [
      "3 of 5 confirmed, but of an old term",
    ]
  `)
})

it('a write that a crash has kept off its leader’s disk is not called replaced', async () => {
  await openInDetail(`${elected}settle\nopt disk=hand\nput A x=1 @S1\ncrash S1`)
  expect(await shownTexts('[data-client]', 1)).toMatchInlineSnapshot(`
    [
      "A put x=1 no answer; S1 is down",
    ]
  `)
})

it('the leader’s row says that a retry is not executed again', async () => {
  await openInDetail(`${elected}settle\nincr c.a n @S1\nsettle\nincr c.b n @S1 seq=1\nsettle`)
  expect(await shownTexts('[data-words=S1]', 1)).toMatchInlineSnapshot(`
    [
      "a retry: not executed again",
    ]
  `)
})

describe('the picture of a write', () => {
  const lostCopy = `${elected}settle
put A x=1 @S1
drop AE S1>S5
deliver AE S1>S2,S3
deliver AER S2>S1
`

  it('keeps a lost copy, and says beside each row what has become of the entry', async () => {
    const { cluster } = await openInDetail(`${lostCopy}deliver AER S3>S1`)
    await seesTexts('[data-words]', ['3 of 5 copies', 'stored', 'stored', '', 'message lost'])
    await seesTexts('[data-lost]', ['x=1'])
    expect(await shownTexts(counts, 1, '3 of 5')).toMatchInlineSnapshot(`
      [
        "3 of 5 copies",
      ]
    `)
    await becomes(lostArrows, ['S1 | S5'])
    await cluster.request({ type: 'crash', server: s1, fault: null })
    await seesTexts('[data-lost]', [])
  })

  it('does not call a second copy lost while it is on its way', async () => {
    await openInDetail(`${lostCopy}deliver AER S3>S1\nhb S1\ndeliver AE S1>S2`)
    await becomes(() => textsOf('[data-words]').at(-1), 'sent again')
    await seesTexts('[data-lost]', [])
  })

  it('does not bring a lost copy back after the second one has arrived', async () => {
    const { goTo } = await openInDetail(`${elected}settle
put A x=1 @S1
drop AE S1>S3,S4,S5
settle
hb S1
settle`)
    await goTo('3 messages are dropped')
    await seesTexts('[data-lost]', ['x=1', 'x=1', 'x=1'])
    await goTo('put x=1 is committed', { isDetailed: false })
    expect(await shownTexts(counts, 1, '3 of 5')).toMatchInlineSnapshot(`
      [
        "3 of 5 confirmed",
      ]
    `)
    await seesTexts('[data-lost]', [])
  })

  it.each([
    ['term=1 log=1', 'no index 2'],
    ['term=1 log=1,1', 'logs differ'],
    ['term=4 log=1', 'old term'],
  ])('says why a follower with %s refuses it: %s', async (follower, word) => {
    await openInDetail(`cluster S1 S2 S3
node S1 term=2 log=1,2
node S2 ${follower}
ready
timeout S1
drop RV S1>S2
deliver RV
deliver RVR
drop AE
put A x=1 @S1
hb S1
drop AE S1>S3
deliver AE S1>S2 nth=1`)
    await becomes(() => textsOf(flights).at(-1), word)
  })

  it('does not take what another leader has lost at the same index for its own', async () => {
    const { goTo } = await openInDetail(`${elected}settle
part S1,S2|S3,S4,S5
timeout S3
settle
put A x=1 @S1
settle
put B y=9 @S3
put C x=2 @S1
settle
hb S3
settle`)
    await goTo('The followers learn of the commit')
    await becomes(lostArrows, ['S3 | S1', 'S3 | S2'])
    expect(textsOf('[data-words]')).not.toContain('sent again')
  })

  it('does not show what its leader has lost in an earlier term', async () => {
    await openInDetail(`${elected}settle
put A x=1 @S1
drop AE S1>S2,S3,S4,S5
crash S1
restart S1
timeout S1
settle`)
    expect(await shownTexts(counts, 1, '5 of 5')).toMatchInlineSnapshot(`
      [
        "5 of 5 confirm index 3",
      ]
    `)
    expect(textsOf('[data-lost]')).toEqual([])
  })

  it('names the index that the leader counts if its log has several to choose from', async () => {
    await openInDetail(`${elected}settle\nput A x=1 @S1\nput B y=2 @S1`)
    expect(await shownTexts(counts, 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 confirm index 3",
      ]
    `)
  })

  it('shows a write that waits with all the copies that its leader can count', async () => {
    const waiting = 'part S1,S2|S3,S4,S5\nput A x=1 @S1\nsettle'
    const { goTo } = await openInDetail(`${elected}settle\n${waiting}\nheal`)
    await goTo('put x=1 goes to S1, and waits')
    expect(await shownTexts('[data-words=S1]', 1, '2 of 5')).toMatchInlineSnapshot(`
      [
        "2 of 5 copies",
      ]
    `)
    await becomes(lostArrows, ['S1 | S3', 'S1 | S4', 'S1 | S5'])
  })

  it('says that the leader’s disk is behind a follower’s', async () => {
    await openInDetail(`${elected}settle
opt disk=hand
put A x=1 @S1
deliver AE S1>S2
complete S2`)
    await seesTexts('[data-words=S1]', ['1 of 5 confirmed not on its own disk yet'])
  })
})

describe('the picture of a read', () => {
  it('names the heartbeats that confirm the leader, and counts the answers', async () => {
    const { goTo } = await openInDetail(`${elected}settle\nget A x @S1\nsettle`)
    await goTo('S1 checks that it leads')
    await becomes(() => attributesOf('[data-arrow=head]', 'data-to'), ['S2', 'S3', 'S4', 'S5'])
    // A long word is written once for all of them.
    expect(textsOf(flights).filter(Boolean)).toEqual(['still leader?'])
    expect(await shownTexts(counts, 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 confirm that S1 leads",
      ]
    `)
  })

  it('counts the answers for the read that is answered, while a later one waits', async () => {
    const { goTo } = await openInDetail(`${elected}settle
get A x @S1
get B y @S1
deliver AE S1>S5 nth=1
drop AE S1>S5
drop AE S1>S4
settle`)
    await goTo('get y goes to S1', { isDetailed: false })
    expect(await shownTexts(counts, 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 confirm S1 for get y",
      ]
    `)
    await goTo('get x returns nothing')
    expect(await shownTexts(counts, 1, '3 of 5')).toMatchInlineSnapshot(`
      [
        "3 of 5 confirm S1 for get x",
      ]
    `)
  })

  it('counts for the second of two reads, and names it', async () => {
    const { goTo } = await openInDetail(`${elected}settle
get A x @S1
deliver AE S1>S2
deliver AER
get B x @S1`)
    await goTo('get x (no. 2) goes to S1', { isDetailed: false })
    expect(await shownTexts(counts, 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 confirm S1 for get x (no. 2)",
      ]
    `)
    expect(textsOf(flights)).toContain('still leader?')
    expect(arrows().filter((arrow) => arrow.startsWith('S1'))).toHaveLength(4)
  })

  it.each([
    ['S1', '3 of 5'],
    ['S2', '5 of 5'],
  ])('has the seats by step too, when %s has answered', async (server, count) => {
    const { goTo, viewStore } = await openInDetail(
      `${elected}settle\nopt forward=true\nget A x @${server}\nsettle`,
    )
    viewStore.setState({ grain: 'step' })
    await goTo('get x returns nothing', { isDetailed: false })
    expect(await shownTexts(counts, 1, count)).toMatchSnapshot()
  })

  it('has no seats for a read that waits at another leader', async () => {
    const { goTo } = await openInDetail(`${elected}settle
part S1|S2,S3,S4,S5
timeout S2
settle
get A x @S1
settle
get B x @S2
settle`)
    await goTo('S2 checks that it leads')
    expect(await shownTexts(counts, 1, '1 of 5')).toMatchInlineSnapshot(`
      [
        "1 of 5 confirm that S2 leads",
      ]
    `)
  })

  it('says on its line that a new leader holds it, and blames no crashed server', async () => {
    await openInDetail(`${elected.replace('noop=true', 'noop=false')}crash S5\nget A x @S1`)
    expect(await shownTexts('[data-client]', 1)).toMatchInlineSnapshot(`
      [
        "A get x waits: no commit in S1’s term yet",
      ]
    `)
  })
})

it('by event, the count of copies is that of the write that is under way', async () => {
  const writes = 'settle\nput A x=1 @S1\nsettle\nput B x=2 @S1\nsettle'
  const { goTo, viewStore } = await openInDetail(`${elected}${writes}`)
  viewStore.setState({ grain: 'event' })
  await goTo('The followers store x=2')
  await becomes(() => textsOf(counts).join().includes('1 of 5'), true)
  expect(textsOf(counts)).toMatchInlineSnapshot(`
    [
      "1 of 5 confirmed",
    ]
  `)
})

it('shows all messages that a step drops, although a substep comes between them', async () => {
  const { story } = await linkedRun('three-drops')
  const { cluster, viewStore } = await openApp(threeDrops.trim())
  await becomes(() => shownStoryOf(cluster.state(), false).steps.length, story.length)
  viewStore.setState({ grain: 'substep' })
  await cluster.goTo(story.find(({ title }) => title === '3 messages are dropped')?.event ?? 0)
  await seesTexts('[data-lost]', ['x=2', 'x=2', 'x=2'])
})

it('a leader that steps down has the arrow of the server that told it, and no other', async () => {
  const { goTo } = await openInDetail(`${elected}settle
part S1|S2,S3,S4,S5
timeout S2
settle
heal
hb S1
deliver AE
deliver AER S4>S1`)
  await goTo('S1 steps down')
  await seesTexts('[aria-label^=Arrived]', ['term 2'])
  expect(arrows()).toEqual(['S4 | S1 | head'])
})
