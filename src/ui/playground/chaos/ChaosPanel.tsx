import { chaosStoreOf } from '../../../playground/store/chaos-store'
import { offerOf } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import { toolActions, useToolSubject } from '../../actions/tool-actions'
import { usePerform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { ChaosChart } from './ChaosChart'
import { ChaosReport } from './ChaosReport'

/** The button that starts and stops chaos, and the report while its branch is shown. */
export function ChaosPanel() {
  const { cluster, debugStore } = useStores()
  const { perform, problem } = usePerform()
  const report = useFrameStore(chaosStoreOf(cluster), (state) => state.report)
  const shown = useFrameStore(debugStore, (state) => state.shown)
  const subject = useToolSubject()
  const offer = offerOf(toolActions.chaos, subject)
  const hasReport =
    report !== null && (subject.isChaosRunning || [shown, ''].includes(report.branch))
  return (
    <section aria-label="Chaos">
      <div className={styles.row}>
        <ActionButton className={styles.small} offer={offer} perform={perform} />
      </div>
      <Problem text={problem} />
      {hasReport ? <ChaosReport report={report} /> : <p className={styles.say}>{offer.hint}</p>}
      {hasReport && <ChaosChart samples={report.samples} faults={report.faults} />}
    </section>
  )
}
