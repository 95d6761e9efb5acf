import { useState } from 'react'

import type { ServerId } from '../../../core/raft/index'
import { isCut } from '../../../core/server/links'
import { isLinked } from '../../../core/world/partition'
import { serversOf } from '../../../core/world/queries'
import type { World } from '../../../core/world/world'
import styles from '../../parts/Controls.module.css'
import type { FormProps } from '../../parts/Dialog'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { TableHead } from '../../parts/TableHead'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

/** Any partition in two: the user chooses a side for each server, then applies it. */
export function SideChooser({ onClose }: FormProps) {
  const { cluster, clusterStore } = useStores()
  const { run, problem } = useRequest()
  /** The user's choice before it is applied. Null shows the current partition. */
  const [chosen, setChosen] = useState<Sides | null>(null)
  const servers = useFrameStore(clusterStore, ({ world }) => serversOf(world))
  const now = useFrameStore(clusterStore, ({ world }) => (world === null ? {} : sidesNow(world)))
  if (servers.length < 2) return <p>A partition needs two servers.</p>
  const current = chosen ?? now
  const groups = groupsOf(servers, current)
  const apply = () =>
    run(async () => {
      if (groups !== null) await cluster.request({ type: 'partition', groups })
      onClose()
    })
  return (
    <>
      <table className={styles.sides}>
        <TableHead columns={['side', ...servers]} hidden="side" />
        <tbody>
          {sides.map((side) => (
            <tr key={side}>
              <th scope="row">{side === 'free' ? 'all links' : `side ${side}`}</th>
              {servers.map((id) => (
                <td key={id}>
                  <label>
                    <input
                      type="radio"
                      name={`side-${id}`}
                      aria-label={`${id} ${side === 'free' ? 'keeps all links' : `on side ${side}`}`}
                      checked={current[id] === side}
                      onChange={() => setChosen({ ...current, [id]: side })}
                    />
                  </label>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <div className={styles.row}>
        <button
          type="button"
          className="btn ink"
          disabled={groups === null}
          title={groups === null ? 'Put at least one server on each side.' : undefined}
          onClick={apply}
        >
          Apply partition
        </button>
      </div>
      <Problem text={problem} />
    </>
  )
}

/** A server's side. A free server keeps all its links. */
type Side = 'A' | 'B' | 'free'
/** Has no side for a server whose cut links are not those of a partition in two. */
type Sides = Readonly<Partial<Record<ServerId, Side>>>

const sides: readonly Side[] = ['A', 'B', 'free']

/** The groups for the partition request, or null while one side is empty. */
export function groupsOf(
  servers: readonly ServerId[],
  chosen: Sides,
): readonly (readonly ServerId[])[] | null {
  const of = (side: Side) => servers.filter((id) => chosen[id] === side)
  const groups = [of('A'), of('B')]
  return groups.every((group) => group.length > 0) ? groups : null
}

/** The sides that correspond to the links that are cut now. */
export function sidesNow(world: World): Sides {
  const servers = serversOf(world)
  const isCutOff = (a: ServerId, b: ServerId) =>
    isCut(world.links, a, b) && isCut(world.links, b, a)
  const hasCuts = (id: ServerId) => servers.some((other) => !isLinked(world, id, other))
  const [first] = servers.filter(hasCuts)
  const [second] = first === undefined ? [] : servers.filter((id) => isCutOff(first, id))
  const sideOf = (id: ServerId): Side | undefined => {
    if (!hasCuts(id)) return 'free'
    if (first !== undefined && isCutOff(first, id)) return 'B'
    return second !== undefined && isCutOff(second, id) ? 'A' : undefined
  }
  const found = new Map(servers.map((id) => [id, sideOf(id)]))
  const isApart = (a: ServerId, b: ServerId) =>
    found.get(a) !== 'free' && found.get(b) !== 'free' && found.get(a) !== found.get(b)
  const isPartition = servers.every((a) =>
    servers.every((b) => a === b || isCut(world.links, a, b) === isApart(a, b)),
  )
  const stands = [...found].filter(([, side]) => isPartition || side === 'free')
  return Object.fromEntries(stands)
}
