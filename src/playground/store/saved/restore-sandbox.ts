import type { World } from '../../../core/world/world'
import type { BranchStore } from '../../../runtime/adapters/branches-indexeddb'
import { isGiven, maxNameLength } from '../../../runtime/recording/shared-run'
import { isNamed } from '../../debug/branches/earlier-releases'
import type { Branch, Debugger } from '../../debug/debugger'
import type { LeftRun } from '../../sharing/before-reload'
import { hasNewerWrite } from '../../sharing/newer-write'
import { goToSaved, type SavedEvent } from '../go-to-saved'
import { openSaved } from './open-saved'

const disksAreNewer =
  'The servers have restarted from their disks, which were newer than the recording. The earlier story is under Branches.'

const disksAreUnknown =
  'The servers have restarted from their disks, which may be newer than the recording. The earlier story is under Branches.'
const storyIsLost =
  'The servers have restarted from their disks. The browser has not stored the story before that.'
/** How long a server may take to read its disk before the page goes on without knowing it, in milliseconds. */
const patienceMs = 30_000

export function isOwn(run: LeftRun): boolean {
  return run.isOwn === true
}

/** The own cluster's last run as a branch like any other, because the cluster goes on without it. */
export function asEarlierRun(run: LeftRun, ownName: string): LeftRun {
  const suffix = ', earlier'
  const name = ownName.slice(0, maxNameLength - suffix.length) + suffix
  return { ...run, name, isNamed: isNamed(run) }
}

/**
 * Continues the runs that the last page has left, and shows the moment that it showed. The cluster's servers have just
 * started from their disks.
 */
export async function restoreSandbox(
  cluster: Debugger,
  runs: readonly LeftRun[],
  store: BranchStore | null,
  keepsSpeed = false,
): Promise<void> {
  const wasPlaying = cluster.isPlaying()
  const ids = new Map<string, string>()
  const own = runs.find(isOwn)
  const other = runs.find((run) => !isOwn(run))
  if (own !== undefined) {
    const id = await restoreOwn(cluster, own)
    if (id === null) {
      if (other !== undefined) await openSaved(cluster, other, other.text)
      return cluster.backToOwn()
    }
    ids.set(own.id, id)
  } else void explainRestart(cluster)
  if (other !== undefined) {
    if (own?.isPlaying === true) await waitToPlay(cluster)
    const id = await openSaved(cluster, other, other.text, true)
    await cluster.continueBranch(id, 'script')
    ids.set(other.id, id)
  }
  const live = other ?? own
  if (live === undefined) return
  const { perMille } = await cluster.worldAt(live.length, ids.get(live.id) ?? '')
  const speed = live.speed ?? perMille / 1000
  if (speed > 0 && !keepsSpeed) await cluster.requestLive({ type: 'setSpeed', speed })
  const past = runs.find(({ shown }) => shown !== undefined)
  if (past?.shown !== undefined) {
    const id = past.shownIn ?? past.id
    await showStored(cluster, store, ids.get(id) ?? id, {
      event: past.shown,
      at: past.shownAt,
      isAtPause: past.isAtPause,
    })
  } else if (keepsSpeed ? wasPlaying : (live.isPlaying ?? perMille > 0))
    await cluster.requestLive({ type: 'play' })
}

/** Leaves the own cluster so that its time runs once the user is back in it. */
async function waitToPlay(cluster: Debugger): Promise<void> {
  await cluster.requestLive({ type: 'play' })
  await cluster.caughtUp()
  await cluster.suspend()
}

/** If the disks have a past that no recording tells, the story says so. */
async function explainRestart(cluster: Debugger): Promise<void> {
  const { own } = cluster.state()
  const world = await untilStarted(cluster)
  const isUsed = world !== null && hasNewerWrite(world, { ...world, servers: {} })
  if (isUsed && cluster.state().live === own) cluster.label(own, { preface: storyIsLost })
}

/** Resolves with the id of the own branch. If that would delete a newer write, the servers stay as they are, and it is null. */
async function restoreOwn(cluster: Debugger, run: LeftRun): Promise<string | null> {
  const fromDisks = ownBranch(cluster)
  // Otherwise a new leader could change the disks before they are compared.
  await cluster.suspend()
  const earlier = asEarlierRun(run, fromDisks.name)
  const id = await openSaved(cluster, earlier, run.text, true)
  const recorded = await cluster.worldAt(run.length, id)
  const started = await untilStarted(cluster)
  const naming = { name: fromDisks.name, isNamed: run.isNamed ?? isGiven(fromDisks.name) }
  if (started === null || hasNewerWrite(started, recorded)) {
    const preface = started === null ? disksAreUnknown : disksAreNewer
    cluster.label(fromDisks.id, { ...naming, preface })
    return null
  }
  await cluster.continueBranch(id, 'script')
  cluster.label(id, naming)
  await cluster.makeOwn()
  cluster.discard(fromDisks.id)
  return id
}

/** Shows a moment of a branch, which is read from the store if the page doesn't have it. */
export async function showStored(
  cluster: Debugger,
  store: BranchStore | null,
  id: string,
  moment: SavedEvent,
): Promise<void> {
  if (!cluster.state().branches.some((branch) => branch.id === id)) {
    const kept = (await store?.list())?.find((each) => each.id === id)
    const text = (await store?.read(id)) ?? null
    if (kept === undefined || text === null) return
    await openSaved(cluster, kept, text)
  }
  await goToSaved(cluster, id, moment)
}

function ownBranch(cluster: Debugger): Branch {
  const { branches, own } = cluster.state()
  const branch = branches.find(({ id }) => id === own)
  if (branch === undefined) throw new Error('the own branch is there')
  return branch
}

/** The live world, once every server has read its disk or has failed to. Null if that takes too long. */
async function untilStarted(cluster: Debugger): Promise<World | null> {
  let unsubscribe = (): void => {}
  let timer: ReturnType<typeof setTimeout> | undefined
  const world = await new Promise<World | null>((resolve) => {
    timer = setTimeout(() => resolve(null), patienceMs)
    unsubscribe = cluster.subscribe((event) => {
      if (event.type !== 'world' && event.type !== 'records') return
      const servers = Object.values(event.world.servers)
      if (servers.every(({ status }) => status !== 'starting')) resolve(event.world)
    })
  })
  unsubscribe()
  clearTimeout(timer)
  return world
}
