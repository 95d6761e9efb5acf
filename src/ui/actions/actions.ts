import type { Move } from '../../playground/debug/debugger'
import type { ServerId } from '../../core/raft/index'
import { isCut } from '../../core/server/links'
import type { Peer } from '../../core/server/messages'
import { navigate, setPresenting, showDebugTab } from '../../playground/store/navigate'
import {
  select,
  type Selection,
  type ViewState,
  type ViewStore,
} from '../../playground/store/selection-store'
import { changeSide } from '../../core/world/partition'
import { serversOf } from '../../core/world/queries'
import type { Request } from '../../core/world/request'
import type { World } from '../../core/world/world'
import type { DialogName } from '../parts/Dialog'
import { backToOwn, type Stores } from '../parts/stores'
import type { PlaybackEvent } from './playback/playback.machine'
import { backToPresent } from './playback/use-move'
import { canPopOut, popOut } from './pop-out'

/** Something that the user can do from anywhere on the page. */
export type Action = Described & (Asking | Running)

interface Described {
  /** Its name in the menu and in the palette. An action without one has only a key. */
  readonly label?: string
  readonly key?: ActionKey
  /** What its key does instead, while a lesson is shown. */
  readonly inLesson?: 'next' | 'previous' | 'toggleMotion'
}

interface ActionKey {
  /** As `KeyboardEvent.key` in lower case, after `shift+` for an arrow with Shift. */
  readonly codes: readonly string[]
  /** How the screen writes the key. */
  readonly shown: string
  /** The text in the help, if the label is not enough. */
  readonly help?: string
  /** Whether the action repeats while the key is held down. */
  readonly repeats?: boolean
}

/** Sends requests to the cluster. The action is possible while there are any. */
interface Asking {
  readonly requests: (state: ActionState) => readonly Request[]
}

interface Running {
  /** Always possible if left out. */
  readonly isPossible?: (state: ActionState) => boolean
  /** `pressed` is the key that was pressed, or empty if the action was chosen by its name. */
  readonly run: (page: ActionPage, pressed: string) => void
}

/** The state that decides whether an action is possible. */
export interface ActionState {
  readonly world: World | null
  readonly selection: Selection | null
  readonly isPast: boolean
  /** A branch other than the user's own cluster runs or is shown. */
  readonly isAway: boolean
  /** The debugger is running on, or searching. */
  readonly isBusy: boolean
  readonly branches: number
  readonly isPresenting: boolean
}

/** The parts of the page that actions work on. */
export interface ActionPage extends Stores {
  readonly ask: (...requests: readonly Request[]) => void
  /** Starts something that may fail; a failure becomes a notice. */
  readonly attempt: (start: () => Promise<unknown>) => void
  readonly move: (to: Move) => void
  readonly open: (name: DialogName) => void
  readonly playback: (event: PlaybackEvent) => void
}

/**
 * Every action of the page. Keys, help, the menu and the palette read this table, in this order. The palette adds what
 * can be done to each server and link (`dialogs/palette-actions.ts`).
 */
