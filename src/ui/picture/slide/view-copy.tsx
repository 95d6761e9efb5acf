import styles from './SlidePicture.module.css'

/** A part of the page as it looked at one moment. It is not attached to the page. */
export interface ViewCopy {
  readonly element: Element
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
  view.querySelectorAll('*').forEach((original, i) => {
    const { scrollLeft: left, scrollTop: top } = original
    const copy = copies[i]
    if (copy !== undefined && (left !== 0 || top !== 0)) scrolls.set(copy, { left, top })
    if (original instanceof HTMLSelectElement) copy?.replaceWith(choiceOf(original))
  })
  const { width, height } = view.getBoundingClientRect()
  return { element, width, height, scrolls }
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
