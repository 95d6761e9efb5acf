import { useEffectEvent, useLayoutEffect } from 'react'

import type { Move } from '../../playground/debug/debugger'
import { demoIn, isTalk, linkOf } from '../../route'
import { setRefusal } from '../../playground/store/cluster-store'
import { useStores, type Stores } from '../parts/stores'
import { offerOf } from './action'
import type { Talk, Turn } from './clicker'
import { targetOf, type Press } from './press'
import { bindingOf, listenForKeys } from './shortcuts'
import { keyStateOf } from './subjects'
import { timeActions } from './time-actions'
import { usePerform, type Perform } from './use-perform'

/** What the keys through time do outside the sandbox. */
export interface StepKeys {
  readonly move: (to: Move) => void
  /** Pauses the motion, continues it, or plays it again. */
  readonly toggleMotion?: () => void
  /** Whether the servers only follow the lesson's script, so that keys must not change them. */
  readonly isWatched?: boolean
}

const onlyWatched =
  'This key would change the picture that the lesson describes. To try things out, choose Inspect under Tools first.'

/** Lets single keys act on the whole page. A key that doesn't apply says why. */
export function useShortcuts(steps?: StepKeys): void {
  const stores = useStores()
  const { perform } = usePerform('notice')
  const stepKeys = useEffectEvent(() => steps)
  // Before the browser paints, so that no key is lost on a page that is already visible.
  useLayoutEffect(() => {
    const explain = (text: string | null) => setRefusal(stores.clusterStore, text)
    const onPress = (event: KeyboardEvent, press: Press) => {
      if (press.key === 'Escape') leaveField(targetOf(event))
      const binding = bindingOf(press)
      if (binding === null) return
      const { inLesson, isQuiet = false, repeats = false } = binding.key
      const lesson = stepKeys()
      // In a puzzle or under Inspect, Shift with an arrow moves the run and not the lesson.
      const isForRun = (inLesson === 'next' || inLesson === 'previous') && !lesson?.isWatched
      if (inLesson !== undefined && lesson !== undefined && !isForRun) {
        event.preventDefault()
        explain(null)
        if (event.repeat) return
        return inLesson === 'toggleMotion' ? lesson.toggleMotion?.() : lesson.move(inLesson)
      }
      const state = keyStateOf(stores)
      if (state.world === null) return
      const found = binding.offer(state, press.key)
      const offer = binding.changesRun && lesson?.isWatched === true ? onlyWatched : found
      const whyNot = typeof offer === 'string' ? offer : offer.whyNot
      if (whyNot !== null && isQuiet) return explain(null)
      event.preventDefault()
      // A key that is held down doesn't crash and restart a server in turn.
      if (event.repeat && !repeats) return
      // A held key that reaches the end of the run or of the speeds has done what the user wanted.
      if (!event.repeat) explain(whyNot)
      if (typeof offer !== 'string') perform(offer)
    }
    return listenForKeys({
      onPress,
      hasKeys: () => stores.viewStore.getState().hasKeys,
      talk: () => talkOf(stores, stepKeys(), perform),
    })
  }, [stores, perform])
}

/** A lesson, a demo, their “what ifs” and Present are talks. The sandbox by itself is none. */
function talkOf(stores: Stores, lesson: StepKeys | undefined, perform: Perform): Talk | null {
  const { route, selection } = stores.viewStore.getState()
  const { isPresenting } = route
  const isDemo = demoIn(linkOf(route) ?? '') !== null
  if (lesson === undefined && !isPresenting && !isDemo && !isTalk(route)) return null
  const state = keyStateOf(stores)
  const isWatched = isDemo ? state.takenOver === null : lesson?.isWatched === true
  function turn(to: Turn): void {
    setRefusal(stores.clusterStore, null)
    if (lesson !== undefined) lesson.move(to)
    else perform(offerOf(timeActions[to], state))
  }
  return {
    turn,
    isPresenting,
    needsSpace: lesson === undefined && (!isWatched || state.isPlaying),
    needsEnter: !isWatched && selection?.type === 'message',
  }
}

/** Esc leaves a text field, so that single keys act on the page again. */
function leaveField(target: Element | null): void {
  if (target instanceof HTMLInputElement) target.blur()
}
