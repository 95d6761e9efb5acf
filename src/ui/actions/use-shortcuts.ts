import { useEffectEvent, useLayoutEffect } from 'react'

import { isPossible, perform } from './actions'
import { actionOf, type Press } from './shortcuts'
import { debugPart, useActionPage } from './use-action-page'

/** What the keys through time do in a lesson. */
export interface StepKeys {
  readonly next: () => void
  readonly previous: () => void
  readonly toggleMotion?: () => void
}

/** Lets single keys act on the whole page, and Ctrl K open the palette. */
export function useShortcuts(steps?: StepKeys): void {
  const page = useActionPage()
  const stepKeys = useEffectEvent(() => steps)
  // Before the browser paints, so that no key is lost on a page that is already visible.
  useLayoutEffect(() => {
    const { clusterStore, debugStore, viewStore, open } = page
    const onKeyDown = (event: KeyboardEvent, isPointerFocus: boolean) => {
      if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault()
        open('commands')
        return
      }
      if (event.defaultPrevented) return
      const { selection, hasKeys, route } = viewStore.getState()
      const { isPresenting } = route
      if (event.key === 'Escape') leaveField(targetOf(event))
      const action = actionOf(pressOf(event, hasKeys, isPointerFocus))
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
    return listenForKeys(onKeyDown)
  }, [page])
}

/**
 * Calls the listener with each key press, and with whether a pointer brought the focus to its element. Returns a
 * function that unsubscribes.
 */
function listenForKeys(
  listener: (event: KeyboardEvent, isPointerFocus: boolean) => void,
): () => void {
  // A key press can make `:focus-visible` match, so it is read when the focus moves.
  const hasNoFocusRing = () => document.activeElement?.matches(':focus-visible') === false
  let isPointerFocus = hasNoFocusRing()
  let isSpaceTaken = false
  const controller = new AbortController()
  const { signal } = controller
  const first = { signal, capture: true }
  // Space after a click goes to the page first, and then neither to the element's handlers nor to the browser.
  const takeSpace = (event: KeyboardEvent) => {
    if (event.key !== ' ' || !isPointerFocus) return
    if (event.type === 'keydown') listener(event, true)
    else if (isSpaceTaken) event.preventDefault()
    isSpaceTaken = event.defaultPrevented
    if (isSpaceTaken) event.stopPropagation()
  }
  document.addEventListener('focusin', () => (isPointerFocus = hasNoFocusRing()), first)
  document.addEventListener('pointerdown', () => (isPointerFocus = true), first)
  document.addEventListener('keydown', takeSpace, first)
  document.addEventListener('keyup', takeSpace, first)
  document.addEventListener('keydown', (event) => listener(event, isPointerFocus), { signal })
  return () => controller.abort()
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

function pressOf(event: KeyboardEvent, hasKeys: boolean, isPointerFocus: boolean): Press {
  const target = targetOf(event)
  return {
    key: event.key,
    hasModifier: event.ctrlKey || event.metaKey || event.altKey,
    isTyping:
      target?.closest(
        'input:not([type=checkbox], [type=radio], [type=range]), textarea, select, [contenteditable=true]',
      ) != null,
    isInDialog: document.querySelector('dialog[open], [popover]:popover-open') !== null,
    isOnControl: target?.closest('button, a, input, summary, [role=button], [role=tab]') != null,
    isPointerFocus,
    hasShift: event.shiftKey,
    ownsArrows:
      target?.closest('input, select, [role=slider], [role=tab], [role=tree], [role=grid]') != null,
    hasKeys,
  }
}
