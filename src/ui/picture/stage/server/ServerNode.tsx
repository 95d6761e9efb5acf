import { memo, useContext } from 'react'

import { serverId, type ServerId } from '../../../../core/raft/index'
import { toggleMenu } from '../../../../playground/store/selection-store'
import { serverView, spokenServer, type ServerView } from '../../../parts/server/server-view'
import { useStores } from '../../../parts/stores'
import { useFrameStore } from '../../../parts/use-frame-store'
import { StepContext } from '../../layout/stage-context'
import { ServerDisc, type Arc } from './ServerDisc'
import styles from './ServerNode.module.css'
import { isNewVoter } from './new-member'

export interface ServerNodeProps {
  readonly data: { readonly server: string }
}

/** One server on the stage, with all that is known of it. */
export const ServerNode = memo(function ServerNode({ data }: ServerNodeProps) {
  const id = serverId(data.server)
  const view = useFrameStore(useStores().clusterStore, (state) => serverView(state.world, id))
  return view && <ServerButton id={id} view={view} name={spokenServer(id, view)} arc="timeout" />
})

interface ServerButtonProps {
  readonly id: ServerId
  readonly view: ServerView
  /** The accessible name. */
  readonly name: string
  readonly arc: Arc | null
}

/** The disc as a button that selects its server. */
export function ServerButton({ id, view, name, arc }: ServerButtonProps) {
  const { clusterStore, viewStore } = useStores()
  const isSelected = useFrameStore(viewStore, ({ selection }) => {
    return selection?.type === 'server' && selection.server === id
  })
  const isMarked = useFrameStore(viewStore, ({ marked }) =>
    marked.some((each) => each.type === 'server' && each.server === id),
  )
  const { changes } = useContext(StepContext)
  const isChanged = useFrameStore(
    clusterStore,
    ({ world }) => id in changes || isNewVoter(world, id),
  )
  const isPressed = isSelected || isMarked
  return (
    <button
      type="button"
      className={styles.button}
      aria-label={name}
      aria-pressed={isPressed}
      data-server={id}
      data-role={view.role}
      data-status={view.status}
      data-term={view.term}
      onClick={() => toggleMenu(viewStore, { type: 'server', server: id }, isSelected)}
    >
      <ServerDisc id={id} view={view} arc={arc} isSelected={isPressed} isChanged={isChanged} />
    </button>
  )
}
