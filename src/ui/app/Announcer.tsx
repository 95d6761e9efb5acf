import { useEffect, useRef, useState } from 'react'

import type { Stop } from '../../playground/debug/debugger'
import { sentenceText, sentencesOf } from '../../core/explain/sentences'
import type { ClusterState } from '../../playground/store/cluster-store'
import type { Speech } from '../../playground/store/selection-store'
import { spokenStore } from '../../playground/store/spoken-store'
import { useStores } from '../parts/stores'

/**
 * Tells screen readers what happens, at most once a second: the most important sentence, and the
 * number of others. Notices come first, then what the panels announce.
 */
export function Announcer() {
  const { clusterStore, debugStore, viewStore } = useStores()
  const [said, setSaid] = useState('')
  const upTo = useRef<number | null>(null)
  const noticed = useRef<number | null>(null)
  const stopped = useRef<Stop | null>(null)
  const heard = useRef(spokenStore.getState())
  /** The shown event while the user is in the past, else null. */
  const shown = useRef<number | null>(null)
  useEffect(() => {
    const say = () => {
      const state = clusterStore.getState()
      const notice = state.notices.at(-1)
      const isNewNotice = notice !== undefined && notice.id !== noticed.current
      noticed.current = notice?.id ?? null
      const { stop } = debugStore.getState()
      const isNewStop = stop !== null && stop !== stopped.current
      stopped.current = stop
      const spoken = spokenStore.getState()
      const isNewSpoken = spoken !== heard.current
      heard.current = spoken
      const { speech } = viewStore.getState()
      const news = upTo.current === null ? [] : newsSince(state, upTo.current, speech)
      const place = state.present === null ? null : (state.world?.count ?? 0)
      const hasMoved = place !== null && place !== shown.current
      upTo.current = state.recent.at(-1)?.event ?? 0
      shown.current = place
      if (isNewNotice) setSaid(notice.text)
      else if (isNewStop) setSaid(`Paused at event ${stop.event}: ${stop.sentence}.`)
      else if (isNewSpoken) setSaid(spoken.text)
      else if (hasMoved && speech !== 'off') setSaid(momentOf(state))
      else if (place === null && news.length > 0) setSaid(tellOf(news))
    }
    const timer = setInterval(say, 1000)
    return () => clearInterval(timer)
  }, [clusterStore, debugStore, viewStore])
  return (
    <div role="status" className="vh">
      {said}
    </div>
  )
}

/** Describes the shown moment of the past. While the user scrubs, only the moment where they stop is announced. */
function momentOf({ world, recent }: ClusterState): string {
  const last = recent.at(-1)
  const event = `Event ${world?.count ?? 0}.`
  if (last === undefined) return event
  return `${event} ${sentencesOf(last)
    .map((line) => sentenceText({ ...line, section: null }))
    .join(' ')}`
}

/** The last sentence, and how many others there were. */
export function tellOf(news: readonly string[]): string {
  const newest = news.at(-1) ?? ''
  return news.length < 2 ? newest : `${newest} And ${news.length - 1} more.`
}

/** The sentences about milestones since an event, the most important one last: commits matter less than the rest. */
export function newsSince(
  { recent }: ClusterState,
  event: number,
  speech: Speech,
): readonly string[] {
  if (speech === 'off') return []
  const first = recent.findLastIndex((step) => step.event <= event) + 1
  return recent
    .slice(first)
    .flatMap((step) => sentencesOf(step))
    .filter((line) => speech === 'all' || line.isMilestone)
    .toSorted((a, b) => Number(b.kind === 'commit') - Number(a.kind === 'commit'))
    .map((line) => sentenceText({ ...line, section: null }))
}
