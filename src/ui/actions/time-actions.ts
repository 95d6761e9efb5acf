import { grouped } from '../../core/explain/words'
import { RequestError } from '../../core/lib/request-error'
import { listedBranches } from '../../playground/debug/branches/branch-list'
import type { Move } from '../../playground/debug/debugger'
import { navigate } from '../../playground/store/navigate'
import { followNewBranch } from '../../playground/store/new-branch'
import { leaveWhatIf } from '../../playground/store/what-if'
import { isTalk } from '../../route'
import type { Stores } from '../parts/stores'
import { plainKey, type Action } from './action'
import { showPanel } from './page-actions'
import { goLive } from './playback/live'
import { moveThroughRun } from './playback/use-move'
import { playbacks, stepSpeed, type PlaybackEvent } from './playback/playbacks'
import type { TimeSubject } from './subjects'

/** What the user can do to time: play it, move through the run, and change between branches. */
export const timeActions = {
  toggle: {
    label: ({ isBusy, isPlaying, isPast, canResume }) =>
      isBusy ? 'Stop' : isPlaying ? 'Pause' : isPast && !canResume ? 'Replay' : 'Play',
    searchLabel: 'Play or pause',
    key: {
      codes: [' ', '.'],
      shown: 'Space',
      help: 'play or pause; in a lesson or a demo, the next step',
      inLesson: 'nextStep',
    },
    run: (page) => sendToPlayback(page, { type: 'toggle' }),
  },
  slower: {
    label: 'Slower',
    key: { ...plainKey('[', 'slower'), repeats: true },
    whyNot: ({ perMille }) =>
      stepSpeed(perMille, 'slower') === perMille ? 'This is the lowest speed.' : null,
    run: (page) => sendToPlayback(page, { type: 'slower' }),
  },
  faster: {
    label: 'Faster',
    key: { ...plainKey(']', 'faster'), repeats: true },
    whyNot: ({ perMille }) =>
      stepSpeed(perMille, 'faster') === perMille ? 'This is the highest speed.' : null,
    run: (page) => sendToPlayback(page, { type: 'faster' }),
  },
  nextStep: {
    label: 'Next step',
    key: {
      codes: ['arrowright'],
      shown: '→',
      help: 'next step or message; at the end, run on until there is one',
      repeats: true,
    },
    run: moves('nextStep'),
  },
  previousStep: {
    label: 'Previous step',
    key: {
      codes: ['arrowleft'],
      shown: '←',
      help: 'previous step or message',
      repeats: true,
    },
    whyNot: whyNotBack,
    run: moves('previousStep'),
  },
  next: {
    label: 'Next event',
    key: {
      codes: ['shift+arrowright'],
      shown: 'Shift →',
      help: 'next event; at the end, make it happen',
      repeats: true,
      inLesson: 'next',
    },
    run: moves('next'),
  },
  previous: {
    label: 'Previous event',
    key: {
      codes: ['shift+arrowleft'],
      shown: 'Shift ←',
      help: 'previous event',
      repeats: true,
      inLesson: 'previous',
    },
    whyNot: whyNotBack,
    run: moves('previous'),
  },
  start: {
    label: 'Start of the run',
    key: { ...plainKey('Home', 'start of the run'), inLesson: 'start' },
    run: moves('start'),
  },
  end: {
    label: 'End of the run',
    key: { ...plainKey('End', 'end of the run'), inLesson: 'end' },
    run: moves('end'),
  },
  goToEvent: {
    label: 'Go to an event…',
    key: plainKey('G', 'go to an event by its number'),
    run({ viewStore }) {
      const { route } = viewStore.getState()
      // Other pages have no pane, and a stray key must not end a talk or a lesson.
      const isDebugger = (route.page === 'sandbox' || route.page === 'debug') && !isTalk(route)
      if (!isDebugger || route.isPresenting)
        throw new RequestError(
          'Only the sandbox and the debugger can go to an event by its number.',
        )
      showPanel(viewStore, 'branches')
      viewStore.setState({ wantedField: 'go-to-event' })
    },
  },
  firstError: {
    label: 'First error',
    hint: ({ firstError }) => `Event ${grouped(firstError ?? 0)}`,
    whyNot: ({ firstError, event }) => {
      if (firstError === null) return 'This branch has no error.'
      return firstError === event ? 'The first error is shown.' : null
    },
    run: ({ cluster }, { firstError }) => cluster.goTo(firstError ?? 0),
  },
  fork: {
    label: 'Branch here',
    hint: 'Continue from this moment in a new branch',
    key: plainKey('F', 'branch here: continue from this moment in a new branch'),
    whyNot: ({ isPast }) => (isPast ? null : 'Go back to an earlier event first.'),
    run: (page) => Promise.all([page.cluster.fork(), followNewBranch(page, [])]),
  },
  live: {
    label: 'Live',
    searchLabel: 'Live: back to the present',
    hint: 'Back to the present',
    key: plainKey('L', 'live: back to the present'),
    whyNot: ({ canGoLive, isLive }) => {
      if (canGoLive) return null
      return isLive ? 'The present is shown.' : 'This is a recording, so it has no present.'
    },
    run: goLive,
  },
  backToSource: {
    label: ({ takenOver }) => `Back to the ${takenOver ?? 'demo'}`,
    hint: 'Back to where you took over. The browser’s Back returns to what you did.',
    whyNot: whyNoWhatIf,
    run: leaveWhatIf,
  },
  copyToSandbox: {
    label: 'Copy to my sandbox',
    hint: 'Go on with this run in your sandbox. Its present run stays under Branches.',
    whyNot: whyNoWhatIf,
    run: async (page) => (await import('./copy-to-sandbox')).copyToSandbox(page),
  },
  backToOwn: {
    label: 'Back to my run',
    hint: 'Back to the branch in which you last acted. This one stays under Branches.',
    whyNot: ({ isBesideOwn }) => (isBesideOwn ? null : 'No other branch of your sandbox is shown.'),
    run: ({ cluster }) => cluster.backToOwn(),
  },
  allDemos: {
    label: 'All demos',
    // The search has the page by its name.
    searchLabel: null,
    whyNot: ({ takenOver }) => (takenOver === null ? null : 'Go back to the demo first.'),
    run: ({ viewStore }) => navigate(viewStore, { page: 'demos' }),
  },
  nextBranch: {
    label: 'Next branch',
    key: plainKey('B', 'next branch, except in a lesson, a demo or Present'),
    whyNot: ({ branches }) => (branches > 1 ? null : 'There is only one branch.'),
    run: showNextBranch,
  },
  stopRunning: {
    label: 'Stop',
    searchLabel: 'Stop running',
    whyNot: ({ isBusy }: Pick<TimeSubject, 'isBusy'>) =>
      isBusy ? null : 'The debugger is not running.',
    run: ({ cluster }: Stores) => cluster.stopRunning(),
  },
  /** No clicker has this key, so it also works where Space is the next step. */
  toggleMotion: {
    label: 'Play or pause',
    searchLabel: null,
    key: {
      ...plainKey('K', 'play or pause a demo, or the step of a lesson'),
      inLesson: 'toggleMotion',
    },
    run: (page) => sendToPlayback(page, { type: 'toggle' }),
  },
} satisfies Readonly<Record<string, Action<TimeSubject>>>

