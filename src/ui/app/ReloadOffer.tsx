import { continueRun } from '../../playground/debug/sharing/before-reload'
import { reloadStore } from '../../playground/store/reload-store'
import { Icon } from '../parts/Icon'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRequest } from '../parts/use-request'
import styles from './Notices.module.css'

const dismiss = () => reloadStore.setState({ offer: null })

/** After a reload, offers to continue the run that was on the screen before it. */
export function ReloadOffer() {
  const { cluster } = useStores()
  const { run } = useRequest('notice')
  const offer = useFrameStore(reloadStore, (state) => state.offer)
  if (offer === null) return null
  const onContinue = () => {
    dismiss()
    run(() => continueRun(cluster, offer))
  }
  return (
    <div className={styles.notice}>
      <p>The reload restarted all servers from their disks.</p>
      <button type="button" className="btn ink" onClick={onContinue}>
        Continue where I was
      </button>
      <button type="button" aria-label="Dismiss the offer to continue" onClick={dismiss}>
        <Icon name="close" />
      </button>
    </div>
  )
}
