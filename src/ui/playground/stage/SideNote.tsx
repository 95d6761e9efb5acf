import { partitionOf } from '../../../core/world/partition'
import { useStores } from '../../parts/stores'
import { useDataStore } from '../../parts/use-data-store'
import { stuckSides } from './stuck-sides'

/** Says in one line which sides of a partition can't commit. A single side also has its share of the voters. */
export function SideNote() {
  const { stuck, sideCount } = useDataStore(useStores().clusterStore, ({ world }) => {
    const sides = world === null ? [] : partitionOf(world)
    const isWhole = world === null || sides.length === 0
    return { stuck: isWhole ? [] : stuckSides(world, sides), sideCount: sides.length }
  })
  const [first] = stuck
  if (first === undefined) return null
  if (stuck.length === sideCount) {
    return (
      <p data-stuck>
        <b>No side</b> can commit
      </p>
    )
  }
  const names = stuck.map(({ side }) => side.join(' ')).join(' | ')
  const share = stuck.length === 1 && first.share !== null ? `, ${first.share}` : ''
  return (
    <p data-stuck>
      <b>{names}</b> {`can’t commit${share}`}
    </p>
  )
}
