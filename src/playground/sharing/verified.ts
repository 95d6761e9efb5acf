import { recordedFrom } from '../../runtime/recording/cut-run'
import { inSlices } from '../../runtime/recording/in-slices'
import type { Opened, Progress, SharedRun } from '../../runtime/recording/shared-run'
import { verifyRun, type Verified } from '../../runtime/recording/verify-run'

export type OnProgress = (done: number) => void

/** Folds the run again before it is shown. Each branch with a different result adds a complaint. */
export async function verified(opened: Opened, onProgress?: OnProgress): Promise<Opened> {
  if (opened.type === 'refused') return opened
  const { run, divergences } = await inSlices(verifyCut(opened.run), onProgress)
  const sentences = divergences.map(({ sentence }) => sentence)
  const complaints = [...opened.complaints, ...sentences]
  const lacksHash =
    complaints.length === 0 && [opened.run.hash, opened.run.beside?.hash].includes(NaN)
  return { ...opened, run, complaints, ...(lacksHash && { lacksHash }) }
}

/**
 * Earlier releases cut a run while its time ran, and did not record that it ran. Such a run is replayed with the speed
 * of its image, if that makes it agree with its hash.
 */
function* verifyCut(run: SharedRun): Generator<Progress, Verified> {
  const verdict = yield* verifyRun(run)
  const { image } = run.header
  if (verdict.divergences.length === 0 || image === null || image.perMille === 0) return verdict
  const running = yield* verifyRun({ ...run, ...recordedFrom(run.header, image, run) })
  return running.divergences.length === 0 ? running : verdict
}
