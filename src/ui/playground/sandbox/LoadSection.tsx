import { loadOf, type LoadCounts } from '../../../playground/store/load-store'
import styles from '../../parts/Controls.module.css'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

/** Sends many puts to the cluster, so that there is something that could be lost. */
export function LoadSection() {
  const load = loadOf(useStores().cluster)
  const { counts, rate } = useFrameStore(load.store, (state) => state)
  const { run } = useRequest('notice')
  return (
    <div className={styles.form}>
      <p className={styles.say}>Puts go to twenty keys. The load goes on after you close this.</p>
      <div className={styles.row}>
        {[2, 10].map((perSecond) => (
          <button
            key={perSecond}
            type="button"
            className={styles.small}
            aria-pressed={rate === perSecond}
            onClick={() => run(() => load.setRate(rate === perSecond ? 0 : perSecond))}
          >
            {perSecond} puts/s
          </button>
        ))}
        <button type="button" className={styles.small} onClick={() => run(() => load.burst(100))}>
          100 puts
        </button>
      </div>
      {counts.asked > 0 && (
        <p>
          {counts.asked} puts sent: {summary(counts)}
        </p>
      )}
    </div>
  )
}

function summary({ asked, done, unknown, refused }: LoadCounts): string {
  const waiting = asked - done - unknown - refused
  return [
    `${done} done`,
    ...(waiting > 0 ? [`${waiting} waiting`] : []),
    ...(unknown > 0 ? [`${unknown} unknown`] : []),
    ...(refused > 0 ? [`${refused} refused`] : []),
  ].join(', ')
}
