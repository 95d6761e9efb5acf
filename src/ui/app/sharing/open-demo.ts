import { RequestError } from '../../../core/lib/request-error'
import { demoOfRun, findDemo, type Demo } from '../../../playground/demos/demos'
import { recordDemo } from '../../../playground/demos/record-demo'
import { savedInEntry } from '../../../playground/store/address'
import { demoIn } from '../../../route'
import type { Stores } from '../../parts/stores'
import { showRun } from '../../playground/sharing/show-run'

/** Shows the demo of a link, at its first substep. */
export async function openDemo(link: string, stores: Stores): Promise<void> {
  const demo = findDemo(demoIn(link))
  if (demo === undefined)
    throw new RequestError('There is no demo of this name. “Demos” lists all of them.')
  const { run } = await recordDemo(demo, eventInEarlierEntry(demo))
  await showRun({ type: 'opened', run, complaints: [] }, stores)
}

/** Releases up to 0.4.0 saved a demo's moment as that of a branch. */
function eventInEarlierEntry(demo: Demo): number | null {
  const { branch } = savedInEntry()
  return branch !== null && demoOfRun(branch.id) === demo ? branch.event : null
}
