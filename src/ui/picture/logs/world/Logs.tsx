import { Suspense, type KeyboardEvent, type ReactNode } from 'react'

import { lastIndex, logIndex, type ServerId } from '../../../../core/raft/index'
import type { World } from '../../../../core/world/world'
import type { Selection } from '../../../../runtime/recording/shared-run'
import { usePicture } from '../../../parts/picture-context'
import { hasModifier, keyOf } from '../../../parts/pressed-key'
import { lazy } from '../../../parts/Region'
import { useMedia } from '../../../parts/use-media'
import type { Size } from '../../../parts/use-size'
import { useGestures, useScene, useSceneSource } from '../../scene/SceneProvider'
import { LogTable, type LogTableProps } from '../LogTable'
import { moveInGrid } from './grid-keys'
import { logsView, type LogsView } from '../log-view'
import type { RowWords } from '../logs-model'
import type { Grid } from '../use-grid'
import { useLogsWorld } from './use-logs'
import { worldLogs } from './world-logs'

const ShownOutlookTable = lazy(
  async () => (await import('../outlook/OutlookTable')).ShownOutlookTable,
)

export interface LogsProps {
  /** On a slide the logs are centred, have no line below them, and tell nothing that a row's server doesn't know. */
  readonly size?: 'slide'
  /** Whether each server's term stands below its name, on a slide that may have no ring. */
  readonly showsTerms?: boolean
  /** Shows the log of this server only, and not its name. */
  readonly only?: ServerId
  /** What differs from this earlier world is marked. Null marks nothing, and undefined means that it is loading. */
  readonly before: World | null | undefined
  /** The index of the entry that the step is about. */
  readonly followed?: number | undefined
  /** The entries that the shown message compares. They are outlined. */
  readonly compared?: readonly Selection[]
  /** All that the rows tell besides their logs. */
  readonly told?: RowParts | undefined
  /** The line below the logs. */
  readonly foot?: (grid: Grid, world: World | null) => ReactNode
}

export interface RowParts {
  readonly words: Readonly<Record<string, RowWords>>
  /** The lines of faults and of clients, and how many they are in so much room. */
  readonly above?: (grid: Grid) => ReactNode
  readonly below?: (grid: Grid) => ReactNode
  readonly linesAround?: (room: Size) => number
  /** Draws a server's role in the place of its log. */
  readonly roleOf?: ((id: string) => ReactNode) | undefined
}

/** The logs of the cluster. The arrow keys move the selected entry. */
export function Logs(props: LogsProps) {
  const { size, only, showsTerms = false, before, followed, compared = [], foot } = props
  const { words, linesAround, ...around } = props.told ?? {}
  const isSlide = size !== undefined
  const { world, isBusy } = useLogsWorld()
  const spec = usePicture()
  const { parts } = spec
  const { select } = useGestures()
  const selection = useScene((scene) => scene.selection)
  const view = logsView(world, {
    only,
    showsProgress: isSlide
      ? parts.has('indexes')
      : (selectedLeader(world, selection) ?? 'followed'),
    isLocal: isSlide,
    keepsCompacted: parts.has('snapshot'),
  })
  const head = only !== undefined ? 'none' : showsTerms && parts.has('terms') ? 'term' : 'name'
  const isTouch = useMedia('(pointer: coarse)')
  // A mark could give the answer away.
  const since = spec.isAsking ? null : (before ?? null)
  const marked = useScene((scene) => scene.marked)
  const selected = selection?.type === 'entry' ? selection.index : undefined
  const pictured = { world, before: since, view, spec, head, isTouch, selected, followed } as const
  const isBare = props.told?.roleOf !== undefined
  const table: LogTableProps = {
    modelIn: (room) => worldLogs({ ...pictured, words, linesAround, isBare }, room),
    ...around,
    foot: (grid) => foot?.(grid, world),
    selection,
    marked: [...marked, ...compared],
    onPick: select,
    onKey: useGridKeys(view),
    isBusy,
  }
  // A demo or a lesson has only the parts that its author has chosen.
  const isRun = spec.kind === 'run' && !isBare
  const showsWinners = useScene((scene) => isRun && scene.showsWinners)
  const isAsked = useScene((scene) => isRun && scene.showsFates)
  const showsFates = isAsked || (parts.has('futures') && !spec.isAsking && !isBare)
  const isLoading = before === undefined
  if (!showsWinners && !showsFates) return <LogTable {...table} data-loading={isLoading} />
  return (
    <Suspense fallback={<LogTable {...table} data-loading />}>
      <ShownOutlookTable {...table} {...{ showsWinners, showsFates }} data-loading={isLoading} />
    </Suspense>
  )
}

function selectedLeader(world: World | null, selection: Selection | null): ServerId | null {
  if (selection?.type !== 'server') return null
  const role = world?.servers[selection.server]?.server?.raft.role
  return role?.type === 'leader' ? selection.server : null
}

/** Moves the selected entry. */
function useGridKeys(view: LogsView): (event: KeyboardEvent, grid: Grid) => void {
  const source = useSceneSource()
  const { select } = useGestures()
  const { servers, start, end, reference } = view
  return (event, grid) => {
    // Enter on a server's name presses that button.
    if (keyOf(event) === 'Enter' && event.target !== event.currentTarget) return
    const chosen = source.getState().selection
    const from = chosen?.type === 'entry' ? chosen : null
    const to = moveInGrid(
      keyOf(event),
      { row: from === null ? 0 : servers.indexOf(from.server), column: from?.index ?? null },
      { rows: servers.length, start, end, page: grid.columns.length, newest: lastIndex(reference) },
    )
    const server = to === null ? undefined : servers[to.row]
    if (to === null || server === undefined || hasModifier(event)) return
    event.preventDefault()
    event.stopPropagation()
    select({ type: 'entry', server, index: logIndex(to.column) })
    if (keyOf(event) === 'End') grid.scroll.scrollTo(null)
  }
}
