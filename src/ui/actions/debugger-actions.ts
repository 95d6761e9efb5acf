import { grouped } from '../../core/explain/words'
import { listedBranches, nearestTo } from '../../playground/debug/branches/branch-list'
import { breakpointText, type Breakpoint } from '../../runtime/recording/breakpoint'
import type { DebugState } from '../../playground/debug/debugger'
import { shownBranch } from '../../playground/store/debug-store'
import type { Action } from './action'
import { showBranch } from './time-actions'
import { showPanel } from './page-actions'

/** What the user can do in the debugger as a whole. The search has "Play or pause" and "Start of the run" instead. */
export const debuggerActions = {
  pause: { label: 'Pause', requests: () => [{ type: 'pause' }] },
  resetToStart: {
    label: 'Reset to start',
    run: ({ cluster, debugStore }) => cluster.goTo(shownBranch(debugStore.getState()).earliest),
  },
} satisfies Readonly<Record<string, Action<null>>>

export interface BreakpointSubject {
  readonly breakpoint: Breakpoint
  /** this: the debugger runs until this breakpoint; other: it is busy with something else. */
  readonly runs: 'this' | 'other' | null
}

/** What the user can do with a breakpoint. */
export const breakpointActions = {
  runOrStop: {
    label: ({ runs }: Pick<BreakpointSubject, 'runs'>) => (runs === 'this' ? 'Stop' : 'Run until'),
    searchLabel: ({ breakpoint, runs }) =>
      `${runs === 'this' ? 'Stop running' : 'Run'} until ${breakpointText(breakpoint)}`,
    whyNot: ({ runs }) => (runs === 'other' ? 'The debugger is busy.' : null),
    run: ({ cluster }, { breakpoint, runs }) =>
      runs === 'this' ? cluster.stopRunning() : cluster.runUntil(breakpoint),
  },
  runBack: {
    label: 'Run back until',
    searchLabel: ({ breakpoint }) => `Run back until ${breakpointText(breakpoint)}`,
    whyNot: ({ runs }) => (runs === null ? null : 'The debugger is busy.'),
    run: ({ cluster }, { breakpoint }) => cluster.runBackUntil(breakpoint),
  },
} satisfies Readonly<Record<string, Action<BreakpointSubject>>>

export interface HitSubject {
  /** The event at which a breakpoint paused time. */
  readonly hit: number
  /** The event that is shown, or null in the present. */
  readonly shown: number | null
}

/** What the user can do after a breakpoint was hit. */
export const hitActions = {
  show: {
    label: ({ hit }) => `Show event ${grouped(hit)}`,
    whyNot: ({ hit, shown }) => (shown === null || shown === hit ? 'This event is shown.' : null),
    run: ({ cluster }, { hit }) => cluster.goTo(hit),
  },
} satisfies Readonly<Record<string, Action<HitSubject>>>

export interface BranchSubject {
  readonly id: string
  readonly name: string
  /** Whether the branch's servers are running. */
  readonly isLive: boolean
  /** Whether the branch's latest event is shown. */
  readonly isShownAtEnd: boolean
  /** The branch to compare it with, or null if there is none. */
  readonly otherId: string | null
  readonly otherName: string | null
}

/** What the user can do to one branch. */
export const branchActions = {
  show: {
    label: ({ isLive }) => (isLive ? 'Show live' : 'Show end'),
    searchLabel: ({ name }) => `Show branch ${name}`,
    whyNot: ({ isShownAtEnd }) => (isShownAtEnd ? 'Its latest event is shown.' : null),
    run: (page, { id }) => showBranch(page, id),
  },
  continue: {
    label: 'Continue here',
    searchLabel: ({ name }) => `Continue branch ${name}`,
    whyNot: ({ isLive }) => (isLive ? 'Its servers are running already.' : null),
    run: async (page, { id }) => {
      const { cluster } = page
      const { own, branches } = cluster.state()
      if (id === own) return cluster.backToOwn()
      // The run of a demo or a link stays as it was recorded.
      if (branches.find((branch) => branch.id === id)?.origin !== 'opened')
        return cluster.continueBranch(id)
      await showBranch(page, id)
      return cluster.fork()
    },
  },
  compare: {
    label: ({ otherName }) => (otherName === null ? 'Compare' : `Compare with ${otherName}`),
    searchLabel: ({ name, otherName }) => `Compare branch ${name} with ${otherName ?? 'another'}`,
    whyNot: ({ otherName }) => (otherName === null ? 'There is no branch to compare with.' : null),
    run: ({ viewStore }, { id, otherId }) => {
      if (otherId !== null)
        viewStore.setState({ stage: 'compare', compared: { a: otherId, b: id } })
    },
  },
  rename: {
    label: 'Rename',
    searchLabel: ({ name }) => `Rename branch ${name}`,
    run: ({ viewStore }, { id }) => {
      showPanel(viewStore, 'branches')
      viewStore.setState({ renamedBranch: id })
    },
  },
} satisfies Readonly<Record<string, Action<BranchSubject>>>

/** A branch is compared with the shown one, and the shown one with its nearest relative. */
export function branchSubjectOf(state: DebugState, id: string): BranchSubject {
  const { branches, shown, live, moment } = state
  const nameOf = (wanted: string | null) => branches.find((each) => each.id === wanted)?.name
  const otherId = id === shown ? nearestTo(listedBranches(state), id) : shown
  return {
    id,
    name: nameOf(id) ?? '',
    isLive: id === live,
    isShownAtEnd: shown === id && (id === live ? moment === null : moment?.isEnd === true),
    otherId,
    otherName: nameOf(otherId) ?? null,
  }
}
