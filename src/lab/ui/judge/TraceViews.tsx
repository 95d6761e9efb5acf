import type { ReactNode } from 'react'

import paneStyles from '../../../ui/parts/Panes.module.css'
import { Region } from '../../../ui/parts/Region'
import { StoresContext } from '../../../ui/parts/stores'
import { TraceRing } from './TraceRing'
import { TraceSpaceTime } from './TraceSpaceTime'
import type { CursorProps } from './use-cursor'

const names = { ring: 'Ring', space: 'Space-time', history: 'History' } as const

export type ViewName = keyof typeof names

interface TraceViewsProps extends CursorProps {
  readonly view: ViewName
  readonly onChoose: (view: ViewName) => void
  /** Whether the rows are in view beside the ring. */
  readonly hasRows: boolean
  /** The third view, if the page has one. */
  readonly history?: ReactNode
}

/**
 * One picture of a trace, with the switch to the others. The pictures don't get the stores of the user's cluster, so none
 * can show or do more than the trace offers: one that asks for a world, a fork or a fault throws.
 */
export function TraceViews({ cursor, view, onChoose, hasRows, history }: TraceViewsProps) {
  const views = {
    ring: <TraceRing cursor={cursor} hasRows={hasRows} />,
    space: <TraceSpaceTime cursor={cursor} />,
    history,
  }
  const ids = (['ring', 'space', 'history'] as const).filter((id) => views[id] !== undefined)
  return (
    <StoresContext value={null}>
      <div className={paneStyles.switch} role="group" aria-label="View">
        {ids.map((id) => (
          <button key={id} type="button" aria-pressed={id === view} onClick={() => onChoose(id)}>
            {names[id]}
          </button>
        ))}
      </div>
      <Region key={view} name="This view">
        {views[view]}
      </Region>
    </StoresContext>
  )
}
