import { serverId, type ServerId } from '../../../core/raft/index'
import { useStage } from '../layout/stage-context'
import { usePicture } from '../../parts/picture-context'
import { serverView, tintOf, type ServerView } from '../../parts/server-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ServerButton, isTopmost } from './ServerNode'
import styles from './ServerNode.module.css'
import { slideNotes, slideWord, spokenOnSlide, viewWith } from './slide-labels'

/** A server with the parts that a slide draws. */
export function SlideServer({ data }: { readonly data: { readonly server: string } }) {
  const id = serverId(data.server)
  const { clusterStore } = useStores()
  const spec = usePicture()
  const whole = useFrameStore(clusterStore, ({ world }) => serverView(world, id))
  const name = useFrameStore(clusterStore, ({ world }) => world && spokenOnSlide(world, id, spec))
  if (whole === null || name === null) return null
  const view = viewWith(whole, spec.parts)
  const [arc, part] =
    whole.role === 'leader' ? (['lease', 'lease'] as const) : (['time', 'timers'] as const)
  return (
    <ServerButton id={id} view={view} name={name} arc={spec.parts.has(part) ? arc : null}>
      {(onSelect) => <SlideLabel id={id} view={view} onSelect={onSelect} />}
    </ServerButton>
  )
}

interface SlideLabelProps {
  readonly id: ServerId
  readonly view: ServerView
  readonly onSelect: () => void
}

/** The words beside a server on a slide. They are never abbreviated: they wrap before the edge of the picture. */
function SlideLabel({ id, view, onSelect }: SlideLabelProps) {
  const { layout } = useStage()
  const spec = usePicture()
  const notes = useFrameStore(useStores().clusterStore, ({ world }) =>
    world === null ? [] : slideNotes(world, id, spec),
  )
  const { x = 0, side = 'right' } = layout.servers.get(id) ?? {}
  const beside = (side === 'left' ? x : layout.size.width - x) - layout.disc / 2
  const gap = beside < 76 ? 12 : 18
  const room = beside - gap - 1
  const isPlain = layout.servers.size > 5 && view.role === 'follower' && view.status === 'up'
  const word = isPlain ? '' : slideWord(view, spec.parts)
  const longest = Math.max(...word.split(/[ -]/u).map(({ length }) => length))
  return (
    <div
      className={styles.label}
      style={{ maxWidth: room, [side === 'left' ? 'right' : 'left']: `calc(100% + ${gap}px)` }}
      data-on-slide
      data-side={side}
      data-kind={layout.kind}
      data-top={view.role !== 'down' && isTopmost(layout.servers, id)}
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
