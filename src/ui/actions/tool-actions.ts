import { pagePorts } from '../../runtime/cluster/page-ports'
import { chaosStoreOf, isChaosRunning, showFailure } from '../../playground/store/chaos-store'
import { addNotice } from '../../playground/store/cluster-store'
import { loadOf } from '../../playground/store/load-store'
import { useStores, type Stores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import type { Action } from './action'
import { opens, opensSettings, showPanel, showsPanel } from './page-actions'

export interface ToolSubject {
  readonly isChaosRunning: boolean
  /** The puts a second of the steady load, or 0. */
  readonly loadRate: number
}

export function useToolSubject(): ToolSubject {
  const { cluster } = useStores()
  return {
    isChaosRunning: useFrameStore(chaosStoreOf(cluster), isChaosRunning),
    loadRate: useFrameStore(loadOf(cluster).store, ({ rate }) => rate),
  }
}

/** The sandbox's tools that are more than a request: chaos, load, the forms, and the panels. */
export const toolActions = {
  chaos: {
    label: (subject) => (subject.isChaosRunning ? 'Stop chaos' : 'Run chaos'),
    hint: 'Three clients and random faults on a new cluster. Yours waits meanwhile.',
    run: runOrStopChaos,
  },
  lightLoad: setsLoad(2),
  heavyLoad: setsLoad(10),
  burst: {
    label: '100 puts',
    searchLabel: 'Load: 100 puts at once',
    run: ({ cluster }) => loadOf(cluster).burst(100),
  },
  stopLoad: {
    label: 'Stop the load',
    whyNot: ({ loadRate }) => (loadRate === 0 ? 'There is no load.' : null),
    run: ({ cluster }) => loadOf(cluster).setRate(0),
  },
  load: opensSettings('Load…', 'load', 'Load: send many puts…'),
  network: opensSettings('Delay, loss and copies…', 'network', 'Network: delay, loss and copies…'),
  disks: opens('Disk faults…', 'disks', 'Disk faults: torn write, lost entries, slow or full…'),
  members: opens('Members…', 'members', 'Members: voters and learners…'),
  story: showsPanel('Story', 'story'),
  breakpoints: showsPanel('Breakpoints', 'breakpoints'),
  commands: showsPanel('Commands and their results', 'commands'),
} satisfies Readonly<Record<string, Action<ToolSubject>>>

async function runOrStopChaos({ cluster, clusterStore, viewStore }: Stores): Promise<void> {
  const store = chaosStoreOf(cluster)
  const { report } = store.getState()
  if (report !== null && 'stop' in report) return report.stop()
  const [{ runChaos }, { chaosSettings }] = await Promise.all([
    import('../../playground/chaos/run-chaos'),
    import('../../playground/chaos/settings'),
  ])
  const { world } = clusterStore.getState()
  if (world === null) return
  showPanel(viewStore, 'chaos')
  await showFailure(cluster, await runChaos(cluster, chaosSettings(world), store, pagePorts))
}

/** Starts a steady load, or stops it if it has this rate already. */
function setsLoad(rate: number): Action<ToolSubject> {
  return {
    label: `${rate} puts/s`,
    searchLabel: ({ loadRate }) =>
      loadRate === rate ? `Load: stop ${rate} puts/s` : `Load: ${rate} puts/s`,
    run: ({ cluster, clusterStore }, { loadRate }) =>
      loadOf(cluster).setRate(loadRate === rate ? 0 : rate, () =>
        addNotice(
          clusterStore,
          `The load of ${rate} puts/s has stopped, because you left its run.`,
          'info',
        ),
      ),
  }
}
