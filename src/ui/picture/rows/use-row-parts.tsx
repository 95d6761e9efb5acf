import { useContext } from 'react'

import { lastIndex, serverId } from '../../../core/raft/index'
import { logOf, serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import { usePicture } from '../../parts/picture-context'
import { useDataStore } from '../../parts/use-data-store'
import type { Size } from '../../parts/use-size'
import { ClientLines } from '../commands/ClientLines'
import { useShownCommands } from '../commands/ShownCommands'
import type { FaultChips } from '../faults/FaultLine'
import { StepContext } from '../layout/stage-context'
import { logRestMs } from '../logs/log-view'
import type { Grid } from '../logs/use-grid'
import type { RowParts } from '../logs/world/Logs'
import { standsStill } from '../scene/scene'
import { useScene, useSceneSource } from '../scene/SceneProvider'
import { serverWords } from '../stage/world/server-words'
import { WorldFaults } from './WorldFaults'
import { WorldRole } from './WorldRole'

/** A lesson's text may speak of each of its commands, up to so many. */
const maxLessonLines = 4

interface RowOptions {
  /** Without logs, or without entries, the rows show roles. */
  readonly hasLogs?: boolean
}

/** What the rows of a slide tell of the shown moment, besides their logs. */
export function useRowParts(chips: FaultChips, options: RowOptions = {}): RowParts {
  const { hasLogs = true } = options
  const spec = usePicture()
  const words = useRowWords()
  // A written lesson shows empty logs to say that they are empty.
  const isEmpty = useScene(({ world }) => spec.kind !== 'writtenLesson' && !hasEntries(world))
  const commands = useShownCommands()?.length ?? 0
  const roleOf = hasLogs && !isEmpty ? undefined : (id: string) => <WorldRole id={serverId(id)} />
  // A lesson that hides the ring also hides its faults and clients.
  if (!spec.parts.has('ring') && spec.parts.has('logs')) return { words, roleOf }
  const leastLines =
    spec.clientLines === undefined
      ? 2
      : Math.max(spec.clientLines, Math.min(commands, maxLessonLines))
  const clientLines = ({ height }: Size) =>
    leastLines + Number(spec.clientLines === undefined && height >= 480)
  // Where lines give way to the rows, that of the faults goes first, because the ring shows them too.
  const hasFaultLine = ({ model }: Grid) => (model.content.linesAround ?? 0) > leastLines
  return {
    words,
    roleOf,
    linesAround: (room) => 1 + clientLines(room),
    above: (grid) =>
      hasFaultLine(grid) && <WorldFaults {...chips} room={grid.width / (0.3 * grid.lineHeight)} />,
    below: (grid) => {
      const lines = (grid.model.content.linesAround ?? 0) - Number(hasFaultLine(grid))
      return lines > 0 && <ClientLines lines={lines} />
    },
  }
}

/** What each row says about its server. */
export function useRowWords(): RowParts['words'] {
  const spec = usePicture()
  const step = useContext(StepContext)

  // While time runs, the words are drawn as often as the logs.
  const isRunning = useScene((scene) => !standsStill(scene))
  return useDataStore(
    useSceneSource(),
    ({ world, lost, inWindows }) =>
      Object.fromEntries(
        serversOf(world).flatMap((id) =>
          world === null ? [] : [[id, serverWords(id, { world, spec, step, lost, inWindows })]],
        ),
      ),
    isRunning ? logRestMs : 0,
  )
}

export function hasEntries(world: World | null): boolean {
  return Object.values(world?.servers ?? {}).some((slot) => lastIndex(logOf(slot)) > 0)
}
