import type { ReactNode } from 'react'

import { TermColours, termsIn } from '../../parts/TermColours'
import { useScene } from './SceneProvider'

/** Gives each term of the shown world a colour of its own. */
export function WorldColours({ children }: { readonly children: ReactNode }) {
  const terms = useScene(({ world }) => termsIn(world))
  return <TermColours terms={terms}>{children}</TermColours>
}
