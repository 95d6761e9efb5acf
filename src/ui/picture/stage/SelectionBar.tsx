import { serverId } from '../../../core/raft/index'
import type { World } from '../../../core/world/world'
import { modeOf } from '../../../route'
import type { Selection } from '../../../playground/store/selection-store'
import { pointAt, type Point } from '../layout/lane'
import { offerOf, type Offer } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { linkActions } from '../../actions/link-actions'
import { isDown, serverActions } from '../../actions/server-actions'
import { usePerform } from '../../actions/use-perform'
import type { Size } from '../../parts/use-size'
import { useStage } from '../layout/stage-context'
import type { StageLayout } from '../layout/stage-layout'
import { logRestMs } from '../logs/log-view'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useIsPhone } from '../../parts/use-media'
import styles from './StageTools.module.css'

/** In the sandbox, buttons beside the selected server or link. */
export function SelectionBar() {
  const { viewStore } = useStores()
  const selection = useFrameStore(viewStore, (state) =>
    modeOf(state.route) === 'sandbox' ? state.selection : null,
  )
  return selection && <Buttons selection={selection} />
}

function Buttons({ selection }: { readonly selection: Selection }) {
  const { clusterStore } = useStores()
  const { layout } = useStage()
  const { perform } = usePerform('notice')
  const isPhone = useIsPhone()
  const world = useFrameStore(clusterStore, (state) => state.world, logRestMs)
  const buttons =
    world === null ? [] : buttonsOf(world, selection).filter(({ offer }) => offer.whyNot === null)
  const anchor = anchorOf(selection, layout)
  if (anchor === null || buttons.length === 0) return null
  const width = buttons.reduce((sum, { offer }) => sum + 20 + 6.5 * offer.label.length, 0)
  const size = { width, height: isPhone ? 44 : 28 }
  const { x, y } = placeBeside(anchor, size, selection, layout)
  return (
    <div
      className={`${styles.selection} nopan`}
      style={{ left: x, top: y, ...size }}
      role="group"
      aria-label="Selection"
    >
      {buttons.map(({ offer, object }, i) => (
        <ActionButton
          key={i}
          className=""
          aria-label={`${offer.label} ${object}`}
          offer={offer}
          perform={perform}
        />
      ))}
    </div>
  )
}

interface BarButton {
  readonly offer: Offer
  /** Completes the label for screen readers. */
  readonly object: string
}

/** The main actions for the selected server or link. The inspector has the others. */
function buttonsOf(world: World, selection: Selection): readonly BarButton[] {
  if (selection.type === 'link') {
    const link = { world, a: selection.a, b: selection.b }
    return [
      { offer: offerOf(linkActions.cutOrHeal, link), object: 'this link' },
      { offer: offerOf(linkActions.dropHalfOrNone, link), object: 'of its messages' },
    ]
  }
  const slot = selection.type === 'server' ? world.servers[selection.server] : undefined
  if (slot === undefined) return []
  const server = { world, slot }
  const crash = { offer: offerOf(serverActions.crashOrRestart, server), object: 'this server' }
  if (isDown(slot)) return [crash]
  return [
    crash,
    { offer: offerOf(serverActions.cutOffOrReconnect, server), object: 'this server' },
    { offer: offerOf(serverActions.put, server), object: 'to this server' },
  ]
}

function anchorOf(selection: Selection, layout: StageLayout): Point | null {
  if (selection.type === 'server') return layout.servers.get(selection.server) ?? null
  const line = selection.type === 'link' ? layout.line(selection.a, selection.b) : null
  return line && pointAt(line, 0.5)
}

/** The middle of a box beside a point, inside the stage, where it covers the least. */
function placeBeside(
  anchor: Point,
  { width, height }: Size,
  selection: Selection,
  layout: StageLayout,
): Point {
  const away = selection.type === 'server' ? layout.disc / 2 + 10 : 18
  const obstacles = obstaclesOf(selection, layout)
  const within = (at: number, length: number, room: number) =>
    Math.max(length / 2, Math.min(room - length / 2, at))
  const overlap = (apart: number, a: number, b: number) =>
    Math.min(a, b, Math.max(0, (a + b) / 2 - Math.abs(apart)))
  const covered = ({ x, y }: Point) =>
    obstacles.reduce(
      (sum, box) =>
        sum +
        box.weight * overlap(box.x - x, width, box.width) * overlap(box.y - y, height, box.height),
      0,
    )
  const places = [0, -0.3, 0.3, -0.6, 0.6, -1, 1].flatMap((across) =>
    (Math.abs(across) === 1 ? [0, 0.7, -0.7] : [1, -1]).map((down) => ({
      x: within(anchor.x + across * (away + width / 2), width, layout.size.width),
      y: within(anchor.y + down * (away + height / 2), height, layout.size.height),
    })),
  )
  return places.reduce((best, place) => (covered(place) < covered(best) ? place : best))
}

/** What should stay in view: above all what can be clicked, such as the messages that a selected server sends. */
function obstaclesOf(selection: Selection, { servers, clients, disc, lane }: StageLayout) {
  const boxes = [...clients.values()].map(({ x, y, width, height }) => ({
    x,
    y,
    width,
    height,
    weight: 4,
  }))
  for (const [id, { x, y, side }] of servers) {
    const labelX = x + (side === 'left' ? -1 : 1) * (disc / 2 + 45)
    boxes.push(
      { x, y, width: disc, height: disc, weight: 8 },
      { x: labelX, y, width: 60, height: 40, weight: 1 },
    )
    const start =
      selection.type === 'server' && selection.server !== id
        ? lane(selection.server, serverId(id))?.from
        : undefined
    if (start !== undefined) boxes.push({ ...start, width: 24, height: 24, weight: 2 })
  }
  return boxes
}
