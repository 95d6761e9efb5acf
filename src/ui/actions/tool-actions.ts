import { chaosStoreOf } from '../../playground/store/chaos-store'
import { showPanel } from '../../playground/store/navigate'
import type { DebugTab } from '../../route'
import type { DialogName } from '../parts/Dialog'
import type { Action, ActionPage } from './action'

export interface ToolSubject {
  readonly isChaosRunning: boolean
}

/** The sandbox's tools that are more than a request: chaos, the forms, and the panels. */
export const toolActions = {
  chaos: {
    label: ({ isChaosRunning }) => (isChaosRunning ? 'Stop chaos' : 'Run chaos'),
    hint: 'Three clients and random faults on a new cluster. Yours waits meanwhile.',
    run: runOrStopChaos,
  },
  sides: opens('sides', 'Choose sides…', 'Partition: choose sides…'),
  load: opens('load', 'Load…', 'Load: send many puts…'),
  network: opens('network', 'Delay, loss and copies…', 'Network: delay, loss and copies…'),
  disks: opens('disks', 'Disk faults…', 'Disk faults: torn write, lost entries, slow or full…'),
  members: opens('members', 'Members…', 'Members: voters and learners…'),
  settings: opens('settings', 'Settings…', 'Settings: timeouts, pre-vote, storage…'),
  story: shows('story', 'Story'),
  breakpoints: shows('breakpoints', 'Breakpoints'),
  commands: shows('commands', 'Commands and their results'),
} satisfies Readonly<Record<string, Action<ToolSubject>>>

async function runOrStopChaos({ cluster, clusterStore, viewStore }: ActionPage): Promise<void> {
  const store = chaosStoreOf(cluster)
  const { report } = store.getState()
  if (report !== null && 'stop' in report) return report.stop()
  const [{ runChaos }, { chaosSettings }] = await Promise.all([
    import('../../playground/debug/chaos/run-chaos'),
    import('../../playground/debug/chaos/settings'),
  ])
  const { world } = clusterStore.getState()
  if (world === null) return
  showPanel(viewStore, 'chaos')
  await runChaos(cluster, chaosSettings(world), store)
}

function opens(dialog: DialogName, label: string, searchLabel: string) {
  return { label, searchLabel, run: ({ open }: ActionPage) => open(dialog) }
}

function shows(panel: DebugTab, label: string) {
  return { label, run: ({ viewStore }: ActionPage) => showPanel(viewStore, panel) }
}
