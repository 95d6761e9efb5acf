import { expect } from 'vitest'

import { defaultRaftOptions } from '../../core/raft/index'
import { createMitCluster, electionMs, type MitCluster } from './testing/mit'
import { tellPart } from './testing/mit-tell'
import { createTraffic } from './testing/mit-traffic'

tellPart('3B', 'the log', {
  TestBasicAgree3B: [
    'words are agreed on at places 1, 2, 3, and nothing is before it is asked for',
    () => {
      const cluster = createMitCluster({ servers: 3, seed: 311 })
      for (let place = 1; place <= 3; place++) {
        expect(cluster.agreement.count(place)).toBe(0)
        expect(cluster.agree(`${place * 100}`, 3, false)).toBe(place)
      }
      cluster.end()
    },
  ],
  TestRPCBytes3B: [
    'each word of 5 kB goes to each other server once',
    () => {
      const traffic = createTraffic()
      const cluster = createMitCluster({ servers: 3, seed: 312, watch: traffic.watch })
      const first = cluster.agree('99', 3, false)
      const before = traffic.bytes()
      let words = 0
      for (let i = 1; i <= 10; i++) {
        const word = `${i}:${'x'.repeat(5000)}`
        expect(cluster.agree(word, 3, false)).toBe(first + i)
        words += word.length
      }
      // The course allows one copy for each server, including the leader, and 50 kB for everything else, so a
      // second copy for the followers would nearly pass. Here every copy counts.
      expect(traffic.bytes() - before).toBeGreaterThan(2 * words)
      expect(traffic.bytes() - before).toBeLessThan(2 * words + 20_000)
      cluster.end()
    },
  ],
  TestFollowerFailure3B: [
    'with one follower gone they agree, with both gone nothing is committed',
    () => {
      const cluster = createMitCluster({ servers: 3, seed: 313 })
      const { agree, disconnect, after, oneLeader, run } = cluster
      agree('101', 3, false)
      disconnect(after(oneLeader(), 1))
      agree('102', 2, false)
      run(electionMs)
      agree('103', 2, false)
      const leader = oneLeader()
      disconnect(after(leader, 1), after(leader, 2))
      expect(cluster.start(leader, '104')).toBe(4)
      run(2 * electionMs)
      expect(cluster.agreement.count(4)).toBe(0)
      cluster.end()
    },
  ],
  TestLeaderFailure3B: [
    'without the first leader the others go on, without the second nothing is committed',
    () => {
      const cluster = createMitCluster({ servers: 3, seed: 314 })
      const { servers, agree, disconnect, oneLeader, run } = cluster
      agree('101', 3, false)
      disconnect(oneLeader())
      agree('102', 2, false)
      run(electionMs)
      agree('103', 2, false)
      disconnect(oneLeader())
      const places = servers.map((id) => cluster.start(id, '104'))
      expect(places, 'one of them still believes that it leads').toContain(4)
      run(2 * electionMs)
      expect(cluster.agreement.count(4)).toBe(0)
      cluster.end()
    },
  ],
  TestFailAgree3B: [
    'a follower that comes back gets what it has missed',
    () => {
      const cluster = createMitCluster({ servers: 3, seed: 315 })
      const { agree, connect, disconnect, after, oneLeader, run } = cluster
      agree('101', 3, false)
      const apart = after(oneLeader(), 1)
      disconnect(apart)
      for (const word of ['102', '103']) agree(word, 2, false)
      run(electionMs)
      for (const word of ['104', '105']) agree(word, 2, false)
      connect(apart)
      agree('106', 3)
      run(electionMs)
      agree('107', 3)
      cluster.end()
    },
  ],
  TestFailNoAgree3B: [
    'three of five gone: place 2 is not committed; back again, place 2 or 3 is next for all',
    () => {
      const cluster = createMitCluster({ servers: 5, seed: 316 })
      const { agree, connect, disconnect, after, oneLeader, run } = cluster
      agree('10', 5, false)
      const leader = oneLeader()
      const apart = [1, 2, 3].map((steps) => after(leader, steps))
      disconnect(...apart)
      expect(cluster.start(leader, '20')).toBe(2)
      run(2 * electionMs)
      expect(cluster.agreement.count(2)).toBe(0)
      connect(...apart)
      const next = cluster.start(oneLeader(), '30')
      expect([2, 3]).toContain(next)
      agree('1000', 5)
      cluster.end()
    },
  ],
  TestConcurrentStarts3B: [
    'five words given in one term at once are all committed, each at a place of its own',
    () => {
      const cluster = createMitCluster({ servers: 3, seed: 317 })
      const { agreement } = cluster
      cluster.open()
      const leader = cluster.oneLeader()
      const term = cluster.oneTerm()
      const words = [100, 101, 102, 103, 104].map(String)
      const started = words.map((word) => ({ word, started: cluster.ask(leader, word) }))
      const places = () => started.map(({ started: { place } }) => place ?? Infinity)
      expect(
        cluster.until(() => places().every((place) => agreement.count(place) === 3), 2000),
      ).toBe(true)
      expect(cluster.oneTerm()).toBe(term)
      expect(places().map(agreement.wordAt)).toEqual(words)
      expect(new Set(places()).size).toBe(5)
      cluster.end()
    },
  ],
  TestRejoin3B: [
    'a deposed leader with words of its own comes back, and the logs become one',
    () => {
      const cluster = createMitCluster({ servers: 3, seed: 318 })
      const { agree, connect, disconnect, oneLeader } = cluster
      agree('101', 3)
      const first = oneLeader()
      disconnect(first)
      const lost = ['102', '103', '104']
      for (const word of lost) expect(cluster.start(first, word)).not.toBeNull()
      agree('203', 2)
      const second = oneLeader()
      disconnect(second)
      connect(first)
      agree('204', 2)
      connect(second)
      agree('205', 3)
      expect(cluster.agreement.words()).toEqual(['101', '203', '204', '205'])
      cluster.end()
    },
  ],
  TestBackup3B: [
    'tails of fifty words that went apart are repaired fast',
    () => {
      const cluster = createMitCluster({ servers: 5, seed: 319 })
      const { servers, agree, connect, disconnect, after, oneLeader, run } = cluster
      agree(cluster.word(), 5)
      const first = oneLeader()
      const others = [2, 3, 4].map((steps) => after(first, steps))
      disconnect(...others)
      giveFifty(cluster, first)
      run(electionMs / 2)
      disconnect(first, after(first, 1))
      connect(...others)
      for (let i = 0; i < 50; i++) agree(cluster.word(), 3)
      const second = oneLeader()
      const other = after(first, 2) === second ? after(second, 1) : after(first, 2)
      disconnect(other)
      giveFifty(cluster, second)
      run(electionMs / 2)
      disconnect(...servers)
      connect(first, after(first, 1), other)
      const since = cluster.simulation.world().at
      agree(cluster.word(), 3)
      const took = cluster.simulation.world().at - since
      // Going back one entry at a time, fifty times, would take more than 1.5 s.
      expect(took).toBeLessThan(1_000_000)
      for (let i = 0; i < 49; i++) agree(cluster.word(), 3)
      oneLeader()
      connect(...servers)
      agree(cluster.word(), 5)
      expect(cluster.agreement.words()).toHaveLength(102)
      cluster.end()
    },
  ],
  TestCount3B: [
    'few requests to elect, few for ten words, and when idle no more than heartbeats',
    () => {
      const traffic = createTraffic()
      const cluster = createMitCluster({ servers: 3, seed: 320, watch: traffic.watch })
      const leader = cluster.oneLeader()
      expect(traffic.requests()).toBeGreaterThanOrEqual(1)
      expect(traffic.untilLeader()).toBeLessThanOrEqual(30)

      cluster.open()
      cluster.run(200)
      const beforeWords = traffic.requests()
      const words = Array.from({ length: 10 }, () => cluster.word())
      const started = words.map((word) => cluster.ask(leader, word))
      const isDone = () =>
        started.every(({ place }) => cluster.agreement.count(place ?? Infinity) === 3)
      expect(cluster.until(isDone, 1000)).toBe(true)
      expect(traffic.requests() - beforeWords).toBeLessThanOrEqual(3 * (words.length + 1 + 3))

      const beforeIdle = traffic.requests()
      cluster.run(1000)
      // With two followers and a heartbeat every 50 ms, there are 40 per second. The course allows 60.
      const heartbeats = (2 * 1_000_000) / defaultRaftOptions.heartbeatInterval
      expect(heartbeats).toBe(40)
      expect(traffic.requests() - beforeIdle).toBeLessThanOrEqual(heartbeats + 4)
      cluster.end()
    },
  ],
})

/** Gives fifty words to a server that can't commit them. */
function giveFifty(cluster: MitCluster, server: MitCluster['servers'][number]): void {
  const started = Array.from({ length: 50 }, () => cluster.ask(server, cluster.word()))
  cluster.until(() => started.every(({ place }) => place !== null), 10)
  expect(started.map(({ place }) => place)).not.toContain(null)
}
