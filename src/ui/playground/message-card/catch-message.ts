import { get } from '../../../core/lib/persistent-map'
import type { MessageId } from '../../../core/server/messages'
import type { Request } from '../../../core/world/request'
import { select } from '../../../playground/store/selection-store'
import type { Stores } from '../../parts/stores'
import { cardStore } from './card-store'

/** More events than happen in a trail's time at the speeds at which messages are drawn. */
const searchedEvents = 500

/**
 * Pauses time with the message in flight, and selects it. If it has just arrived, the event before
 * counts as the present. Time runs again when the selection is cleared, unless the user has moved in time meanwhile.
 */
export async function catchMessage(stores: Stores, id: MessageId): Promise<void> {
  const { cluster, clusterStore, viewStore } = stores
  if (clusterStore.getState().world?.perMille !== 0) await cluster.request({ type: 'pause' })
  await cluster.caughtUp()
  const { world } = clusterStore.getState()
  if (world !== null && get(world.inFlight, id) === undefined) {
    const steps = await cluster.events(Math.max(1, world.count - searchedEvents), world.count)
    const arrival = steps.findLast(({ applied }) => applied.taken.some((each) => each.id === id))
    if (arrival !== undefined) await cluster.pauseAt(arrival.event - 1)
  }
  select(viewStore, { type: 'message', id })
  cardStore.setState({ caughtAt: clusterStore.getState().world?.at ?? null })
  const { live } = cluster.state()
  const unsubscribe = viewStore.subscribe(({ selection }) => {
    if (selection?.type === 'message') return
    unsubscribe()
    // A request that takes back the arrival begins a new run, which also clears the selection.
    if (!letGo(stores) || selection !== null || cluster.state().live !== live) return
    const isAtEnd = cluster.state().pausedAt === null
    const playing = isAtEnd ? cluster.request({ type: 'play' }) : cluster.resume()
    playing.catch(reportError)
  })
}

/** Sends the requests of a button on a message's card, and closes the card. If catching it paused time, time runs again. */
export async function sendAndClose(stores: Stores, requests: readonly Request[]): Promise<void> {
  const wasCaught = letGo(stores)
  for (const request of requests) await stores.cluster.request(request)
  select(stores.viewStore, null)
  if (wasCaught) await stores.cluster.request({ type: 'play' })
}

/** Forgets the catch, and returns whether time is still paused where it was paused for it. */
function letGo({ clusterStore }: Stores): boolean {
  const { caughtAt } = cardStore.getState()
  cardStore.setState({ caughtAt: null })
  return caughtAt === clusterStore.getState().world?.at
}
