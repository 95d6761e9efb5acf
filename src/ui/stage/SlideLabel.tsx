import type { ServerId } from '../../raft/index'
import { useStage } from '../layout/stage-context'
import { usePicture } from '../parts/picture-context'
import { tintOf, type ServerView } from '../parts/server-view'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import styles from './ServerNode.module.css'
import { slideNotes, slideWord } from './slide-labels'

interface SlideLabelProps {
  readonly id: ServerId
  readonly view: ServerView
  readonly isTop: boolean
  readonly onSelect: () => void
}

/** The words beside a server on a slide. They are never abbreviated: they wrap before the edge of the picture. */
export function SlideLabel({ id, view, isTop, onSelect }: SlideLabelProps) {
  const { layout } = useStage()
  const spec = usePicture()
  const notes = useFrameStore(useStores().clusterStore, ({ world }) =>
    world === null ? [] : slideNotes(world, id, spec),
  )
  const { x = 0, side = 'right' } = layout.servers.get(id) ?? {}
  const isSmall = layout.kind === 'phone'
  const room = (side === 'left' ? x : layout.size.width - x) - layout.disc / 2 - (isSmall ? 13 : 19)
  const isPlain = layout.servers.size > 5 && view.role === 'follower' && view.status === 'up'
  const word = isPlain ? '' : slideWord(view, spec.parts)
  const longest = Math.max(...word.split(/[ -]/u).map(({ length }) => length))
  return (
    <div
      className={styles.label}
      style={{ maxWidth: room }}
      data-on-slide
      data-side={side}
      data-kind={layout.kind}
      data-top={isTop}
      aria-hidden="true"
      onClick={onSelect}
    >
      {word !== '' && (
        <span
          className={styles.role}
          style={{ fontSize: `min(1em, ${(1.9 * room) / longest}px)` }}
          data-role={view.role}
        >
          {word}
        </span>
      )}
      {view.role !== 'down' && spec.parts.has('terms') && (
        <span className="chip" data-tint={tintOf(view.term)}>
          term {view.term}
        </span>
      )}
      {notes.map((note) => (
        <span key={note} className={styles.note}>
          {note}
        </span>
      ))}
    </div>
  )
}
