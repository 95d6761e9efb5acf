import { useEffect, useState } from 'react'
import * as v from 'valibot'

import { createLocalSettings } from '../../../runtime/adapters/settings-localstorage'
import { withResponse, type Responses } from '../../../course/lesson/exam'
import type { Answer } from '../../../course/lesson/lesson'

/** The responses under each test's seed, and under `last` the seed of the test that was answered last. */
const settings = createLocalSettings('raft-exam', '')
const responsesSchema = v.fallback(v.record(v.string(), v.array(v.string())), {})

export interface StoredResponses {
  readonly responses: Responses
  readonly respond: (name: string, answer: Answer) => void
  readonly clear: () => void
}

/** The answers to one test. They survive a reload, and all tabs share them. */
export function useResponses(seed: number): StoredResponses {
  const [responses, setResponses] = useState(() => load(seed))
  useEffect(() => {
    const reload = ({ key }: StorageEvent) => {
      if (key?.endsWith(`/${seed}`) === true) setResponses(load(seed))
    }
    addEventListener('storage', reload)
    return () => removeEventListener('storage', reload)
  }, [seed])
  function save(changed: Responses): void {
    setResponses(changed)
    settings.save(String(seed), changed)
    settings.save('last', seed)
  }
  return {
    responses,
    respond: (name, answer) => save(withResponse({ ...responses, ...load(seed) }, name, answer)),
    clear: () => save({}),
  }
}

function load(seed: number): Responses {
  return v.parse(responsesSchema, settings.load(String(seed)))
}

/** The seed of the test that was answered last, or else a new one. */
export function ownSeed(): number {
  const seed = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(999_999_999))
  return v.parse(v.fallback(seed, newSeed), settings.load('last'))
}

export function newSeed(): number {
  return Math.ceil(Math.random() * 99_999)
}
