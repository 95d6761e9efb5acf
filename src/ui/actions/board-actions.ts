import { stopScenario } from '../../playground/store/scenario-run-store'
import type { Stores } from '../parts/stores'
import type { Action } from './action'
import { showPanel } from './page-actions'
import { playbacks } from './playback/playbacks'
import type { ToolSubject } from './tool-actions'

type BoardSubject = Pick<ToolSubject, 'isChaosRunning'>

/** Editing the logs, and the two questions about them. */
export const boardActions = {
  editLogs: {
    label: 'Edit logs',
    hint: 'Set up any logs, and see who can win and what is safe',
    whyNot: ({ isChaosRunning }) => (isChaosRunning ? 'Stop chaos first.' : null),
    run: editLogs,
  },
  whoCanWin: asks('Who can win?', 'showsWinners'),
  whatIsSafe: asks('What is safe?', 'showsFates'),
} satisfies Readonly<Record<string, Action<BoardSubject>>>

function asks(label: string, name: 'showsWinners' | 'showsFates'): Action<BoardSubject> {
  return {
    label,
    async run(stores) {
      stores.viewStore.setState({ [name]: true })
      showPanel(stores.viewStore, 'outlook')
      await holdMoment(stores)
    },
  }
}

async function editLogs(stores: Stores): Promise<void> {
  if (stores.viewStore.getState().boardText !== null) return
  const [{ boardOf }, { printBoard }] = await Promise.all([
    import('../../runtime/board/board-world'),
    import('../../runtime/board/board-text'),
    holdMoment(stores),
  ])
  const { world } = stores.clusterStore.getState()
  if (world !== null) stores.viewStore.setState({ boardText: printBoard(boardOf(world)) })
}

/** Stops all that would move the picture on. */
export async function holdMoment({ cluster, clusterStore }: Stores): Promise<void> {
  playbacks.get(clusterStore)?.getState().stopReplay()
  stopScenario()
  cluster.stopRunning()
  if (cluster.isPlaying()) await cluster.request({ type: 'pause' })
  await cluster.caughtUp()
}
