import { useMemo } from 'react'
import { useStore } from 'zustand'

import type { Move } from '../../../playground/debug/debugger'
import type { Cast } from '../../../playground/demos/demo-text'
import { shownBranch } from '../../../playground/store/debug-store'
import { busyStoreOf } from '../../actions/playback/use-move'
import { usePlayback } from '../../actions/playback/use-playback'
import { useStory } from '../../actions/playback/use-story'
import { useShortcuts } from '../../actions/use-shortcuts'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ScreenTitle } from '../screen/ScreenTitle'
import { specOfTalk, TalkLayout } from './TalkLayout'
import { unmarked, useToldStory } from './use-told-story'
import { WhatIfBar } from './WhatIfBar'

interface WhatIfPageProps {
  readonly title: string
  readonly cast: Cast
  /** Null once the user has acted. */
  readonly offer: Offer | null
}

/** Until the first action, the page only offers the actions, so that a look at them starts no server and stores nothing. */
interface Offer {
  /** The label of the way back. */
  readonly back: string
  /** Puts the actions away. A key for another step also asks for its move. */
  readonly leave: (move?: Move) => void
}

const invitation = 'Your turn. Change something, then press › to see what Raft does.'

/** The “what if” of a demo or a lesson. It tells only what has happened since the user took over. */
export function WhatIfPage({ title, cast, offer }: WhatIfPageProps) {
  const { cluster, debugStore } = useStores()
  const spec = useMemo(() => specOfTalk(cast), [cast])
  const story = useToldStory(spec)
  const { steps, current } = useStory()
  const base = useFrameStore(debugStore, (state) => shownBranch(state).base)
  const isNew = offer === null && (steps[current]?.event ?? 0) > base
  const busyText = useStore(busyStoreOf(cluster))
  const { isReplaying } = usePlayback()
  const isJump = useFrameStore(debugStore, ({ moment }) => moment?.isJump === true && !isReplaying)
  function move(to: Move): void {
    if (busyText === null) offer?.leave(to)
  }
  useShortcuts(offer === null ? undefined : { move })
  return (
    <TalkLayout
      title={title}
      heading={<mark>What if…</mark>}
      spec={spec}
      step={isNew ? story.step : unmarked}
      sentence={busyText ?? (isNew ? story.sentence : invitation)}
      isJump={isJump}
    >
      <ScreenTitle />
      <WhatIfBar
        parts={spec.parts}
        back={offer && { label: offer.back, leave: () => offer.leave() }}
      />
    </TalkLayout>
  )
}
