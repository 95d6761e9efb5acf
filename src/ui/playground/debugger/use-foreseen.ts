import { useEffect, useEffectEvent, useState } from 'react'

import type { NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import { problemText } from '../../parts/use-request'
import { foreseenWords } from './next-words'

/** At most one simulation every 50 ms. Each takes some milliseconds, and a replay shows a new world every frame. */
const restMs = 50

/** Describes what would happen if this event came next, or why it can't. Null until that is known. */
export function useForeseen(choice: NextEvent, world: World): string | null {
  const { cluster } = useStores()
  const [seen, setSeen] = useState<Seen | null>(null)
  const { id } = choice
  const known =
    choice.blocked ?? (choice.loss === null ? null : `If delivered: ${inside(choice.loss)}`)
  // The world and the event's id identify the event.
  const ask = useEffectEvent((tell: (words: string) => void) => {
    cluster.foresee(choice.request).then(
      (steps) => tell(foreseenWords(choice, steps)),
      (error: unknown) => tell(problemText(error)),
    )
  })
  useEffect(() => {
    if (known !== null) return
    let isOver = false
    const tell = (words: string) => {
      if (!isOver) setSeen({ world, id, words })
    }
    const timer = setTimeout(() => ask(tell), restMs)
    return () => {
      isOver = true
      clearTimeout(timer)
    }
  }, [world, id, known])
  if (known !== null) return known
  return seen?.id === id && seen.world === world ? seen.words : null
}

/** The sentence with a small first letter, for use after a colon. */
function inside(sentence: string): string {
  return sentence.slice(0, 1).toLowerCase() + sentence.slice(1)
}

interface Seen {
  readonly world: World
  readonly id: string
  readonly words: string
}
