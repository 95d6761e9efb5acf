import { count, grouped } from '../../../core/explain/words'
import { shownBranch } from '../../../playground/store/debug-store'
import styles from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'

/** Says how much of the run is stored, and where. */
export function KeptLine() {
  return <p className={styles.say}>{useKeptWords()}</p>
}

function useKeptWords(): string {
  const { clusterStore, debugStore } = useStores()
  const spilled = useFrameStore(clusterStore, ({ audit }) => audit?.spilledRecords ?? 0, 1000)
  return useFrameStore(
    debugStore,
    (state) => {
      const { length, earliest } = shownBranch(state)
      return keptWords({ events: length, earliest, spilled })
    },
    1000,
  )
}

/** What is stored of a run. */
interface Kept {
  readonly events: number
  /** The first event that can be shown. */
  readonly earliest: number
  /** The number of events that are on disk instead of in memory. */
  readonly spilled: number
}

/** The text of the line, such as `118,204 events, 78,000 of them on disk.` */
export function keptWords({ events, earliest, spilled }: Kept): string {
  const all = count(events, 'event')
  const gone = earliest > 0 ? `; those before event ${grouped(earliest)} are no longer stored` : ''
  const disk = spilled > 0 ? `, ${grouped(spilled)} of them on disk` : ''
  const kept = gone === '' && disk === '' ? ', all stored' : `${disk}${gone}`
  return `${all}${kept}.`
}
