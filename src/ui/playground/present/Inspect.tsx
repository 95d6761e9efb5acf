import { healthOf } from '../../../playground/store/health-store'
import { takeOverLesson } from '../../../playground/store/what-if'
import { Inspector } from '../inspector/Inspector'
import { scrollIntoView } from '../../parts/roving'
import { useStores } from '../../parts/stores'
import { useRequest } from '../../parts/use-request'
import { Transport } from '../transport/Transport'
import { Verdicts } from '../../controls/verdicts/Verdicts'
import styles from './Inspect.module.css'

/** What a slide leaves out: all verdicts, the events or the selection, and the time bar. */
export function Inspect() {
  const stores = useStores()
  const { run } = useRequest('notice')
  // The servers' health is counted from now on, and not only once a server is selected.
  healthOf(stores.cluster)
  return (
    <>
      {/* On a small screen the details are below the slide. */}
      <section ref={scrollIntoView} className={styles.inspect} aria-label="Inspector">
        <div className={styles.top}>
          <Verdicts />
          <button
            type="button"
            className="btn"
            onClick={() => run(() => takeOverLesson(stores, 'next'))}
          >
            Open in the debugger
          </button>
        </div>
        <Inspector />
      </section>
      <Transport />
    </>
  )
}
