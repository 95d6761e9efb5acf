import { chaosStoreOf } from '../../../playground/store/chaos-store'
import styles from '../../parts/Controls.module.css'
import { Region, lazy } from '../../parts/Region'
import { Problem } from '../../parts/Section'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { useRequest } from '../../parts/use-request'

const ChaosReport = lazy(async () => ({ default: (await import('./ChaosReport')).ChaosReport }))

/** The button that starts and stops chaos, and the report while its branch is shown. */
export function ChaosSection() {
  const stores = useStores()
  const { run, problem } = useRequest()
  const report = useFrameStore(chaosStoreOf(stores.cluster), (state) => state.report)
  const shown = useFrameStore(stores.debugStore, (state) => state.shown)
  const stop = report !== null && 'stop' in report ? report.stop : null
  const start = () => run(async () => (await import('./start-chaos')).startChaos(stores))
  return (
    <section aria-label="Chaos">
      <div className={styles.row}>
        <button
          type="button"
          className={styles.small}
          title="Three clients and random faults on a new cluster. Yours waits meanwhile."
          onClick={stop ?? start}
        >
          {stop === null ? 'Run chaos' : 'Stop chaos'}
        </button>
      </div>
      <Problem text={problem} />
      {report !== null && (stop !== null || report.branch === shown || report.branch === '') && (
        <Region name="The chaos report" isSmall>
          <ChaosReport report={report} />
        </Region>
      )}
    </section>
  )
}
