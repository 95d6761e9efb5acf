import { isJoint } from '../../../core/raft/index'
import { configurationIn, halvesOf, type Half } from '../../../core/world/queries'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import styles from './Halves.module.css'
import { hullOf, outlineAround } from '../layout/outline'
import { useStage } from '../layout/stage-context'

/** The distances of the lines from the discs: outside the timers, inside the labels, and apart from each other. */
const rooms: Readonly<Record<Half['name'], number>> = { voters: 0, old: 10.5, new: 15 }

/**
 * During joint consensus, draws a line around the old voters and one around the new ones, with the majority
 * that each needs. On a slide they are areas, which the legend explains.
 */
export function Halves() {
  const { clusterStore } = useStores()
  const { layout, isOnSlide } = useStage()
  const configuration = useFrameStore(clusterStore, ({ world }) =>
    world === null ? null : configurationIn(world),
  )
  if (configuration === null || !isJoint(configuration)) return null
  const halves = halvesOf(configuration)
  return (
    <>
      <svg className={styles.layer} aria-hidden="true">
        {halves.map(({ name, voters }) => {
          const points = [...layout.servers].flatMap(([id, place]) =>
            voters.some((voter) => voter === id) ? [place] : [],
          )
          const path = outlineAround(hullOf(points), layout.disc / 2 + rooms[name])
          return <path key={name} className={styles.half} data-half={name} d={path} />
        })}
      </svg>
      {!isOnSlide && (
        <ul className={styles.key} data-kind={layout.kind} aria-label="Joint consensus">
          {halves.map(({ name, voters, needed }) => (
            <li key={name}>
              <svg width="22" height="8" viewBox="0 0 22 8" aria-hidden="true">
                <path className={styles.half} data-half={name} d="M0 4h22" />
              </svg>
              <span>
                {name} {layout.kind === 'phone' ? '≥' : 'majority'} {needed} of {voters.length}
              </span>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

/** The items of a slide's legend for the two areas. */
export function HalvesLegend() {
  const configuration = useFrameStore(useStores().clusterStore, ({ world }) =>
    world === null ? null : configurationIn(world),
  )
  if (configuration === null || !isJoint(configuration)) return null
  return halvesOf(configuration).map(({ name, voters, needed }) => (
    <li key={name}>
      <svg width="22" height="18" aria-hidden="true">
        <rect className={styles.half} data-half={name} y="2" width="22" height="14" rx="7" />
      </svg>
      {name} majority: {needed} of {voters.length}
    </li>
  ))
}
