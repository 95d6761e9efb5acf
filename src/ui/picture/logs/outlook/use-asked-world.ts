import type { World } from '../../../../core/world/world'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'

/** The world that the two answers are about: the shown one, with its messages. Null while time runs. */
export function useAskedWorld(): World | null {
  return useFrameStore(useStores().clusterStore, ({ world, present }) =>
    present !== null || world?.perMille === 0 ? world : null,
  )
}
