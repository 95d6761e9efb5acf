import { useEffect, useState } from 'react'

import type { ExamSeed, Responses } from '../../../course/lesson/exam'
import { openResponses, type StoredResponses } from './stored-responses'

interface ShownResponses extends Pick<StoredResponses, 'respond' | 'clear'> {
  readonly responses: Responses
}

/** The stored answers to one test. A component that shows another seed needs another key. */
export function useResponses(seed: ExamSeed): ShownResponses {
  const [stored] = useState(() => openResponses(seed))
  const [responses, setResponses] = useState(stored.read)
  useEffect(() => stored.subscribe(() => setResponses(stored.read())), [stored])
  return {
    responses,
    respond(asked, answer) {
      stored.respond(asked, answer)
      setResponses(stored.read())
    },
    clear() {
      stored.clear()
      setResponses(stored.read())
    },
  }
}
