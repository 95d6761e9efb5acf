import styles from './SlidePicture.module.css'

/** A part of the page as it looked at one moment. It is not attached to the page. */
export interface ViewCopy {
  readonly element: Element
  /** Its place in the window. */
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
  /** How far its elements were scrolled. A copy has no such state until it is in the page again. */
  readonly scrolls: ReadonlyMap<Element, ScrollToOptions>
}

/** Copies what the user has zoomed, filtered and scrolled to, which only the view's own components know. */
export function copyOfView(view: Element): ViewCopy {
  const element = document.importNode(view, true)
  const copies = element.querySelectorAll('*')
  const scrolls = new Map<Element, ScrollToOptions>()
  const moving = movedByScript(view)
  view.querySelectorAll('*').forEach((original, i) => {
    const { scrollLeft: left, scrollTop: top } = original
    const copy = copies[i]
    if (copy !== undefined && (left !== 0 || top !== 0)) scrolls.set(copy, { left, top })
    if (copy instanceof HTMLElement && moving.has(original)) holdMotion(original, copy)
    if (original instanceof HTMLSelectElement) copy?.replaceWith(choiceOf(original))
  })
  const { x, y, width, height } = view.getBoundingClientRect()
  return { element, x, y, width, height, scrolls }
}

/** The elements that a script animates, such as flying messages. A copy has none of these animations. */
function movedByScript(view: Element): ReadonlySet<Element | null> {
  const effects = view
    .getAnimations({ subtree: true })
    .filter((animation) => !('animationName' in animation || 'transitionProperty' in animation))
    .map(({ effect }) => effect)
  return new Set(effects.map((effect) => (effect instanceof KeyframeEffect ? effect.target : null)))
}

function holdMotion(original: Element, copy: HTMLElement): void {
  const { transform, opacity } = getComputedStyle(original)
  Object.assign(copy.style, { transform, opacity })
}

/** What is chosen in a list, as text. The list itself has no text that could be drawn. */
function choiceOf({ selectedOptions }: HTMLSelectElement): Element {
  const choice = document.createElement('b')
  choice.textContent = selectedOptions[0]?.text ?? ''
  return choice
}

/** Shows a copy at the size of its original, or smaller if its parent has no room for that. */
export function CopiedView({ copy }: { readonly copy: ViewCopy }) {
  const { element, width, height, scrolls } = copy
  function attach(box: HTMLDivElement | null): void {
    if (box?.parentElement == null) return
    const room = box.parentElement.getBoundingClientRect()
    box.style.zoom = String(Math.min(1, room.width / width, room.height / height))
    box.append(element)
    for (const [scrolled, position] of scrolls) scrolled.scrollTo(position)
  }
  return <div ref={attach} className={styles.copy} style={{ width, height }} />
}

/** Shows copies at their own sizes, and arranged as their originals were. */
export function CopiedParts({ copies }: { readonly copies: readonly ViewCopy[] }) {
  const left = Math.min(...copies.map(({ x }) => x))
  const top = Math.min(...copies.map(({ y }) => y))
  const right = Math.max(...copies.map(({ x, width }) => x + width))
  const bottom = Math.max(...copies.map(({ y, height }) => y + height))
  return (
    <div className={styles.parts} style={{ width: right - left, height: bottom - top }}>
      {copies.map((copy, i) => (
        <div key={i} style={{ left: copy.x - left, top: copy.y - top }}>
          <CopiedView copy={copy} />
        </div>
      ))}
    </div>
  )
}
