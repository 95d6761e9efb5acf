import { replaceLinked, scenarioStore } from '../../../playground/store/scenario-store'
import type { ViewState, ViewStore } from '../../../playground/store/selection-store'

/** How the sandbox was looked at when it was left. All runs share one view store. */
export interface SandboxView {
  /** Gives a page the sandbox's settings, with nothing selected. */
  copyToPage(): void
  restore(): void
}

export function saveSandboxView(store: ViewStore): SandboxView {
  const view = viewOfRun(store.getState())
  const scenario = scenarioStore.getState()
  return {
    copyToPage: () => store.setState({ ...view, ...nothingSelected }),
    restore() {
      store.setState(view)
      replaceLinked(scenario)
    },
  }
}

/** The part of the view that belongs to one run. */
type ViewOfRun = Pick<ViewState, keyof typeof nothingSelected | 'grain' | 'moved'>

const nothingSelected = {
  selection: null,
  selectionBehind: null,
  selectionWithoutMenu: null,
  stage: 'ring',
  compared: null,
  comparedAtEnds: [],
  renamedBranch: null,
  boardText: null,
  showsWinners: false,
  showsFates: false,
} as const satisfies Partial<ViewState>

function viewOfRun(view: ViewState): ViewOfRun {
  const { selection, selectionBehind, selectionWithoutMenu, stage, compared } = view
  const { comparedAtEnds, renamedBranch, grain, moved } = view
  const selected = { selection, selectionBehind, selectionWithoutMenu, renamedBranch }
  const { boardText, showsWinners, showsFates } = view
  const board = { boardText, showsWinners, showsFates }
  return { ...selected, ...board, stage, compared, comparedAtEnds, grain, moved }
}
