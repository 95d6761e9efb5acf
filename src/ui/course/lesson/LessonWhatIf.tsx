import { useEffect, useMemo } from 'react'

import type { Lesson } from '../../../deck/lesson'
import type { Move } from '../../../playground/debug/debugger'
import { saveInEntry } from '../../../playground/store/address'
import { select } from '../../../playground/store/selection-store'
import { takeOverLesson } from '../../../playground/store/what-if'
import { usualParts, type PicturePart } from '../../../runtime/scenario/language/picture-parts'
import { Region, lazy } from '../../parts/Region'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { keysOf } from '../../player/use-player'
import type { LessonPlayer } from './use-lesson-player'

const WhatIfPage = lazy(async () => (await import('../../playground/talk/WhatIfPage')).WhatIfPage)

interface LessonWhatIfProps {
  readonly player: LessonPlayer
  readonly onLeave: () => void
}

/** The actions of a “what if”, at the lesson's step. The first one starts the servers, and gives the run an address. */
export function LessonWhatIf({ player, onLeave }: LessonWhatIfProps) {
  const stores = useStores()
  const { run } = useRequest('notice')
  const { lesson } = player
  const { index } = player.state()
  const cast = useMemo(() => ({ clients: 2, parts: partsMet(lesson, index) }), [lesson, index])
  useEffect(() => {
    select(stores.viewStore, null)
    // An address that was typed has begun a new history entry, without the title.
    saveInEntry({ lessonTitle: lesson.title, partsMet: cast.parts })
    return stores.cluster.subscribeToActs(() => run(() => takeOverLesson(stores)))
  }, [stores, run, lesson, cast])
  function leave(move?: Move): void {
    onLeave()
    // A key may have shown another event meanwhile.
    player.cut()
    if (move !== undefined) keysOf(player, player.next).move(move)
  }
  return (
    <Region name="What if…">
      <WhatIfPage title={lesson.title} cast={cast} offer={{ back: 'Back to the lesson', leave }} />
    </Region>
  )
}

/** A part on request explains one step, so an earlier step's is not carried along. */
function partsMet({ steps }: Lesson, index: number): readonly PicturePart[] {
  const seen = steps.slice(0, index + 1).map(({ parts }) => [...parts])
  const usual = seen.flat().filter((part) => usualParts.has(part))
  return [...new Set([...usual, ...(seen.at(-1) ?? [])])]
}
