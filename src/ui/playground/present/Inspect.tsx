import { healthOf } from '../../../playground/store/health-store'
import { showMode } from '../../../playground/store/navigate'
import { HealthContext } from '../inspector/health-context'
import { Inspector } from '../inspector/Inspector'
import { useStores } from '../../parts/stores'
import { Transport } from '../transport/Transport'
import { Verdicts } from '../../picture/verdicts/Verdicts'
import styles from './Inspect.module.css'

/** What a slide leaves out: all verdicts, the events or the selection, and the timeline. */
export function Inspect() {
  const { cluster, viewStore } = useStores()
  return (
    <HealthContext value={healthOf(cluster)}>
      <section ref={scrollIntoView} className={styles.inspect} aria-label="Inspector">
        <div className={styles.top}>
          <Verdicts />
          <button type="button" className="btn" onClick={() => showMode(viewStore, 'debug')}>
            Open in the debugger
          </button>
        </div>
        <Inspector />
      </section>
      <Transport />
    </HealthContext>
  )
}

/** On a small screen the details are below the slide. */
function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' })
}
