import { Suspense } from 'react'

import { ClientLetters } from '../../commands/ClientLetters'
import { LineHint } from '../by-hand/LineHint'
import { SideNote } from '../by-hand/SideNote'
import { FixedStage } from '../FixedStage'
import { LazyFlow } from './lazy-flow'
import { CardLoader } from './Traffic'
import { WorldStage } from './WorldStage'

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
