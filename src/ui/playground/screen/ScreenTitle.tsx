import { whatIfIn, type Page } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePageTitle } from '../../parts/use-page-title'
import { openedName, titleOfRun } from '../../../playground/store/title-of-run'

/** Names the browser's tab after the demo or the link that the screen shows. */
export function ScreenTitle() {
  const { debugStore, viewStore } = useStores()
  const route = useFrameStore(viewStore, (state) => state.route)
  const shownName = useFrameStore(debugStore, openedName)
  usePageTitle(titleOf(route, shownName))
  return null
}

/** Null for the sandbox itself. */
function titleOf(route: Page, shownName: string | null): string | null {
  if (route.page !== 'debug') return null
  if (route.link === null) return `Debug: ${route.tab}`
  const title = titleOfRun(route.link, shownName)
  return whatIfIn(route.link) === null ? title : `What if: ${title}`
}
