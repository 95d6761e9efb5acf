import { RequestError } from '../../core/lib/request-error'
import type { Debugger } from '../debug/debugger'
import { beforeReload } from '../debug/branches/branch-names'
import { freeName } from '../debug/branches/free-names'
import type { LeftRun } from './before-reload'

/**
 * Continues the servers from the end of a run, with its breakpoints. The run of the own cluster becomes the own cluster
 * again, unless that would delete a newer write. Any other run becomes a new branch. A past moment is shown again, with
 * time paused. Otherwise time runs if it did.
 */
export async function continueRun(cluster: Debugger, left: LeftRun): Promise<void> {
  const { id, text, shown, shownIn } = left
  const [{ openFile }, { hasNewerWrite }] = await Promise.all([
    import('./share-run'),
    import('./newer-write'),
  ])
  const opened = await openFile(new Blob([text]))
  if (opened.type === 'refused') throw new RequestError(opened.refusal)
  const { moment, breakpoints } = opened.run
  const isOpen = (wanted: string) => cluster.state().branches.some((branch) => branch.id === wanted)
  if (isOpen(id)) await cluster.goTo(moment, id)
  else await cluster.open(opened.run)
  if (left.isOwnWork === true) cluster.markOwnWork(cluster.state().shown)
  const perMille = cluster.state().moment?.world.perMille ?? 0
  cluster.setBreakpoints(breakpoints)
  const isOwn = left.name === beforeReload && !(await hasNewerWrite(cluster))
  await (isOwn ? continueAsOwn(cluster) : continueAsBranch(cluster))
  if (perMille > 0) await cluster.request({ type: 'setSpeed', speed: perMille / 1000 })
  if (shown !== undefined && (shownIn === undefined || isOpen(shownIn)))
    await cluster.goTo(shown, shownIn)
  else if (perMille > 0) await cluster.request({ type: 'play' })
}

/** What the servers have done since the reload stays as a branch. */
async function continueAsOwn(cluster: Debugger): Promise<void> {
  const { own, branches } = cluster.state()
  const name = branches.find(({ id }) => id === own)?.name ?? 'main'
  await cluster.forkAsOwn()
  giveName(cluster, own, 'after reload')
  giveName(cluster, cluster.state().own, name)
}

async function continueAsBranch(cluster: Debugger): Promise<void> {
  await cluster.fork()
  giveName(cluster, cluster.state().live, 'continued')
}

function giveName(cluster: Debugger, branch: string, name: string): void {
  cluster.rename(branch, freeName({ branches: () => cluster.state().branches }, name))
}
