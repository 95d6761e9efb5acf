import { RequestError } from '../../core/lib/request-error'
import { logIndex, term } from '../../core/raft/index'
import { recordLoss } from '../../runtime/sim/loss/record-loss'
import type { Debugger } from '../debug/debugger'

/**
 * Makes a new branch from the shown moment in which the real core loses the entry, and shows where it begins.
 * Rejects unless `whatIsSafe` says that the entry can be lost.
 */
export async function showLoss(
  cluster: Debugger,
  entry: { readonly index: number; readonly term: number },
): Promise<void> {
  await cluster.settled()
  const { shown: branch, moment, branches } = cluster.state()
  const event = moment?.event ?? branches.find(({ id }) => id === branch)?.length ?? 0
  const world = await cluster.worldAt(event, branch)
  const records = recordLoss(world, { index: logIndex(entry.index), term: term(entry.term) })
  if (records === null)
    throw new RequestError(`No run is known that loses entry ${entry.index} of term ${entry.term}.`)
  const fork = await cluster.addFork({ branch, event }, `entry ${entry.index} lost`, records)
  await cluster.goTo(event, fork)
}
