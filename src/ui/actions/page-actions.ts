import { navigate, setPresenting } from '../../playground/store/navigate'
import { pageWithPanel, type DebugTab, type Page } from '../../route'
import type {
  DialogName,
  Selection,
  SettingsTab,
  ViewState,
  ViewStore,
} from '../../playground/store/selection-store'
import type { Stores } from '../parts/stores'
import { plainKey, type Action } from './action'

export interface PageSubject {
  readonly selection: Selection | null
  /** Whether the page shows a run. If not, its stores belong to the hidden sandbox. */
  readonly showsRun: boolean
}

/** What the user can do to the page: go elsewhere, change the view, or open a dialog. */
export const pageActions = {
  switchView: {
    label: 'Switch the view',
    // The search has each view by its name.
    searchLabel: null,
    key: plainKey('V', 'ring or space-time diagram'),
    run: ({ viewStore }) =>
      viewStore.setState(({ stage }) => ({ stage: stage === 'ring' ? 'space' : 'ring' })),
  },
  command: {
    label: 'Enter a client command',
    key: plainKey('/', 'enter a client command'),
    run: ({ viewStore }) => {
      document.getElementById('command-line')?.focus()
      // The search may have opened the sandbox just now, so its field is not drawn yet.
      if (viewStore.getState().route.page === 'sandbox')
        viewStore.setState({ wantedField: 'command-line' })
    },
  },
  present: {
    label: 'Present',
    key: plainKey('P', 'present on a projector, or stop presenting'),
    run: ({ viewStore }: Stores) =>
      setPresenting(viewStore, !viewStore.getState().route.isPresenting),
  },
  learn: goes('Learn: all lessons', { page: 'lessons' }),
  sandbox: goes('Sandbox', { page: 'sandbox' }),
  debugNext: showsPanel('Debug: next events', 'next'),
  debugBranches: showsPanel('Debug: branches', 'branches'),
  debugScenario: showsPanel('Debug: scenario', 'scenario'),
  viewRing: shows('View: ring', { stage: 'ring' }),
  viewSpaceTime: shows('View: space-time', { stage: 'space' }),
  viewHistory: shows('View: history', { stage: 'history' }),
  viewCompare: shows('View: compare branches', { stage: 'compare' }),
  themeLight: shows('Theme: light', { theme: 'light' }),
  themeDark: shows('Theme: dark', { theme: 'dark' }),
  themeAuto: shows('Theme: system', { theme: 'auto' }),
  share: { ...opens('Share, save and open…', 'share'), hint: 'Share' },
  makeLesson: {
    label: 'Make it a lesson',
    whyNot: ({ showsRun }) => (showsRun ? null : 'This page shows no run to make a lesson from.'),
    run: async (page: Stores) => (await import('./make-lesson')).makeLesson(page),
  },
  settings: opensSettings('Settings…', 'options', 'Settings: presets, options and timing…'),
  switchRules: opensSettings('Settings: switch rules off…', 'rules'),
  storage: opensSettings('Settings: storage…', 'storage'),
  rules: opens('Show what breaks without a rule…', 'rules'),
  voters: opens('Change voters…', 'voters'),
  newCluster: opens('New cluster…', 'newCluster'),
  clusters: opens('Saved clusters…', 'clusters'),
  http: opens('HTTP console…', 'http'),
  help: { ...opens('Help and keys', 'help'), hint: 'Help', key: plainKey('?', 'this help') },
  search: { ...opens('Search…', 'commands'), searchLabel: null, hint: 'Ctrl K' },
  real: opens('What is real here, and what is not', 'real'),
  clear: {
    label: 'Clear selection',
    key: { codes: ['escape'], shown: 'Esc', help: 'clear selection', isQuiet: true },
    whyNot: ({ selection }) => (selection === null ? 'Nothing is selected.' : null),
    run: ({ viewStore }) => viewStore.setState({ selection: null }),
  },
} satisfies Readonly<Record<string, Action<PageSubject>>>

/** An action that changes the view. */
export function shows(label: string, view: Partial<ViewState>) {
  return { label, run: ({ viewStore }: Stores) => viewStore.setState(view) }
}

export function goes(label: string, page: Page) {
  return { label, run: ({ viewStore }: Stores) => navigate(viewStore, page) }
}

export function showsPanel(label: string, panel: DebugTab) {
  return { label, run: ({ viewStore }: Stores) => showPanel(viewStore, panel) }
}

export function opens(label: string, dialog: DialogName, searchLabel = label) {
  return { ...shows(label, { dialog }), searchLabel }
}

export function opensSettings(label: string, settingsTab: SettingsTab, searchLabel = label) {
  return { ...shows(label, { dialog: 'settings', settingsTab }), searchLabel }
}

/** Brings a panel to the front, also of the selection. The link of the run that is shown stays in the address. */
export function showPanel(view: ViewStore, panel: DebugTab): void {
  const { route, selection } = view.getState()
  const link = route.page === 'debug' ? route.link : null
  view.setState({ selectionBehind: selection, isSheetOpen: true })
  navigate(
    view,
    panel === 'story' && link === null ? { page: 'sandbox' } : pageWithPanel(panel, link),
  )
}
