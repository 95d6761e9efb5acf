import { linkOf, whatIfIn } from '../../route'
import { listedBranches } from '../debug/branches/branch-list'
import { isPlayingInPresent } from '../debug/debugger'
import { saveInEntry, savedInEntry, type SavedMoment } from './address'
import { goToSaved, playInPresent } from './go-to-saved'
import type { Stores } from './new-branch'

/** The least time between two writes while the user moves through a run, in milliseconds. Browsers limit how often a page may change its history entry. */
const restMs = 150

/**
 * Saves the moment that a demo, a link or a “what if” shows in its history entry, until the signal aborts. Returns a
 * function that writes it at once. Nothing can be left for `pagehide`: Chromium reloads with the entry as it was before.
 */
export function keepMoment(stores: Stores, signal: AbortSignal): () => void {
  const { cluster, viewStore } = stores
  let unsaved: SavedMoment | null = null
  let latest: SavedMoment | null = null
  let timer: ReturnType<typeof setTimeout> | undefined

  function write(): void {
    clearTimeout(timer)
    timer = undefined
    if (unsaved === null || unsaved.link !== linkOf(viewStore.getState().route)) return
    saveInEntry(whatIfIn(unsaved.link) === null ? { moment: unsaved } : { whatIfMoment: unsaved })
    unsaved = null
    timer = setTimeout(write, restMs)
  }

  function onChange(): void {
    const moment = momentOf(stores)
    if (moment === null || JSON.stringify(moment) === JSON.stringify(latest)) return
    const isSameRun = moment.link === latest?.link && moment.branch === latest.branch
    latest = moment
    unsaved = moment
    // A new address is written in a microtask too, and must come first.
    if (timer === undefined || !isSameRun) queueMicrotask(write)
  }

  const stops = [cluster.watch(onChange), viewStore.subscribe(onChange)]
  signal.addEventListener('abort', () => {
    unsaved = null
    clearTimeout(timer)
    for (const stop of stops) stop()
  })
  return write
}

/** Null while the address doesn't name the shown branch. */
export function momentOf({ cluster, viewStore }: Stores): SavedMoment | null {
  const { route, grain } = viewStore.getState()
  const state = cluster.state()
  const { shown, moment, speed } = state
  const link = linkOf(route)
  const branches = listedBranches(state)
  const branch = branches.findIndex(({ id }) => id === shown)
  const whatIf = whatIfIn(link)
  const isNamed = whatIf === null ? branches[branch]?.origin !== 'fork' : whatIf === shown
  if (link === null || !isNamed) return null
  // It never counts as the present: the run may grow after the entry is left, and an act there would drop the rest.
  const past = moment && { event: moment.event, at: moment.world.at }
  return { link, branch, past, isPlaying: isPlayingInPresent(cluster), speed, grain }
}

/** The moment that the history entry has for a link, or null. */
export function savedMomentOf(link: string): SavedMoment | null {
  const { moment, whatIfMoment } = savedInEntry()
  return [moment, whatIfMoment].find((each) => each?.link === link) ?? null
}

/** Shows the run of a link as it was left. */
export async function restoreMoment(
  { cluster, viewStore }: Stores,
  { link, branch, past, isPlaying, speed, grain }: SavedMoment,
): Promise<void> {
  const state = cluster.state()
  const id = whatIfIn(link) === null ? listedBranches(state)[branch]?.id : state.live
  viewStore.setState({ grain })
  if (speed !== undefined) await cluster.requestLive({ type: 'setSpeed', speed })
  if (past !== null) await goToSaved(cluster, id ?? state.shown, past)
  if (isPlaying) await playInPresent(cluster)
}
