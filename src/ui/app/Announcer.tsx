import { useEffect, useRef, useState } from 'react'

import type { Stop } from '../../playground/debug/debugger'
import { textsWithoutSections } from '../../core/explain/sentences'
import type { StoryStep } from '../../playground/story/story-step'
import type { ClusterState } from '../../playground/store/cluster-store'
import { spokenStore } from '../../playground/store/spoken-store'
import type { Page } from '../../route'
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
  const told = useRef<readonly StoryStep[]>([])
  useEffect(() => {
    // The story's words arrive after the page is drawn. Without them, only notices are announced.
    let stepsNow = (): readonly StoryStep[] => []
    import('../actions/playback/use-story').then(
      ({ shownStoryOf }) => (stepsNow = () => shownStoryOf(debugStore.getState()).steps),
      () => undefined,
    )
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
      const view = viewStore.getState()
      const speech = hasClusterNews(view.route) ? view.speech : 'off'
      const steps = stepsNow()
      const since = speech === 'off' ? null : upTo.current
      const details = since !== null && speech === 'all' ? sentencesSince(state, since) : []
      const news = since === null ? [] : [...details, ...storyNews(told.current, steps, since)]
      told.current = steps
      const place = state.present === null ? null : (state.world?.count ?? 0)
      const hasMoved = place !== null && place !== shown.current
      upTo.current = state.recent.at(-1)?.event ?? 0
      shown.current = place
      if (isNewNotice) setSaid(notice.text)
      else if (isNewStop) setSaid(`Paused at event ${stop.event}: ${stop.sentence}.`)
      else if (isNewSpoken) setSaid(spoken.text)
      else if (hasMoved && speech !== 'off') setSaid(momentOf(state, steps))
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

/** News would mislead on a page that draws other servers, and would tell how a practice question was set up. */
function hasClusterNews(page: Page): boolean {
  if (page.page === 'lesson') return !page.name.startsWith('practice-')
  return !['solution', 'exam', 'figure2Run'].includes(page.page)
}

/** Describes the shown moment of the past. While the user scrubs, only the moment where they stop is announced. */
function momentOf({ world, recent }: ClusterState, steps: readonly StoryStep[]): string {
  const step = steps.find(({ event }) => event === world?.count)
  if (step !== undefined) return step.sentence
  const last = recent.at(-1)
  const event = `Event ${world?.count ?? 0}.`
  if (last === undefined) return event
  return `${event} ${textsWithoutSections(last).join(' ')}`
}

/** The last sentence, and how many others there were. */
export function tellOf(news: readonly string[]): string {
  const newest = news.at(-1) ?? ''
  return news.length < 2 ? newest : `${newest} And ${news.length - 1} more.`
}

/** The sentences of the steps since an event, the most important one last: commands matter less than the rest. */
export function storyNews(
  told: readonly StoryStep[],
  steps: readonly StoryStep[],
  event: number,
): readonly string[] {
  // A step's moment may move on while it says nothing new.
  const isTold = ({ key, title }: StoryStep) =>
    told.some((step) => step.key === key && step.title === title)
  const isCommand = ({ kind }: StoryStep) => kind === 'command' || kind === 'load'
  return steps
    .filter((step) => step.event > event && !isTold(step))
    .toSorted((a, b) => Number(isCommand(b)) - Number(isCommand(a)))
    .map(({ sentence }) => sentence)
}

/** The sentences of all events since one. */
export function sentencesSince({ recent }: ClusterState, event: number): readonly string[] {
  const first = recent.findLastIndex((step) => step.event <= event) + 1
  return recent.slice(first).flatMap(textsWithoutSections)
}
