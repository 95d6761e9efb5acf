import { expect, test } from './pages/test'

test('a follower that missed what was compacted installs the snapshot, and keeps it', async ({
  raft,
  debug,
  view,
}) => {
  await raft.openWithLeader()
  await raft.setOptions({ snapshotTail: 0, maxSnapshotPiece: 100 })
  const behind = 'S3'
  await raft.crash(behind)
  const load = await raft.startLoad({ commands: 40, inFlight: 10 })
  await load.finish()
  // From here on the leader is the one whose log is compacted.
  const leader = await raft.pauseWithLeader()

  await view.actOn(leader.id, 'Take a snapshot')
  await raft.until(
    ({ servers }, id) => servers.some((server) => server.id === id && server.snapshot !== null),
    leader.id,
  )
  const { snapshot } = await raft.server(leader.id)
  const through = snapshot?.lastIncludedIndex ?? 0
  expect(through).toBeGreaterThan(40)
  await expect(view.logs).toContainText(`1–${through}`)

  await raft.restart(behind)
  await debug.fire(leader.id, 'heartbeat')
  await debug.settle()
  await debug.fire(leader.id, 'heartbeat')
  await debug.settle()
  const { servers } = await raft.state()
  const installed = servers.find(({ id }) => id === behind)
  expect(installed?.snapshot).toMatchObject({ lastIncludedIndex: through })
  expect(installed?.values).toEqual(servers.find(({ id }) => id === leader.id)?.values)
  await load.expectExactlyOnce(servers)

  await raft.crash(behind)
  await raft.restart(behind)
  expect(await raft.server(behind)).toMatchObject({
    snapshot: { lastIncludedIndex: through },
    disk: { snapshotIndex: through },
  })
  await raft.play()
  await raft.untilConverged()
})
