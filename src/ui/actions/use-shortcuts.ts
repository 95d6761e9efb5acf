import { useEffectEvent, useLayoutEffect } from 'react'

import { isPossible, perform } from './actions'
import { actionOf } from './shortcuts'
import type { Press } from './shortcuts'
import { debugPart, useActionPage } from './use-action-page'

/** What the keys through time do in a lesson. */
export interface StepKeys {
  readonly next: () => void
  readonly previous: () => void
}

/** Lets single keys act on the whole page, and Ctrl K open the palette. */
export function useShortcuts(steps?: StepKeys): void {
  const page = useActionPage()
  const stepKeys = useEffectEvent(() => steps)
  // Before the browser paints, so that no key is lost on a page that is already visible.
  useLayoutEffect(() => {
    const { clusterStore, debugStore, viewStore, open } = page
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault()
        open('commands')
        return
      }
      if (event.defaultPrevented) return
      const { selection, hasKeys, isPresenting } = viewStore.getState()
      if (event.key === 'Escape') leaveField(targetOf(event))
      const action = actionOf(pressOf(event, hasKeys))
      const step = action?.inLesson && stepKeys()?.[action.inLesson]
      if (step !== undefined) {
        event.preventDefault()
        if (!event.repeat) step()
        return
      }
      const { world } = clusterStore.getState()
      if (action === null || world === null) return
      const state = { world, selection, isPresenting, ...debugPart(debugStore.getState()) }
      if (!isPossible(action, state)) return
      event.preventDefault()
      // A key that is held down doesn't crash and restart a server in turn.
      if (event.repeat && action.key?.repeats !== true) return
      perform(action, state, page, event.key)
    }
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [page])
}

/** The element with the focus, also inside a shadow root, where the scenario editor is. */
function targetOf(event: KeyboardEvent): Element | null {
  const [target] = event.composedPath()
  return target instanceof Element ? target : null
}

/** Esc leaves a text field, so that single keys act on the page again. */
function leaveField(target: Element | null): void {
  if (target instanceof HTMLInputElement) target.blur()
}

function pressOf(event: KeyboardEvent, hasKeys: boolean): Press {
  const target = targetOf(event)
  return {
    key: event.key,
    hasModifier: event.ctrlKey || event.metaKey || event.altKey,
    isTyping:
      target?.closest(
        'input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable=true]',
      ) != null,
    isInDialog: document.querySelector('dialog[open], [popover]:popover-open') !== null,
    isOnControl: target?.closest('button, a, input, summary, [role=button], [role=tab]') != null,
    hasShift: event.shiftKey,
    ownsArrows:
      target?.closest('input, select, [role=slider], [role=tab], [role=tree], [role=grid]') != null,
    hasKeys,
  }
}
