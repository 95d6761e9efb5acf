import { useEffect, useState } from 'react'

import { serversOf } from '../../../core/world/queries'
import { createFrameLoop } from '../layout/frame-loop'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'

/** What every stage needs: its servers, the size of `element`, and the loop that moves things on it. */
export function useStageBox() {
  const { cluster, clusterStore } = useStores()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const [element, size] = useSize<HTMLDivElement>()
  const [loop] = useState(() => createFrameLoop(cluster, clusterStore))
  useEffect(() => (element.current ? loop.start(element.current) : undefined), [loop, element])
  return { element, size, servers, loop }
}
