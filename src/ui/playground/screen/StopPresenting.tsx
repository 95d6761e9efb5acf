import { setPresenting } from '../../../playground/store/navigate'
import { Icon } from '../../parts/Icon'
import { useStores } from '../../parts/stores'
import styles from './Screen.module.css'

export function StopPresenting() {
  const { viewStore } = useStores()
  return (
    <button
      type="button"
      className={styles.leave}
      aria-label="Stop presenting"
      title="Stop presenting (Esc)"
      onClick={() => setPresenting(viewStore, false)}
    >
      <Icon name="close" />
    </button>
  )
}