export const actions = {
  toggle: {
    label: 'Play or pause',
    key: {
      codes: [' ', '.'],
      shown: 'Space or .',
      help: 'play or pause; in a lesson, the next step',
    },
    inLesson: 'next',
    run: ({ playback }) => playback({ type: 'toggle' }),
  },
  slower: {
    label: 'Slower',
    key: { ...key('['), repeats: true },
    run: ({ playback }) => playback({ type: 'slower' }),
  },
  faster: {
    label: 'Faster',
    key: { ...key(']'), repeats: true },
    run: ({ playback }) => playback({ type: 'faster' }),
  },
  selectServer: {
    key: { codes: '123456789'.split(''), shown: '1 … 9', help: 'select a server' },
    run: ({ clusterStore, viewStore }, pressed) => {
      const server = serversOf(clusterStore.getState().world)[Number(pressed) - 1]
      if (server !== undefined) select(viewStore, { type: 'server', server })
    },
  },
  crashOrRestart: {
    key: key('C', 'crash or restart the selected server'),
    requests: ({ world, selection }) =>
      world !== null && selection?.type === 'server'
        ? [crashOrRestart(world, selection.server)]
        : [],
  },
  timeOut: {
    key: key('T', 'time out the selected server now'),
    requests: ({ world, selection }) =>
      world !== null && selection?.type === 'server' ? timeOut(world, selection.server) : [],
  },
  changeSide: {
    key: key('M', 'move the selected server to the other side of a partition'),
    requests: ({ world, selection }) =>
      world !== null && selection?.type === 'server' ? changeSide(world, selection.server) : [],
  },
  popOut: {
    key: key('O', 'run the selected server in a window of its own'),
    isPossible: ({ selection }) => selection?.type === 'server' && canPopOut(selection.server),
    run({ viewStore, clusterStore }) {
      const { selection } = viewStore.getState()
      if (selection?.type === 'server') popOut([selection.server], clusterStore)
    },
  },
  popOutAll: {
    label: 'Pop out all servers, side by side',
    isPossible: ({ world }) => serversOf(world).some(canPopOut),
    run({ clusterStore }) {
      popOut(serversOf(clusterStore.getState().world).filter(canPopOut), clusterStore)
    },
  },
  cutOrHeal: {
    key: key('X', 'cut or heal the selected link'),
    requests: ({ world, selection }) =>
      world !== null && selection?.type === 'link'
        ? cutOrHeal(world, selection.a, selection.b)
        : [],
  },
  deliver: {
    key: key('Enter', 'deliver the selected message'),
    requests: ({ selection }) =>
      selection?.type === 'message' ? [{ type: 'deliver', message: selection.id }] : [],
  },
  drop: {
    key: key('Delete', 'drop the selected message'),
    requests: ({ selection }) =>
      selection?.type === 'message' ? [{ type: 'drop', message: selection.id }] : [],
  },
  next: {
    label: 'Next event',
    key: {
      codes: ['arrowright'],
      shown: '→',
      help: 'next event; at the end, make it happen',
      repeats: true,
    },
    inLesson: 'next',
    run: ({ move }) => move('next'),
  },
  previous: {
    label: 'Previous event',
    key: { codes: ['arrowleft'], shown: '←', repeats: true },
    inLesson: 'previous',
    run: ({ move }) => move('previous'),
  },
  nextMilestone: {
    label: 'Next milestone',
    key: { codes: ['shift+arrowright'], shown: 'Shift →', repeats: true },
    run: ({ move }) => move('nextMilestone'),
  },
  previousMilestone: {
    label: 'Previous milestone',
    key: { codes: ['shift+arrowleft'], shown: 'Shift ←', repeats: true },
    run: ({ move }) => move('previousMilestone'),
  },
  start: { label: 'Start of the run', key: key('Home'), run: ({ move }) => move('start') },
  end: { label: 'End of the run', key: key('End'), run: ({ move }) => move('end') },
  goToEvent: {
    label: 'Go to an event…',
    key: key('G', 'go to an event by its number'),
    run: () => {
      const field = document.getElementById('go-to-event')
      // On a phone the field is in a popover.
      field?.closest<HTMLElement>('[popover]')?.showPopover()
      field?.focus()
    },
  },
  fork: {
    label: 'Fork here',
    key: key('F', 'fork here: continue from this moment in a new branch'),
    isPossible: ({ isPast }) => isPast,
    run: ({ attempt, cluster }) => attempt(() => cluster.fork()),
  },
  backToPresent: {
    label: 'Back to the present',
    isPossible: ({ isPast }) => isPast,
    run: ({ attempt, cluster }) => attempt(() => backToPresent(cluster)),
  },
  backToOwn: {
    label: 'Back to my cluster',
    isPossible: ({ isAway }) => isAway,
    run: (page) => page.attempt(() => backToOwn(page)),
  },
  nextBranch: {
    label: 'Next branch',
    key: key('B'),
    isPossible: ({ branches }) => branches > 1,
    run: ({ attempt, cluster, debugStore }) => {
      const { branches, live, shown } = debugStore.getState()
      const place = branches.findIndex(({ id }) => id === shown)
      const next = branches[(place + 1) % branches.length]
      if (next === undefined) return
      attempt(() =>
        next.id === live ? cluster.backToPresent() : cluster.goTo(next.length, next.id),
      )
    },
  },
  stopRunning: {
    label: 'Stop running',
    isPossible: ({ isBusy }) => isBusy,
    run: ({ cluster }) => cluster.stopRunning(),
  },
  view: {
    key: key('V', 'ring or space-time diagram'),
    run: ({ viewStore }) =>
      viewStore.setState(({ stage }) => ({ stage: stage === 'ring' ? 'space' : 'ring' })),
  },
  command: {
    label: 'Enter a client command',
    key: key('/'),
    run: ({ viewStore }) => focusCommandLine(viewStore),
  },
  present: {
    label: 'Present',
    key: key('P', 'present on a projector'),
    run: ({ viewStore }) => setPresenting(viewStore, !viewStore.getState().route.isPresenting),
  },
  nextStep: {
    key: { codes: ['pagedown'], shown: 'Page Down', help: 'next step of the lesson' },
    isPossible: ({ isPresenting }) => isPresenting,
    inLesson: 'next',
    run: ({ move }) => move('next'),
  },
  previousStep: {
    key: { codes: ['pageup'], shown: 'Page Up', help: 'previous step of the lesson' },
    isPossible: ({ isPresenting }) => isPresenting,
    inLesson: 'previous',
    run: ({ move }) => move('previous'),
  },
  toggleMotion: {
    key: key('K', 'pause or replay the step of a lesson'),
    isPossible: () => false,
    inLesson: 'toggleMotion',
    run: () => {},
  },
  learn: goes('Learn: all lessons', (view) => navigate(view, { page: 'lessons' })),
  sandbox: goes('Sandbox', (view) => navigate(view, { page: 'sandbox' })),
  debugNext: goes('Debug: next events', (view) => showDebugTab(view, 'next')),
  debugBranches: goes('Debug: branches', (view) => showDebugTab(view, 'branches')),
  debugScenario: goes('Debug: scenario', (view) => showDebugTab(view, 'scenario')),
  viewRing: shows('View: ring', { stage: 'ring' }),
  viewSpaceTime: shows('View: space-time', { stage: 'space' }),
  viewHistory: shows('View: history', { stage: 'history' }),
  viewCompare: shows('View: compare branches', { stage: 'compare' }),
  themeLight: shows('Theme: light', { theme: 'light' }),
  themeDark: shows('Theme: dark', { theme: 'dark' }),
  themeAuto: shows('Theme: system', { theme: 'auto' }),
  share: opens('Share, save and open…', 'share'),
  options: opens('Options and rules…', 'options'),
  rules: opens('Show what breaks without a rule…', 'rules'),
  voters: opens('Change voters…', 'voters'),
  newCluster: opens('New cluster…', 'newCluster'),
  clusters: opens('Saved clusters…', 'clusters'),
  http: opens('HTTP console…', 'http'),
  help: { ...opens('Help and keys', 'help'), key: key('?', 'this help') },
  real: opens('What is real here, and what is not', 'real'),
  clear: {
    label: 'Clear selection',
    key: { codes: ['escape'], shown: 'Esc' },
    isPossible: ({ selection, isPresenting }) => selection !== null || isPresenting,
    run: ({ viewStore }) =>
      viewStore.getState().route.isPresenting
        ? setPresenting(viewStore, false)
        : viewStore.setState({ selection: null }),
  },
} satisfies Readonly<Record<string, Action>>

