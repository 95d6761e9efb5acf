import type { EntryFate } from '../../../core/outlook/what-is-safe'
import { showLoss } from '../../../playground/outlook/show-loss'
import { showPanel } from '../../actions/page-actions'
import { playbackOf } from '../../actions/playback/use-playback'
import type { Stores } from '../../parts/stores'

/** *Show it*: plays a new branch in which the entry is lost, beside its story. */
export async function playLoss(stores: Stores, entry: EntryFate): Promise<void> {
  await showLoss(stores.cluster, entry)
  stores.viewStore.setState({ selection: null, showsFates: true })
  showPanel(stores.viewStore, 'story')
  playbackOf(stores).getState().send({ type: 'toggle' })
}
