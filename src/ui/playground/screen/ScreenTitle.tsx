import { whatIfIn, type Page } from '../../../route'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { usePageTitle } from '../../parts/use-page-title'
import { titleOfRun } from '../../../playground/store/title-of-run'

/** Names the browser's tab after the demo or the link that the screen shows. */
export function ScreenTitle() {
  const route = useFrameStore(useStores().viewStore, (state) => state.route)
  usePageTitle(titleOf(route))
  return null
}

/** Null for the sandbox itself. */
function titleOf(route: Page): string | null {
  if (route.page !== 'debug') return null
  if (route.link === null) return `Debug: ${route.tab}`
  const title = titleOfRun(route.link)
  return whatIfIn(route.link) === null ? title : `What if: ${title}`
}