/** A key that the screen writes as the browser names it. */
function key(shown: string, help?: string): ActionKey {
  const plain = { codes: [shown.toLowerCase()], shown }
  return help === undefined ? plain : { ...plain, help }
}

function shows(label: string, view: Partial<ViewState>) {
  return { label, run: ({ viewStore }: ActionPage) => viewStore.setState(view) }
}

function goes(label: string, go: (view: ActionPage['viewStore']) => void) {
  return { label, run: ({ viewStore }: ActionPage) => go(viewStore) }
}

function opens(label: string, dialog: DialogName) {
  return { label, run: ({ open }: ActionPage) => open(dialog) }
}

export function isPossible(action: Action, state: ActionState): boolean {
  if ('requests' in action) return action.requests(state).length > 0
  return action.isPossible?.(state) ?? true
}

export function perform(action: Action, state: ActionState, page: ActionPage, pressed = ''): void {
  if ('requests' in action) page.ask(...action.requests(state))
  else action.run(page, pressed)
}

export function crashOrRestart(world: World, server: ServerId): Request {
  const isRunning = world.servers[server]?.server != null
  return isRunning ? { type: 'crash', server, fault: null } : { type: 'restart', server }
}

/** Fires the server's timer: a leader's heartbeat, any other's election. Empty while the server is down. */
export function timeOut(world: World, server: ServerId): readonly Request[] {
  const role = world.servers[server]?.server?.raft.role.type
  if (role === undefined) return []
  return [{ type: 'timeout', server, timer: role === 'leader' ? 'heartbeat' : 'election' }]
}

/** Heals both directions if either is cut, else cuts both. */
export function cutOrHeal(world: World, a: Peer, b: Peer): readonly Request[] {
  const type = isCut(world.links, a, b) || isCut(world.links, b, a) ? 'heal' : 'cut'
  return [
    { type, from: a, to: b },
    { type, from: b, to: a },
  ]
}

/** Focuses the command line, which may be in another tab. */
function focusCommandLine(viewStore: ViewStore): void {
  viewStore.setState({ phoneTab: 'control' })
  const focus = () => document.getElementById('command-line')?.focus()
  focus()
  // A tab is drawn in the next frame.
  requestAnimationFrame(focus)
}
