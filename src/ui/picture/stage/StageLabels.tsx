import { useCommandTarget } from '../../actions/command-target'
import { diskState, diskWords } from '../../actions/active-faults'
import { useDiskChanges } from '../faults/use-faults'
import { pathOf, pointAt, type Point } from '../layout/lane'
import { useStage } from '../layout/stage-context'
import { logRestMs } from '../logs/log-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './StageLabels.module.css'
import { linkMarks } from './link-marks'

const lineHeight = 14
/** Near the client, where its line has not reached the servers. */
const clientLabelPart = 0.3

/** Draws faults where they act, on links and below servers, and shows where the client's commands go. */
export function StageLabels() {
  const { clusterStore } = useStores()
  const { layout } = useStage()
  const [target] = useCommandTarget()
  const disks = useDiskChanges()
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  if (world === null) return null
  const marks = linkMarks(world, target).flatMap((mark) => {
    const line = layout.line(mark.a, mark.b)
    return line === null ? [] : { ...mark, line, id: `${mark.a}-${mark.b}` }
  })
  // In a ring of an even number, links cross in their middles.
  const middle = layout.servers.size % 2 === 0 ? 0.35 : 0.5
  return (
    <svg className={styles.layer} aria-hidden="true">
      {marks.map(({ id, kind, line }) => (
        <path key={id} d={pathOf(line)} data-kind={kind} />
      ))}
      {marks.map(({ id, a, kind, line, lines }) => (
        <g key={id} data-kind={kind} data-label={id}>
          <Label
            at={pointAt(line, layout.clients.has(a) ? clientLabelPart : middle)}
            lines={lines}
          />
        </g>
      ))}
      {Object.values(world.servers).map((slot) => {
        const words = diskWords(diskState(world, slot, disks))
        const place = layout.servers.get(slot.id)
        if (words === null || place === undefined) return null
        return (
          <g key={slot.id} data-kind="faulty" data-label={slot.id}>
            <Label at={{ x: place.x, y: place.y + layout.disc / 2 + 18 }} lines={[words]} />
          </g>
        )
      })}
    </svg>
  )
}

function Label({ at, lines }: { readonly at: Point; readonly lines: readonly string[] }) {
  return lines.map((text, i) => (
    <text key={text} x={at.x} y={at.y + (i - (lines.length - 1) / 2) * lineHeight}>
      {text}
    </text>
  ))
}
