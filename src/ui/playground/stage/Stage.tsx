import { Suspense } from 'react'

import { ClientLetters } from '../../picture/commands/ClientLetters'
import { LineHint } from './LineHint'
import { SideNote } from './SideNote'
import { FixedStage } from '../../picture/stage/FixedStage'
import { LazyFlow } from './lazy-flow'
import { CardLoader } from '../../picture/stage/world/Traffic'
import { WorldStage } from '../../picture/stage/world/WorldStage'

/**
 * The ring of the sandbox: servers, links, faults and messages. Its note has a line of its own, because a small or full
 * ring has no corner that discs, letters and a partition's line all leave free.
 */
export function Stage() {
  const fixed = (
    <FixedStage Card={CardLoader}>
      <ClientLetters />
    </FixedStage>
  )
  const note = (
    <>
      <LineHint />
      <SideNote />
    </>
  )
  return (
    <WorldStage isOnSlide={false} hasCaptions={false} note={note}>
      <Suspense fallback={fixed}>
        <LazyFlow />
      </Suspense>
    </WorldStage>
  )
}
