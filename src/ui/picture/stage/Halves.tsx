import type { Half } from '../../../core/world/queries'
import { useDataStore } from '../../parts/use-data-store'
import styles from './Halves.module.css'
import { pointsOf } from '../layout/sides'
import { hullOf, outlineAround } from '../layout/outline'
import { useStage } from '../layout/stage-context'
import linkStyles from '../links/LinkLine.module.css'

/** The distances of the lines from the discs: outside the timers, and apart from each other. */
const rooms: Readonly<Record<Half['name'], number>> = { voters: 0, old: 10.5, new: 15 }

/** During joint consensus, draws a line around the old voters and a dashed one around the new ones. */
export function Halves() {
  const { ring, layout } = useStage()
  const halves = useDataStore(ring, (model) => model.halves?.() ?? [])
  return (
    <svg className={linkStyles.layer} aria-hidden="true">
      {halves.map(({ name, voters }) => {
        const path = outlineAround(hullOf(pointsOf(voters, layout)), layout.disc / 2 + rooms[name])
        return <path key={name} className={styles.half} data-half={name} d={path} />
      })}
    </svg>
  )
}

/** Explains the two lines, with the majority that each needs. */
export function HalvesKey({ halves }: { readonly halves: readonly Half[] }) {
  if (halves.length === 0) return null
  return (
    <ul className={styles.key} aria-label="Joint consensus">
      {halves.map(({ name, voters, needed }) => (
        <li key={name}>
          <svg width="22" height="8" viewBox="0 0 22 8" aria-hidden="true">
            <path className={styles.half} data-half={name} d="M0 4h22" />
          </svg>
          {`${name} majority ${needed} of ${voters.length}`}
        </li>
      ))}
    </ul>
  )
}