function moves(to: Move) {
  return ({ cluster, viewStore }: Stores) => moveThroughRun(cluster, to, viewStore.getState())
}

function whyNotBack({ event, earliest }: TimeSubject): string | null {
  return event <= earliest ? 'There is no earlier event.' : null
}

function whyNoWhatIf({ takenOver }: TimeSubject): string | null {
  return takenOver === null ? 'You have not taken over a demo, a lesson or a link.' : null
}

async function showNextBranch(page: Stores): Promise<void> {
  const state = page.debugStore.getState()
  const branches = listedBranches(state)
  const place = branches.findIndex(({ id }) => id === state.shown)
  const next = branches[(place + 1) % branches.length]
  if (next !== undefined) await showBranch(page, next.id)
}

/** Shows the present of the running branch, or the end of any other. */
export async function showBranch({ cluster, debugStore }: Stores, id: string): Promise<void> {
  const { branches, live } = debugStore.getState()
  const length = branches.find((branch) => branch.id === id)?.length ?? 0
  await (id === live ? cluster.backToPresent() : cluster.goTo(length, id))
}

/** Plays, pauses or changes the speed. If the page's playback has started, the event is sent before this returns. */
async function sendToPlayback(page: Stores, event: PlaybackEvent): Promise<void> {
  const playback =
    playbacks.get(page.clusterStore) ?? (await import('./playback/use-playback')).playbackOf(page)
  playback.getState().send(event)
}
