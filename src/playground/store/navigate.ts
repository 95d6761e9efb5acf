import type { DebugTab, Page } from '../../route'
import type { DialogName, ViewState, ViewStore } from './selection-store'

/** Shows a page and closes the dialog. `followAddress` gives it an address and a history entry. */
export function navigate(view: ViewStore, page: Page): void {
  view.setState((state) => ({ ...withPage(state, page), dialog: null }))
}

/** The panel that a page has in front. */
export function panelOf(page: Page): DebugTab {
  return page.page === 'debug' ? page.tab : 'story'
}

/** Takes a name because the browser reports a closed dialog late, when another one may be open already. */
export function closeDialog(view: ViewStore, name: DialogName): void {
  if (view.getState().dialog === name) view.setState({ dialog: null })
}

export function setPresenting(view: ViewStore, isPresenting: boolean): void {
  view.setState(({ route }) => ({ route: { ...route, isPresenting } }))
}

/** The part of the view that changes with the page. */
export function withPage(
  { route, lastPages }: Pick<ViewState, 'route' | 'lastPages'>,
  page: Page,
): Pick<ViewState, 'route' | 'lastPages'> {
  const next = { ...page, isPresenting: route.isPresenting }
  switch (page.page) {
    case 'lesson':
      return { route: next, lastPages: { ...lastPages, learn: page, lesson: page } }
    case 'exam':
      return { route: next, lastPages: { ...lastPages, exam: page } }
    case 'lessons':
    case 'intro':
      return { route: next, lastPages: { ...lastPages, learn: { page: 'lessons' } } }
    default:
      return { route: next, lastPages }
  }
}
