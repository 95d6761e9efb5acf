import { memo } from 'react'

import { serverId } from '../../../../core/raft/index'
import { useFrameStore } from '../../../parts/use-frame-store'
import { useStage } from '../../layout/stage-context'
import { ServerDisc } from './ServerDisc'
import styles from './ServerNode.module.css'

/** The servers at their places, where nothing is dragged. */
export function FixedServers() {
  const { servers, disc } = useStage().layout
  return [...servers].map(([server, { x, y }]) => {
    const box = { left: x - disc / 2, top: y - disc / 2, width: disc, height: disc }
    return (
      <div key={server} className={styles.still} style={box} data-place={server}>
        <ServerNode data={{ server }} />
      </div>
    )
  })
}

interface ServerNodeProps {
  readonly data: { readonly server: string }
}

/** One server on the stage. Where it can be selected, it is a button. */
export const ServerNode = memo(function ServerNode({ data }: ServerNodeProps) {
  const id = serverId(data.server)
  const { ring } = useStage()
  const model = useFrameStore(ring, ({ discOf }) => discOf(id))
  const isSelected = useFrameStore(
    ring,
    ({ selection }) => selection?.type === 'server' && selection.server === id,
  )
  if (model === null) return null
  const { onPick } = ring.getState()
  const isPressed = isSelected || model.isMarked === true
  const disc = <ServerDisc id={id} model={model} isSelected={isPressed} />
  const attributes = {
    className: styles.button,
    'aria-label': model.spoken,
    'data-server': id,
    'data-role': model.role,
    'data-status': model.status,
    'data-term': model.term,
  }
  if (onPick === undefined)
    return (
      <div role="img" title={id} {...attributes}>
        {disc}
      </div>
    )
  return (
    <button
      type="button"
      aria-pressed={isPressed}
      onClick={() => onPick({ type: 'server', server: id }, isSelected)}
      {...attributes}
    >
      {disc}
    </button>
  )
})
