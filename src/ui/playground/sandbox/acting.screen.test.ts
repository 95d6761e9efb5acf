import { fireEvent } from '@testing-library/dom'
import { describe, expect, it } from 'vitest'

import { paperOptions } from '../../../core/raft/index'
import { plainHeader } from '../../../core/world/testing/header'
import { sampleHeader } from '../../../core/world/testing/sample-world'
import { createRaftApi } from '../../../playground/api/window-raft'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { controls, openApp, sees, textOf, waitFor } from '../../app/testing/open-app'
import { all, attributesOf, becomes, find, one, seesTexts } from '../../app/testing/read-page'
import { runFor } from '../../app/testing/run-for'
import { pagePorts } from '../../../runtime/cluster/page-ports'

/** The whole page over five new servers with the paper's Raft. */
async function open(address = '#/sandbox') {
  const app = await openApp(address, {
    header: { ...plainHeader, servers: sampleHeader.servers, options: paperOptions },
  })
  const raft = createRaftApi(app.cluster, app.clusterStore, pagePorts)
  const run = (ms: number) => runFor(app, ms)
  async function electS1(): Promise<void> {
    await raft.timeout('S1', 'election')
    await run(200)
  }
  async function command(line: string): Promise<void> {
    const field = await one('#command-line')
    await app.user.clear(field)
    await app.user.paste(line)
    await app.user.keyboard('{Enter}')
  }
  async function choose(menu: string, item: string): Promise<void> {
    await app.press(menu, await one('[aria-label=Tools]'))
    await app.press(item, await one('[role=menu]'))
  }
  return { ...app, raft, run, electS1, command, choose }
}

const answers = (words: unknown) => seesTexts('#command-result', [words])
const leaders = () => attributesOf('button[data-server][data-role=leader]', 'data-server')

describe('the sandbox', () => {
  it('refuses a command that cannot be taken in one sentence', async () => {
    const { electS1, command } = await open()
    await electS1()
    await command('put "" 7')
    await answers('The key must not be empty.')
    await command('put x 7 @S9')
    await answers('There is no server S9: this cluster has S1 to S5.')
    await command(`put x ${'v'.repeat(65_537)}`)
    await answers('The value is longer than 64 KiB.')
    await command('explode')
    await answers(expect.stringContaining('Unknown command “explode”.'))
  })

  it('does not call a write failed that a minority leader never answers', async () => {
    const { raft, electS1, command, choose, user, run } = await open()
    await electS1()
    await command('put x 0')
    await run(300)
    await answers(expect.stringContaining('committed'))
    await user.keyboard('{Escape}1')
    await choose('Partition', 'Isolate S1')
    await command('put x 1 @S1')
    await run(6000)
    await answers(
      expect.stringMatching(
        /^unknown: no answer in time\. Its entry at index \d+ is not committed$/u,
      ),
    )
    await choose('Partition', 'Heal all')
    await run(500)
    const { servers } = raft.state()
    const { id, term, lastIndex } = servers.find(({ role }) => role === 'leader') ?? expect.fail()
    for (const server of servers)
      expect(server).toMatchObject({ leader: id, lastApplied: lastIndex })
    await becomes(leaders, [id])
    await sees(`${id} leads term ${term}.`, find('[data-testid=headline]'))
  })

  it('names a link that is cut in one direction, until it is healed', async () => {
    const { raft } = await open()
    await raft.cut('S2', 'S1')
    await seesTexts('[aria-label=Links] > :first-child', ['Link S1–S2, cut from S2 to S1'])
    await raft.heal()
    await seesTexts('[aria-label=Links] > :first-child', ['Link S1–S2'])
  })

  it('marks a stale answer on the card of its client', async () => {
    const write = 'cluster S1 S2 S3\ntimeout S1\nsettle\npart S1,S2|S3\nput A x=1 @S1\nsettle'
    await open(scenarioLink(`${write}\nget B x @S3 mode=local\nget C x @S1 mode=local`))
    await one('[aria-label="Client B, get x (local) at S3, no x, stale"]')
    await one('[aria-label="Client C, get x (local) at S1, x=1"]')
    expect(controls(/^Client C1/u)).toEqual([])
  })

  it('lets a follower win that is timed out by its key', async () => {
    const { user, electS1, run } = await open()
    await electS1()
    await becomes(leaders, ['S1'])
    fireEvent.click(await one('button[data-server=S2]'))
    await user.keyboard('t')
    await run(100)
    await becomes(leaders, ['S2'])
  })

  it('has its command line focused by the search of another page', async () => {
    const { user } = await open('#/learn')
    await sees('Learn how Raft works')
    expect(all('#command-line')).toEqual([])
    await user.keyboard('{Control>}k{/Control}')
    await user.type(await one('[aria-label="Search actions"]'), 'enter a client command{Enter}')
    await becomes(() => document.activeElement?.id, 'command-line')
  })
})

describe('the debugger', () => {
  it('loses one vote, so that nobody leads', async () => {
    const { raft, press, cluster } = await open('#/debug')
    async function act(words: RegExp, action: string): Promise<void> {
      const list = await one('[aria-label="Next events"]:is(ol, ul)')
      const row = await waitFor(
        () => controls(words, list)[0] ?? expect.fail(`no row ${words} in ${textOf(list)}`),
      )
      if (row.getAttribute('aria-expanded') !== 'true') await press(words, list)
      await press(action, list)
      await cluster.settled()
    }
    for (const id of ['S4', 'S5']) await raft.crash(id)
    await act(/^S1 times out/u, 'Time out')
    await act(/^RequestVote, S1 to S2/u, 'Deliver')
    await act(/^RequestVote, S1 to S3/u, 'Deliver')
    await act(/^vote, S2 to S1/u, 'Deliver')
    expect(raft.state().servers[0]).toMatchObject({ role: 'candidate', term: 1 })

    await act(/^vote, S3 to S1/u, 'Drop')

    await becomes(() => controls(/^vote, S3 to S1/u), [])
    expect(raft.state().servers[0]).toMatchObject({ role: 'candidate', term: 1 })
    expect(leaders()).toEqual([])
    await sees('No leader', find('[data-testid=headline]'))
  })

  it('comes to the same state 50 events on and 50 back', async () => {
    const { raft, user, electS1 } = await open()
    async function move(key: 'ArrowRight' | 'ArrowLeft', times: number) {
      for (let i = 0; i < times; i++) {
        const { event } = raft.where()
        await user.keyboard(`{Shift>}{${key}}{/Shift}`)
        await waitFor(() => expect(raft.where().event).not.toBe(event))
        await raft.settled()
      }
      return raft.where()
    }
    await electS1()
    await seesTexts('[data-testid=playback]', ['Paused'])
    // Time may have been paused between two events, where the way back doesn't stop.
    const start = await move('ArrowRight', 1)

    const end = await move('ArrowRight', 50)
    expect(end.event).toBeGreaterThanOrEqual(start.event + 50)
    expect(end.hash).not.toBe(start.hash)

    const { event, hash } = start
    expect(await move('ArrowLeft', 50)).toMatchObject({ event, hash, isPast: true })
    await one('[data-testid=playback][data-state=past]')
    const again = await move('ArrowRight', 50)
    expect(again).toMatchObject({ event: end.event, hash: end.hash, isPast: false })
    expect(end.branches).toHaveLength(1)
  })
})
