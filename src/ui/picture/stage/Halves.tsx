import { useMemo } from 'react'

import type { Half } from '../../../core/world/queries'
import { useDataStore } from '../../parts/use-data-store'
import styles from './Halves.module.css'
import type { Disc } from '../layout/lane'
import { Note } from '../layout/Notes'
import { pointsOf } from '../layout/sides'
import { discsAlong, hullOf, outlineAround } from '../layout/outline'
import { useStage } from '../layout/stage-context'
import linkStyles from '../links/LinkLine.module.css'

/** The distances of the lines from the discs: outside the timers, and apart from each other. */
const rooms: Readonly<Record<Half['name'], number>> = { voters: 0, old: 10.5, new: 15 }

/** During joint consensus, draws a line around the old voters and a dashed one around the new ones. */
export function Halves() {
  const { layout } = useStage()
  return (
    <svg className={linkStyles.layer} aria-hidden="true">
      {useHalves().map(({ name, voters }) => {
        const path = outlineAround(hullOf(pointsOf(voters, layout)), layout.disc / 2 + rooms[name])
        return <path key={name} className={styles.half} data-half={name} d={path} />
      })}
    </svg>
  )
}

/** In pixels. On a narrower slide only a short key fits, in the corner that labels leave free. */
const narrowKey = 440

/** Explains the two lines, with the majority that each needs. */
export function HalvesKey() {
  const {
    layout: { size },
    isOnSlide,
  } = useStage()
  const isShort = isOnSlide && size.width < narrowKey
  const halves = useHalves()
  if (halves.length === 0) return null
  return (
    <Note at={{ x: isShort ? 0 : size.width, y: 0 }}>
      <ul className={styles.key} aria-label="Joint consensus">
        {halves.map(({ name, voters, needed }) => (
          <li key={name}>
            <svg width="22" height="8" viewBox="0 0 22 8" aria-hidden="true">
              <path className={styles.half} data-half={name} d="M0 4h22" />
            </svg>
            {isShort ? name : `${name} majority ${needed} of ${voters.length}`}
          </li>
        ))}
      </ul>
    </Note>
  )
}

/** Circles along the two lines, for notes to keep off. Undefined outside joint consensus. */
export function useHalvesOutline(): readonly Disc[] | undefined {
  const { layout } = useStage()
  const halves = useHalves()
  return useMemo(() => {
    if (halves.length === 0) return undefined
    return halves.flatMap(({ name, voters }) =>
      discsAlong(hullOf(pointsOf(voters, layout)), layout.disc / 2 + rooms[name] + 3),
    )
  }, [halves, layout])
}

/** Empty outside joint consensus. */
function useHalves(): readonly Half[] {
  return useDataStore(useStage().ring, ({ halves }) => halves?.() ?? [])
}
