import { useContext } from 'react'

import { isJoint } from '../../../core/raft/index'
import { partitionOf } from '../../../core/world/partition'
import { configurationIn, halvesOf } from '../../../core/world/queries'
import { activeFaults } from '../../../core/explain/active-faults'
import { isLesson, usePicture } from '../../parts/picture-context'
import { useDataStore } from '../../parts/use-data-store'
import { FaultLine, type FaultChips } from '../faults/FaultLine'
import { StepContext } from '../layout/stage-context'
import { logRestMs } from '../logs/log-view'
import { useSceneSource } from '../scene/SceneProvider'
import { HalvesKey } from '../stage/Halves'
import { withLinkLabels } from '../stage/world/use-world-ring'

/** The key of joint consensus takes so many letters of the line. */
const halvesLength = 44

/** The line of faults of the shown world. `room` is in letters. */
export function WorldFaults({ room, ...chips }: FaultChips & { readonly room: number }) {
  const spec = usePicture()
  const { before } = useContext(StepContext)
  const { faults, halves, isHealed } = useDataStore(
    useSceneSource(),
    ({ world }) => {
      if (world === null) return { faults: [], halves: [], isHealed: false }
      const configuration = configurationIn(world)
      const all = activeFaults(withLinkLabels(world, spec))
      return {
        // A lesson holds messages and writes to show them one by one. That is no fault for its reader.
        faults: isLesson(spec) ? all.filter(({ verb }) => verb !== 'Release') : all,
        halves: spec.parts.has('members') && isJoint(configuration) ? halvesOf(configuration) : [],
        isHealed:
          world.links.cuts.length === 0 && before !== null && partitionOf(before).length > 0,
      }
    },
    logRestMs,
  )
  return (
    <FaultLine {...chips} faults={faults} room={room - (halves.length > 0 ? halvesLength : 0)}>
      {isHealed && <small>healed</small>}
      <HalvesKey halves={halves} />
    </FaultLine>
  )
}
