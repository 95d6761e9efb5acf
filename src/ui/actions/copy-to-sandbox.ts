import { keptRun, maxReread } from '../../playground/debug/branches/branch-file'
import { shownBranch } from '../../playground/store/debug-store'
import { setPresenting } from '../../playground/store/navigate'
import { showWhileLive } from '../../playground/store/new-branch'
import { openedName, titleOfRun } from '../../playground/store/title-of-run'
import { linkOf } from '../../route'
import { newRunName } from '../../runtime/cluster/reload/settings'
import { readName } from '../../runtime/recording/shared-run'
import type { Stores } from '../parts/stores'

/** Continues the shown “what if” in the sandbox, as an act of the user there. */
export async function copyToSandbox({ cluster, viewStore, place }: Stores): Promise<void> {
  if (place === undefined) return
  const title = titleOfRun(linkOf(viewStore.getState().route) ?? '', openedName(cluster.state()))
  const wasPlaying = cluster.isPlaying()
  if (wasPlaying) await cluster.requestLive({ type: 'pause' })
  await cluster.caughtUp()
  const { id, length } = shownBranch(cluster.state())
  const recorded = await cluster.recording(length, id, maxReread)
  setPresenting(viewStore, false)
  await place.showSandbox()
  // The sandbox comes back with its view, which may be about other branches.
  viewStore.setState({ stage: 'ring', compared: null, selection: null })
  const { cluster: sandbox, clusterStore } = place.sandbox()
  const { branches, own } = sandbox.state()
  const name = sandbox.freeName(readName(`What if: ${title}`) ?? 'What if')
  const run = keptRun(recorded, { id: newRunName(), name })
  const beginning = { type: 'copy', at: Date.now() } as const
  const { branch } = await sandbox.open(run, { origin: 'stored', beginning })
  await sandbox.continueBranch(branch)
  const former = branches.find((each) => each.id === own)?.name
  const text = `Your sandbox goes on with this copy. Its former run, “${former}”, is kept under Branches.`
  showWhileLive(sandbox, clusterStore, text)
  if (wasPlaying) await sandbox.request({ type: 'play' })
}
