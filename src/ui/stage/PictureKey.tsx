import { messageName } from '../../explain/messages'
import { entries } from '../../lib/persistent-map'
import type { Message } from '../../server/messages'
import { partitionOf } from '../../world/partition'
import type { World } from '../../world/world'
import { retriesIn } from '../logs/log-story'
import { cellOf, logsView, rowView, type LogsView } from '../logs/log-view'
import { useSelectedLeader } from '../logs/use-logs'
import { MarkGlyph, type MarkKind } from '../parts/MarkGlyph'
import { MessageGlyph } from '../parts/MessageGlyph'
import { useStores } from '../parts/stores'
import { usePolled } from '../parts/use-frame-store'
import styles from './PictureKey.module.css'

interface PictureKeyProps {
  readonly isOnSlide?: boolean
  /** As given to `LogGrid`. */
  readonly showsProgress?: boolean
}

interface Shown {
  readonly marks: ReadonlySet<MarkKind>
  /** One message of each kind by its name, and when it was last seen. */
  readonly messages: ReadonlyMap<string, { readonly message: Message; readonly at: number }>
}

/** How long a kind of message stays in the legend after the last one has arrived, while time runs. */
const lingerMs = 6000

const markWords: readonly (readonly [MarkKind, string])[] = [
  ['timer', 'election timer'],
  ['term', 'entry of term 1'],
  ['snapshot', 'in a snapshot'],
  ['committed', 'committed'],
  ['unknown', 'committed, not known here'],
  ['stored', 'not known committed'],
  ['retry', 'retry'],
  ['matchIndex', 'matchIndex'],
  ['nextIndex', 'nextIndex'],
  ['cut', 'cut link'],
]

/** The legend: explains the shapes that are in the picture now and have no words beside them. */
export function PictureKey({ isOnSlide = true, showsProgress = false }: PictureKeyProps) {
  const leader = useSelectedLeader()
  const { clusterStore } = useStores()
  const { marks, messages } = usePolled<Shown>((before) => {
    const { world } = clusterStore.getState()
    if (world === null) return { marks: new Set(), messages: new Map() }
    const now = performance.now()
    const earlier = world.perMille === 0 ? [] : [...(before?.messages ?? [])]
    const seen = new Map(earlier.filter(([, { at }]) => now - at < lingerMs))
    for (const [, { message, isStray }] of entries(world.inFlight))
      if (!isStray) seen.set(messageName(message), { message, at: now })
    const view = logsView(world, {
      showsProgress: isOnSlide ? showsProgress : (leader ?? false),
      isLocal: isOnSlide,
    })
    return { marks: marksIn(world, view), messages: seen }
  }, 300)
  return (
    <ul className={styles.key} aria-label="Legend">
      {markWords
        .filter(([kind]) => marks.has(kind))
        .map(([kind, words]) => (
          <li key={kind}>
            <MarkGlyph kind={kind} />
            {words}
          </li>
        ))}
      {[...messages].map(([name, { message }]) => (
        <li key={name}>
          <svg width="22" height="18" viewBox="-16 -13 32 26" aria-hidden="true">
            <MessageGlyph message={message} />
          </svg>
          {name}
        </li>
      ))}
    </ul>
  )
}

const sealMarks = { none: 'stored', known: 'committed', unknown: 'unknown' } as const
const lastColumns = 16

export function marksIn(world: World, view: LogsView): ReadonlySet<MarkKind> {
  const marks = new Set<MarkKind>()
  for (const id of view.servers) {
    const row = rowView(world, id, view.marked)
    if (retriesIn(row.log, [view.end]).size > 0) marks.add('retry')
    if (row.role === 'follower' || row.role === 'candidate') marks.add('timer')
    if (row.matchIndex !== null) marks.add('matchIndex').add('nextIndex')
    for (let index = Math.max(view.start, view.end - lastColumns); index <= view.end; index++) {
      const cell = cellOf(row, view, index, false)
      if (cell?.state === 'snapshot') marks.add('snapshot')
      else if (cell !== null) marks.add('term').add(sealMarks[cell.seal])
    }
  }
  if (world.links.cuts.length > 0 && partitionOf(world).length === 0) marks.add('cut')
  return marks
}
