import { withPage } from '../../playground/store/navigate'
import type { ViewStore } from '../../playground/store/selection-store'
import { firstPosition, type Page } from '../../route'
import type { PositionStore } from './deck-player'

/**
 * The position of a deck without questions. `stepOf` gives null for another page, and the position then stands still,
 * because the player lives until the next render.
 */
export function stepInAddress(
  view: ViewStore,
  stepOf: (page: Page) => number | null,
  withStep: (page: Page, step: number) => Page,
): PositionStore {
  let last = firstPosition
  return {
    getState() {
      const step = stepOf(view.getState().route) ?? last.step
      if (step !== last.step) last = { ...last, step }
      return last
    },
    setState({ step }) {
      const { route } = view.getState()
      if (stepOf(route) !== null) view.setState((state) => withPage(state, withStep(route, step)))
    },
    subscribe: view.subscribe,
  }
}
