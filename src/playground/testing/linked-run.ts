import { readFileSync } from 'node:fs'

import { openSimulatedCluster } from '../../runtime/cluster/simulated/simulated-cluster'
import { emptyHeader } from '../../runtime/scenario/run/first-world'
import { tellRun, type ToldRun } from '../sharing/lesson/told-run'
import { openDebugger } from '../debug/open-debugger'
import { openLink } from '../sharing/share-run'
import { shownRun } from '../sharing/written-run'

/** The run of a link in this folder, with its story. */
export function linkedRun(name: string): Promise<ToldRun> {
  return runOfLink(readFileSync(`src/playground/testing/${name}.link.txt`, 'utf8').trim())
}

export async function runOfLink(link: string): Promise<ToldRun> {
  const opened = await openLink(link)
  if (opened?.type !== 'opened') throw new Error('the link opens')
  const cluster = openDebugger(openSimulatedCluster(emptyHeader))
  await cluster.open(opened.run)
  const { first, steps, violations } = await shownRun(cluster, async () => {}, 'end')
  return tellRun(first, steps, violations)
}
