import type { Side } from '../../../../core/world/partition'
import { useStores } from '../../../parts/stores'
import { useDataStore } from '../../../parts/use-data-store'
import { pointsOf } from '../../layout/sides'
import { useStage } from '../../layout/stage-context'
import type { StageLayout } from '../../layout/stage-layout'
import { CornerNotes, type Corner } from './CornerNotes'
import { stuckSides } from './stuck-sides'

/** Says which sides of a partition can't commit, each in the corner that is nearest to it. */
export function SideNotes() {
  const { layout, sides } = useStage()
  const stuck = useDataStore(useStores().clusterStore, ({ world }) =>
    world === null ? [] : stuckSides(world, sides),
  )
  const corners = new Set(stuck.map(({ side }) => cornerOf(side, layout)))
  const hasRoomForShare = layout.servers.size <= 5 || layout.size.height >= tallStage
  return [...corners].map((corner) => (
    <CornerNotes key={corner} corner={corner}>
      {stuck
        .filter(({ side }) => cornerOf(side, layout) === corner)
        .map(({ side, share }) => (
          <p key={side[0]} data-stuck>
            <b>{side.join(' ')}</b> <span>can’t commit</span>{' '}
            {hasRoomForShare && share !== null && <span>{share}</span>}
          </p>
        ))}
    </CornerNotes>
  ))
}

/** In pixels. On a lower stage, a large ring leaves room for only two lines in a corner. */
const tallStage = 400

function cornerOf(side: Side, layout: StageLayout): Corner {
  const points = pointsOf(side, layout)
  const x = points.reduce((sum, point) => sum + point.x, 0) / points.length
  const y = points.reduce((sum, point) => sum + point.y, 0) / points.length
  // Three servers take both lower corners.
  const isLow = y > layout.size.height / 2 + 1 && layout.servers.size !== 3
  const isRight = x > layout.size.width / 2 + 1
  return `${isLow ? 'bottom' : 'top'} ${isRight ? 'right' : 'left'}`
}
