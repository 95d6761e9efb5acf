import type { NodeProps } from '@xyflow/react'
import { memo, type ReactNode } from 'react'

import { serverId, type ServerId } from '../../../core/raft/index'
import { select } from '../../../playground/store/selection-store'
import { windowsStore } from '../../../playground/store/cluster-store'
import {
  isCampaign,
  roleWord,
  serverView,
  spokenServer,
  tintOf,
  type ServerView,
} from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { MiniLog } from './MiniLog'
import { ServerDisc, type Arc } from './ServerDisc'
import styles from './ServerNode.module.css'
import type { ServerFlowNode } from './flow-nodes'
import type { ServerPosition } from '../layout/ring'
import { useStage } from '../layout/stage-context'

/** One server on the stage. The disc is a button, and the label is outside the ring. */
export const ServerNode = memo(function ServerNode({
  data,
}: Pick<NodeProps<ServerFlowNode>, 'data'>) {
  const id = serverId(data.server)
  const view = useFrameStore(useStores().clusterStore, (state) => serverView(state.world, id))
  if (view === null) return null
  return (
    <ServerButton id={id} view={view} name={spokenServer(id, view)} arc="timeout">
      {(onSelect) => <Label id={id} view={view} side={data.side} onSelect={onSelect} />}
    </ServerButton>
  )
})

interface ServerButtonProps {
  readonly id: ServerId
  readonly view: ServerView
  /** The accessible name. */
  readonly name: string
  readonly arc: Arc | null
  /** The label, which selects the server too. */
  readonly children: (onSelect: () => void) => ReactNode
}

export function ServerButton({ id, view, name, arc, children }: ServerButtonProps) {
  const { viewStore } = useStores()
  const isSelected = useFrameStore(viewStore, ({ selection }) => {
    return selection?.type === 'server' && selection.server === id
  })
  const isMarked = useFrameStore(viewStore, ({ marked }) =>
    marked.some((each) => each.type === 'server' && each.server === id),
  )
  const onSelect = () => select(viewStore, isSelected ? null : { type: 'server', server: id })
  return (
    <div className={styles.server}>
      <button
        type="button"
        className={styles.button}
        aria-label={name}
        aria-pressed={isSelected || isMarked}
        data-server={id}
        data-role={view.role}
        data-status={view.status}
        data-term={view.term}
        onClick={onSelect}
      >
        <ServerDisc id={id} view={view} arc={arc} isSelected={isSelected || isMarked} />
      </button>
      {children(onSelect)}
    </div>
  )
}

/** The space beside a disc that the longest line of a label needs, in pixels. */
const roomForSentence = 160

interface LabelProps {
  readonly id: string
  readonly view: ServerView
  readonly side: ServerPosition['side']
  readonly onSelect: () => void
}

/** The topmost server's label is a little higher, because links leave the server downwards on both sides. */
export function isTopmost(places: ReadonlyMap<string, ServerPosition>, id: string): boolean {
  const y = places.get(id)?.y ?? 0
  return places.size > 2 && [...places].every(([other, place]) => other === id || place.y > y + 1)
}

/** Between the leftmost and rightmost servers and the edge of a phone there is only room for a short word. */
function isOutermost(places: ReadonlyMap<string, ServerPosition>, id: string): boolean {
  const xs = [...places.values()].map(({ x }) => x)
  const x = places.get(id)?.x
  return x === Math.min(...xs) || x === Math.max(...xs)
}

function isWide(word: string | null): boolean {
  return word !== null && word.length > 'leader'.length
}

/** Hidden from screen readers, because the button's name says the same. */
function Label({ id, view, side, onSelect }: LabelProps) {
  const { clusterStore } = useStores()
  const { layout } = useStage()
  const isVoting = useFrameStore(clusterStore, (state) => isCampaign(state.world))
  const { kind, isTerse } = layout
  const isDown = view.role === 'down'
  const isTop = !isDown && isTopmost(layout.servers, id)
  const isHero = kind === 'hero' || kind === 'smallHero'
  const hasWord =
    !isTerse ||
    (!isHero &&
      ((kind === 'desktop' && roleWord(view).length < 10) || layout.servers.size <= 5) &&
      view.role !== 'follower')
  const word = hasWord ? roleWord(view) : null
  const isBelow = kind === 'phone' && isWide(word) && isOutermost(layout.servers, id)
  const isOut = useFrameStore(windowsStore, ({ servers }) => servers.includes(serverId(id)))
  const note = view.note === '' && isOut ? 'own window' : view.note
  const isVoter = isVoting && view.role !== 'leader' && !isDown
  const showsEnd = isVoter && !isTerse && note === '' && kind === 'desktop'
  const role =
    word === null ? null : (
      <span className={styles.role} data-long={isTerse || word.length > 10}>
        {word}
      </span>
    )
  const label = (
    <div
      className={styles.label}
      data-side={side}
      data-kind={kind}
      data-top={isTop}
      aria-hidden="true"
      onClick={onSelect}
    >
      {!isBelow && role}
      {isHero ? (
        <MiniLog server={id} room={kind === 'hero' ? 12 : 7} />
      ) : (
        !isDown && (
          <span className="chip" data-tint={tintOf(view.term)}>
            {isTerse ? `t${view.term}` : `term ${view.term}`}
          </span>
        )
      )}
      {note !== '' && !isTerse && !isHero && <span className={styles.note}>{note}</span>}
      {isDown && isTerse && <span className={styles.note}>t{view.term}</span>}
      {showsEnd && (
        <span className={styles.note}>
          {layout.besides < roomForSentence ? 'log' : 'log ends at'}{' '}
          <b className="mono">{`(${view.lastIndex}, t${view.lastTerm})`}</b>
        </span>
      )}
    </div>
  )
  if (!isBelow) return label
  return (
    <>
      {label}
      <div className={styles.below} aria-hidden="true" onClick={onSelect}>
        {role}
      </div>
    </>
  )
}
