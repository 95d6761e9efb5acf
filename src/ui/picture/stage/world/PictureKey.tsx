import type { PicturePart } from '../../../../runtime/scenario/language/picture-parts'
import { partitionOf } from '../../../../core/world/partition'
import type { World } from '../../../../core/world/world'
import { cellOf, logsView, markedLeader, rowView, type LogsView } from '../../logs/log-view'
import { MarkGlyph, type MarkKind } from '../../../parts/server/MarkGlyph'
import { usePicture, type Parts } from '../../../parts/picture-context'
import { leaseLeft } from '../../../parts/server/server-view'
import { usePolled } from '../../../parts/use-polled'
import { useSceneSource } from '../../scene/SceneProvider'
import styles from './PictureKey.module.css'

interface PictureKeyProps {
  /** What the slide has room for. */
  readonly view: 'ring' | 'logs' | 'both'
}

/** Each mark with its words, and the parts of the picture without which it is not drawn. */
const markWords: readonly (readonly [MarkKind, string, ...PicturePart[]])[] = [
  ['timer', 'election timer', 'ring', 'timers'],
  ['lease', 'lease', 'ring'],
  ['committed', 'committed', 'logs', 'commit'],
  ['stored', 'not known committed', 'logs', 'commit'],
  ['matchIndex', 'matchIndex', 'logs'],
  ['nextIndex', 'nextIndex', 'logs'],
  ['cut', 'cut link', 'ring', 'links'],
]

/** The marks that are drawn, with their words. */
export function legendOf(marks: ReadonlySet<MarkKind>, parts: Parts) {
  return markWords
    .filter(([kind, , ...needed]) => marks.has(kind) && needed.every((part) => parts.has(part)))
    .map(([kind, words]) => ({ kind, words }))
}

/** The legend: explains the shapes that are in the picture now and have no words beside them. */
export function PictureKey({ view: room }: PictureKeyProps) {
  const spec = usePicture()
  const parts = new Set(spec.parts).add('ring').add('logs')
  if (room === 'ring') parts.delete('logs')
  if (room === 'logs') parts.delete('ring')
  const source = useSceneSource()
  const marks = usePolled((): ReadonlySet<MarkKind> => {
    const { world } = source.getState()
    if (world === null) return new Set()
    const view = logsView(world, { showsProgress: parts.has('indexes'), isLocal: true })
    return marksIn(world, view, parts.has('lease'))
  }, 300)
  return (
    <ul className={styles.key} aria-label="Legend">
      {legendOf(marks, parts).map(({ kind, words }) => (
        <li key={kind}>
          <MarkGlyph kind={kind} />
          {words}
        </li>
      ))}
    </ul>
  )
}

const lastColumns = 16

export function marksIn(world: World, view: LogsView, hasLease = false): ReadonlySet<MarkKind> {
  const marks = new Set<MarkKind>()
  for (const id of view.servers) {
    const row = rowView(world, id, markedLeader(world, view.marked, id))
    if (row.role === 'follower' || row.role === 'candidate') marks.add('timer')
    const slot = world.servers[id]
    if (hasLease && slot && (leaseLeft(slot, world.at) ?? 0) > 0) marks.add('lease')
    if (row.matchIndex !== null) marks.add('matchIndex').add('nextIndex')
    for (let index = Math.max(view.start, view.end - lastColumns); index <= view.end; index++) {
      const cell = cellOf(row, view, index, false)
      if (cell !== null && index > row.snapshotIndex)
        marks.add(cell.seal === 'known' ? 'committed' : 'stored')
    }
  }
  if (world.links.cuts.length > 0 && partitionOf(world).length === 0) marks.add('cut')
  return marks
}
