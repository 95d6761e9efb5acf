import type { Size } from '../use-size'

/** The pixels between a menu and its button, and between a menu and the edge of the window. */
const gap = 8

/** Where a menu opens, as styles: above or below its button, whichever has more room, and inside the window. */
export function placeMenu(
  button: Pick<DOMRect, 'left' | 'top' | 'bottom'>,
  menuWidth: number,
  room: Size,
): Readonly<Record<'left' | 'top' | 'bottom' | 'maxHeight', string>> {
  const above = button.top
  const below = room.height - button.bottom
  const opensUp = above > below
  const left = Math.max(gap, Math.min(button.left, room.width - menuWidth - gap))
  return {
    left: `${left}px`,
    top: opensUp ? 'auto' : `${button.bottom + gap}px`,
    bottom: opensUp ? `${room.height - button.top + gap}px` : 'auto',
    maxHeight: `${Math.max(above, below) - 2 * gap}px`,
  }
}
