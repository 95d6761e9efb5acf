import { RequestError } from '../../../core/lib/request-error'
import { findDemo } from '../../../playground/demos/demos'
import { recordDemo } from '../../../playground/demos/record-demo'
import { setPresenting } from '../../../playground/store/navigate'
import { demoIn } from '../../../route'
import type { Stores } from '../../parts/stores'
import { showRun } from '../../playground/sharing/show-run'

/** Shows the demo of a link in Present, at its first substep. The user's own cluster waits meanwhile. */
export async function openDemo(link: string, stores: Stores): Promise<void> {
  const demo = findDemo(demoIn(link))
  if (demo === undefined)
    throw new RequestError('There is no demo of this name. “Demos” lists all of them.')
  const { run } = await recordDemo(demo)
  await showRun({ type: 'opened', run, complaints: [] }, stores)
  stores.viewStore.setState({ grain: 'substep' })
  setPresenting(stores.viewStore, true)
}
