import { activeFaults, type ActiveFault } from '../../actions/active-faults'
import { usePicture, withLinkLabels } from '../../parts/picture-context'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { logRestMs } from '../logs/log-view'

/** The faults of the moment that is shown. */
export function useFaults(): readonly ActiveFault[] {
  const spec = usePicture()
  return useDataStore(
    useStores().clusterStore,
    ({ world }) => (world === null ? [] : activeFaults(withLinkLabels(world, spec))),
    logRestMs,
  )
}
