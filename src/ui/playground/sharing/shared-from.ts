import { firstEventOf, type SharedRun } from '../../../runtime/recording/shared-run'
import { scenarioLink } from '../../../playground/sharing/scenario-link'
import { rolesOf, sharedPair, type Roles } from '../../../playground/sharing/shared-pair'
import { recordingOfRange, type StepRange } from '../../../playground/sharing/step-range'
import { shownBranch } from '../../../playground/store/debug-store'
import { formatRoute } from '../../../route'
import { scenarioRunStore } from '../../../playground/store/scenario-run-store'
import { worldHash } from '../../../core/world/hash'
import type { RunHeader } from '../../../core/world/record'
import type { World } from '../../../core/world/world'
import { comparedPair, isComparedAtEnds } from '../compare/use-comparison'
import type { Stores } from '../../parts/stores'

/** What is shared: the events up to the shown moment, the whole branch, both compared branches, or some steps. */
export type Extent = 'moment' | 'branch' | 'both' | StepRange

/** What was on the screen when the dialog was opened. The cluster may run on meanwhile. */
export interface SharedMoment {
  readonly branch: string
  readonly name: string
  /** Whether the user has given the name, or the run came with it. The page's own names mean nothing to a reader. */
  readonly sharesName: boolean
  readonly header: RunHeader
  readonly world: World
  /** The number of the branch's last event. */
  readonly length: number
  /** The two branches in the Compare view, if it is open. */
  readonly compared: Compared | null
}

interface Compared {
  readonly names: readonly [string, string]
  /** null: the branches are not of one tree, so they can't be shared as one run. */
  readonly roles: Roles | null
}

/** Null if there is no world yet. */
export function shownNow({ debugStore, clusterStore, viewStore }: Stores): SharedMoment | null {
  const state = debugStore.getState()
  const world = state.moment?.world ?? clusterStore.getState().world
  if (world === null) return null
  const { id, name, isNamed, origin, header, length } = shownBranch(state)
  const { stage, compared: chosen } = viewStore.getState()
  const pair = stage === 'compare' ? comparedPair(state, chosen) : null
  const nameOf = (branch: string) => state.branches.find((each) => each.id === branch)?.name ?? ''
  const compared =
    pair === null || pair.a === pair.b
      ? null
      : {
          names: [nameOf(pair.a), nameOf(pair.b)] as const,
          roles: rolesOf(state.branches, { ...pair, shown: id, event: world.count }),
        }
  const sharesName = isNamed || origin === 'opened'
  return {
    branch: id,
    name,
    sharesName,
    header,
    world,
    length: Math.max(length, world.count),
    compared,
  }
}

/** What is shared unless the user chooses something else. */
export function firstExtent({ compared, length, world }: SharedMoment): Extent {
  if (compared?.roles) return 'both'
  return length > world.count ? 'branch' : 'moment'
}

export function lastEventOf({ world, length }: SharedMoment, extent: Extent): number {
  if (typeof extent === 'object') return extent.until
  return extent === 'moment' ? world.count : length
}

/** The number of events that are chosen. */
export function eventsIn(shown: SharedMoment, extent: Extent): number {
  const roles = extent === 'both' ? shown.compared?.roles : null
  const first = firstEventOf(shown.header)
  if (typeof extent === 'object') return extent.until - extent.after
  if (!roles) return lastEventOf(shown, extent) - first
  const { main, other, parting } = roles
  return main.length - first + other.length - parting
}

/** The event that is shown first when the link or file is opened. */
export function momentOf(shown: SharedMoment, extent: Extent): number {
  const { count } = shown.world
  if (typeof extent === 'object')
    return count > extent.after ? Math.min(count, extent.until) : extent.after
  return (extent === 'both' ? shown.compared?.roles?.event : null) ?? count
}

/** Reads everything that goes into a link or a file. */
export async function sharedFrom(
  { cluster, debugStore, viewStore }: Stores,
  shown: SharedMoment,
  extent: Extent,
  onProgress?: (done: number) => void,
): Promise<SharedRun> {
  const { branch, world, name, sharesName } = shown
  const { selection, stage } = viewStore.getState()
  const { breakpoints } = debugStore.getState()
  const view = { selection, stage, breakpoints }
  const roles = extent === 'both' ? shown.compared?.roles : null
  if (roles) {
    // Leaves out the selection if the shared branches don't contain the shown moment.
    const found = roles.event === world.count ? view : { ...view, selection: null }
    const showsEnds = isComparedAtEnds(viewStore.getState(), roles.main.id, roles.other.id)
    return { ...(await sharedPair(cluster, roles, showsEnds)), ...found }
  }
  const recorded = await (typeof extent === 'object'
    ? recordingOfRange(cluster, branch, extent, onProgress)
    : cluster.recording(lastEventOf(shown, extent), branch))
  const alone = { name: sharesName ? name : null, beside: null }
  const moment = momentOf(shown, extent)
  if (moment === world.count)
    return { ...recorded, ...alone, ...view, moment, hash: worldHash(world) }
  const hash = worldHash(await cluster.worldAt(moment, branch))
  return { ...recorded, ...alone, ...view, selection: null, moment, hash }
}

/** The link to the lesson that is shown, or to the scenario that has run up to here. Null for any other run. */
export async function scenarioShown(
  { viewStore }: Stores,
  { branch, world, length }: SharedMoment,
): Promise<string | null> {
  const { route, stage } = viewStore.getState()
  if (route.page === 'lesson') {
    const { lessonText } = await import('./lesson-text')
    const text = lessonText(route.name)
    return text === undefined ? null : formatRoute({ ...route, name: scenarioLink(text) })
  }
  const { text, run, branch: own } = scenarioRunStore.getState()
  const isShown = run?.status === 'done' && own === branch && world.count === length
  // A link to a scenario opens the ring.
  return isShown && stage === 'ring' ? scenarioLink(text) : null
}
