import type { ChaosResult } from '../../src/playground/chaos/report'
import type { ChaosOptions } from '../../src/playground/chaos/settings'
import { call } from './in-page'
import type { Watched } from './watched'

/** Runs chaos, and returns to the test's cluster. Without a pass it throws and stays, so that this run is attached. */
export async function chaos(watched: Watched, options: ChaosOptions): Promise<ChaosResult> {
  const { page } = watched
  await watched.checkLoads()
  const before = await page.evaluate(() => {
    const { own, live } = window.raft.debug.state()
    return { own, live, isRunning: window.raft.state().speed > 0 }
  })
  const result = await call<ChaosResult>(page, 'chaos', [options])
  const { verdict, seed, reason } = result
  if (verdict !== 'pass') {
    const outcome = verdict === 'fail' ? 'failed' : 'has no verdict'
    throw new Error(`Chaos with seed ${seed} ${outcome}. ${reason}`, { cause: result })
  }
  await page.evaluate(async ({ own, live, isRunning }) => {
    const { raft } = window
    const branch = raft.debug.state().branches.find(({ id }) => id === live)
    if (live === own || branch === undefined) return raft.backToOwn()
    await raft.debug.goTo(branch.length, live)
    await raft.fork()
    if (isRunning) await raft.play()
  }, before)
  return result
}
