import { fillScreen } from '../parts/full-screen'
import { keyOf } from '../parts/pressed-key'
import { codeOf } from './action'
import { clickerAction, type Talk } from './clicker'
import { keyBindings, type KeyBinding } from './key-bindings'
import { pressOf, type Press } from './press'

/** The binding of a key press, or null if the focused element handles the key or no action has it. */
export function bindingOf(press: Press): KeyBinding | null {
  if (press.hasModifier || press.isInDialog || press.isTyping) return null
  // Space and Enter press the focused button. After a click, Space must not repeat or undo it.
  const isPressing = press.key === 'Enter' || (press.key === ' ' && !press.isPointerFocus)
  if (press.isOnControl && isPressing) return null
  if (press.ownsArrows && isMotion(press.key.toLowerCase())) return null
  const code = codeOf(press.key, press.hasShift)
  // Esc also works while single keys are switched off.
  if (!press.hasKeys && code !== 'escape') return null
  return keyBindings.find(({ key }) => key.codes.includes(code)) ?? null
}

function isMotion(key: string): boolean {
  return key.startsWith('arrow') || key === 'home' || key === 'end'
}

interface KeyListener {
  /** Gets the presses that neither a talk nor an element has taken. */
  readonly onPress: (event: KeyboardEvent, press: Press) => void
  readonly hasKeys: () => boolean
  /** Null while the page is no talk. */
  readonly talk: () => Talk | null
}

/** Listens to the keys of the whole page. Returns a function that unsubscribes. */
export function listenForKeys({ onPress, hasKeys, talk }: KeyListener): () => void {
  // A key press can make `:focus-visible` match, so it is read when the focus moves.
  const hasNoFocusRing = () => document.activeElement?.matches(':focus-visible') === false
  let isPointerFocus = hasNoFocusRing()
  let isClickFocus = false
  let isClicking = false
  /** What the last click has focused. A menu that closes gives the focus back to one of them. */
  const clicked = new Set<EventTarget | null>()
  let takenKey: string | null = null
  const controller = new AbortController()
  const { signal } = controller
  const first = { signal, capture: true }
  const read = (event: KeyboardEvent) => pressOf(event, hasKeys(), { isPointerFocus, isClickFocus })
  // A clicker's keys, and Space after a click, go to the page first, and then neither to the element's handlers nor to the browser.
  const takeFirst = (event: KeyboardEvent) => {
    const press = read(event)
    if (press.key === 'Tab') clicked.clear()
    const isFromClicker = obeyClicker(event, press, talk())
    if (!isFromClicker && press.key === ' ' && isPointerFocus) onPress(event, press)
    takenKey = event.defaultPrevented ? press.key : null
    if (takenKey !== null) event.stopPropagation()
  }
  // Space presses a button when it is released.
  const takeRelease = (event: KeyboardEvent) => {
    if (takenKey !== ' ' || keyOf(event) !== ' ') return
    event.preventDefault()
    event.stopPropagation()
  }
  const takeLast = (event: KeyboardEvent) => {
    if (!event.defaultPrevented) onPress(event, read(event))
  }
  const onFocus = ({ target }: FocusEvent) => {
    if (isClicking) clicked.add(target)
    isClickFocus = clicked.has(target)
    isPointerFocus = isClicking ? hasNoFocusRing() : isClickFocus || hasNoFocusRing()
  }
  const onPointerDown = () => {
    clicked.clear()
    isPointerFocus = isClickFocus = isClicking = true
  }
  // The click follows in the same task, and its handler may move the focus.
  const onPointerUp = () => setTimeout(() => (isClicking = false))
  document.addEventListener('focusin', onFocus, first)
  document.addEventListener('pointerdown', onPointerDown, first)
  document.addEventListener('pointerup', onPointerUp, first)
  document.addEventListener('pointercancel', onPointerUp, first)
  document.addEventListener('keydown', takeFirst, first)
  document.addEventListener('keyup', takeRelease, first)
  document.addEventListener('keydown', takeLast, { signal })
  return () => controller.abort()
}

/** Returns whether the key was a clicker's. */
function obeyClicker(event: KeyboardEvent, press: Press, talk: Talk | null): boolean {
  const action = talk && clickerAction(press, talk)
  if (action === null) return false
  event.preventDefault()
  // A button that is held must not race past questions.
  if (event.repeat || action === 'ignore') return true
  if (action === 'fillScreen') fillScreen()
  else talk?.turn?.(action)
  return true
}
