import { useEffect, useState } from 'react'
import { createStore } from 'zustand/vanilla'

import { serversOf } from '../../../core/world/queries'
import { createFrameLoop } from '../layout/frame-loop'
import type { Box } from '../layout/place-notes'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'

/** What every stage needs: its servers, the size of `element`, the loop that moves things, and the notes' places. */
export function useStageBox() {
  const { cluster, clusterStore } = useStores()
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const [element, size] = useSize<HTMLDivElement>()
  const [loop] = useState(() => createFrameLoop(cluster, clusterStore))
  useEffect(() => (element.current ? loop.start(element.current) : undefined), [loop, element])
  const [notes] = useState(() => createStore<readonly Box[]>(() => []))
  return { element, size, servers, loop, notes }
}
