import {
  debugPage,
  formatRoute,
  isLinked,
  linkOf,
  pageWithPanel,
  parseRoute,
  sourceOf,
  withoutPanel,
  withoutWhatIf,
  withWhatIf,
  type DebugTab,
  type Page,
} from '../../route'
import { lineOf } from '../debug/branches/branch-relations'
import { savedInEntry } from './address'
import { navigate, panelOf, withPage } from './navigate'
import type { Stores } from './new-branch'

/** Gives the live branch of a demo, a lesson or a link an address of its own. The page keeps its servers and its dialog. A `tab` opens the debugger. */
export function showWhatIf({ cluster, viewStore }: Stores, tab?: DebugTab): void {
  const { route } = viewStore.getState()
  const link = withWhatIf(sourceLink(route), cluster.state().live)
  const page = tab === undefined ? debugPage(panelOf(route), link) : pageWithPanel(tab, link)
  viewStore.setState((state) => withPage(state, page))
}

/** A linked lesson always names its step, which tells it from a scenario's link. */
function sourceLink(page: Page): string {
  if (page.page !== 'lesson') return linkOf(page) ?? ''
  return formatRoute({ ...page, step: page.step ?? (isLinked(page.name) ? 1 : null) })
}

/** Hands the servers of a lesson's step to the learner. */
export async function takeOverLesson(
  stores: Stores & { readonly place?: { untilSaving(): Promise<void> } | undefined },
  tab?: DebugTab,
): Promise<void> {
  const { cluster, viewStore, place } = stores
  // A slide is a past moment of the lesson's recording.
  if (cluster.state().moment !== null) await cluster.fork()
  cluster.label(cluster.state().live, { name: 'what if' })
  // The address must not name a run that a reload would not find.
  await place?.untilSaving()
  viewStore.setState({ selection: null })
  if (viewStore.getState().route.page === 'lesson') showWhatIf(stores, tab)
}

/** Goes from a “what if” back to where the user took over. */
export async function leaveWhatIf({ cluster, viewStore }: Stores): Promise<void> {
  const { route, lastPages } = viewStore.getState()
  const left = withoutWhatIf(linkOf(route) ?? '')
  // A visitor who has come from a talk or a lesson to the debugger returns there.
  const hasAskedForPanel =
    sourceOf(left) !== 'lesson' && savedInEntry().moment?.link !== withoutPanel(left)
  const link = hasAskedForPanel ? left : withoutPanel(left)
  const { branches, shown } = cluster.state()
  // A demo's other ending is a branch too, so the nearest one counts.
  const source = lineOf(branches, shown).find(
    ({ branch }) => branches.find(({ id }) => id === branch)?.origin === 'opened',
  )
  viewStore.setState({ selection: null })
  if (source !== undefined && sourceOf(link) !== 'lesson') {
    await cluster.suspend()
    await cluster.goTo(source.until, source.branch)
    return navigate(viewStore, debugPage(panelOf(route), link))
  }
  const { lesson } = lastPages
  if (lesson !== undefined && sourceLink(lesson) === link) return navigate(viewStore, lesson)
  // The page was reloaded, so the address has to make its run again.
  const page = parseRoute(link) ?? { page: 'sandbox' }
  const { solved, moves } = savedInEntry()
  navigate(viewStore, page.page === 'lesson' ? { ...page, solved, moves } : page)
}
