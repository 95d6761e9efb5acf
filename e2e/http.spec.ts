import { Http } from './pages/http'
import { expect, test } from './pages/test'

/** A command gives up after some seconds of world time. On a busy machine, these would be too short in real time. */
const slowly = { speed: 0.1 }

test.describe('with a service worker', () => {
  test.use({ serviceWorkers: 'allow' })

  test('fetch asks the cluster, from its page and from another tab, also if that page closes', async ({
    raft,
    otherTab,
  }) => {
    await raft.open(slowly)
    const { id } = await raft.untilLeader()
    const [follower] = await raft.othersThan(id)
    const http = new Http(raft.page)
    await http.untilServed()
    // The follower redirects to the leader.
    expect(await http.fetch(`PUT kv/x?server=${follower}`, '1')).toBe('201')
    expect(await http.fetch('GET kv/y')).toContain('404')

    await otherTab.visit()
    const there = new Http(otherTab.page)
    await there.untilServed()
    expect(await there.fetch('GET kv/x')).toBe('200 1')

    // The leader takes a command that it can't commit.
    await raft.setOptions({ checkQuorum: false })
    const leader = await raft.untilLeader()
    await raft.crash(...(await raft.othersThan(leader.id)))
    const answer = there.fetch('PUT kv/x', '2')
    await raft.until(
      ({ servers }, last) => servers.some(({ lastIndex }) => lastIndex > last),
      leader.lastIndex,
    )
    await raft.close()
    expect(await answer).toContain('504 {"error":"The page that runs the cluster was closed')
    await otherTab.close()
  })
})
