import type { WorkshopPage as WorkshopRoute } from '../../store/route'

export function WorkshopPage({ route }: { readonly route: WorkshopRoute }) {
  return <h1>{route.task ?? 'Workshop'}</h1>
}
