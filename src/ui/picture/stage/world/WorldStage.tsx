import { useState, type ReactNode } from 'react'

import { modeOf } from '../../../../route'
import { usePicture } from '../../../parts/picture-context'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { StageFrame } from '../StageFrame'
import { LinkList } from './LinkList'
import { useWorldRing, type StageKind } from './use-world-ring'

/** The stage of the cluster in the stores. Its children draw it. */
export function WorldStage({ children, ...kind }: StageKind & { readonly children: ReactNode }) {
  const { isOnSlide } = kind
  const ring = useWorldRing(kind)
  const hasLinks = usePicture().parts.has('links')
  // A lesson has other servers than those that the user has placed.
  const moved = useFrameStore(useStores().viewStore, (state) =>
    isOnSlide && modeOf(state.route) === 'learn' ? {} : state.moved,
  )
  const [focusedLink, setFocusedLink] = useState<string | null>(null)
  return (
    <StageFrame {...{ ring, isOnSlide, moved, focusedLink }}>
      {children}
      {hasLinks && <LinkList onFocus={setFocusedLink} />}
    </StageFrame>
  )
}
