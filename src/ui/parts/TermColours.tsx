import {
  createContext,
  useCallback,
  useContext,
  useLayoutEffect,
  useState,
  type ReactNode,
} from 'react'

import { termOf } from '../../core/explain/messages'
import { entries } from '../../core/lib/persistent-map'
import { firstIndex, firstIndexOfTermAt, lastIndex, logIndex, termAt } from '../../core/raft/index'
import { currentTermOf, logOf } from '../../core/world/queries'
import type { World } from '../../core/world/world'
import { TintContext } from './picture-context'
import { tintOf } from './server/server-view'

/** For each colour, the term that has it. */
type Owners = readonly number[]

export const firstOwners: Owners = [1, 2, 3, 4, 5, 6, 7, 8]
const colours = firstOwners.length

const TimelineTermsContext = createContext<(terms: readonly number[]) => void>(() => {})

interface TermColoursProps {
  /** The most important ones first. */
  readonly terms: readonly number[]
  readonly children: ReactNode
}

/** Gives each of these terms, and of a timeline among the children, a colour of its own. */
export function TermColours({ terms, children }: TermColoursProps) {
  const [onTimeline, setOnTimeline] = useState<readonly number[]>([])
  const [last, setLast] = useState(firstOwners)
  const owners = giveColours(last, [...terms, ...onTimeline.toReversed()])
  if (owners !== last) setLast(owners)
  const ownTintOf = useCallback(
    (term: number) => owners.indexOf(term) + 1 || tintOf(term),
    [owners],
  )
  return (
    <TimelineTermsContext value={setOnTimeline}>
      <TintContext value={ownTintOf}>{children}</TintContext>
    </TimelineTermsContext>
  )
}

/** Tells `TermColours` which terms a timeline shows, the oldest first. */
export function useTimelineTerms(terms: readonly number[]): void {
  const show = useContext(TimelineTermsContext)
  useLayoutEffect(() => show(terms), [show, terms])
}

/**
 * A term in view keeps its colour. A new one takes its usual colour, or the next whose term is not in view. If there are
 * more terms than colours, those at the end of `inView` get none. Returns `last` itself if nothing changes.
 */
export function giveColours(last: Owners, inView: readonly number[]): Owners {
  const terms = [...new Set(inView)].filter((term) => term > 0).slice(0, colours)
  return terms
    .filter((term) => !last.includes(term))
    .toSorted((a, b) => a - b)
    .reduce((owners, term) => {
      let colour = tintOf(term) - 1
      while (terms.includes(owners[colour] ?? 0)) colour = (colour + 1) % colours
      return owners.with(colour, term)
    }, last)
}

/** The terms of the servers, the logs and the messages. Those come last, because old ones pile up before a stopped server. */
export function termsIn(world: World | null): readonly number[] {
  if (world === null) return []
  const slots = Object.values(world.servers)
  const ofMessages = [...entries(world.inFlight)]
    .filter(([, { isStray }]) => !isStray)
    .map(([, { message }]) => termOf(message) ?? 0)
  const ofLogs = slots.map(logOf).flatMap((log) => {
    const terms: number[] = []
    let at = lastIndex(log)
    while (at >= firstIndex(log) && terms.length < colours) {
      terms.push(termAt(log, at) ?? 0)
      at = logIndex(firstIndexOfTermAt(log, at) - 1)
    }
    return terms
  })
  const newestFirst = (terms: readonly number[]) => terms.toSorted((a, b) => b - a)
  return [
    ...new Set([...slots.map(currentTermOf), ...newestFirst(ofLogs), ...newestFirst(ofMessages)]),
  ]
}
