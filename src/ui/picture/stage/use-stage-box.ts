import { useEffect, useMemo, useState } from 'react'
import { createStore } from 'zustand/vanilla'

import { createFrameLoop } from '../layout/frame-loop'
import type { Box } from '../layout/place-notes'
import type { RingStore } from '../layout/ring-model'
import { useFrameStore } from '../../parts/use-frame-store'
import { useSize } from '../../parts/use-size'

/** What every stage needs: its servers, the size of `element`, the loop that moves things, and the notes' places. */
export function useStageBox(ring: RingStore) {
  const servers = useFrameStore(ring, (model) => model.servers)
  const [element, size] = useSize<HTMLDivElement>()
  const loop = useMemo(() => createFrameLoop(ring), [ring])
  useEffect(() => (element.current ? loop.start(element.current) : undefined), [loop, element])
  const [notes] = useState(() => createStore<readonly Box[]>(() => []))
  return { element, size, servers, loop, notes }
}
