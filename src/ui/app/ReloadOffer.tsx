import { useState } from 'react'

import { grouped } from '../../core/explain/words'
import { beforeReload } from '../../playground/debug/branches/branch-names'
import { isBeforeReload } from '../../playground/debug/branches/kept-branches'
import type { LeftRun } from '../../playground/sharing/before-reload'
import { continueRun } from '../../playground/sharing/continue-run'
import { addNotice } from '../../playground/store/cluster-store'
import { shownBranch } from '../../playground/store/debug-store'
import { keptBranchesStore } from '../../playground/store/kept-branches-store'
import { reloadStore } from '../../playground/store/reload-store'
import { CloseButton } from '../parts/Icon'
import { useStores } from '../parts/stores'
import { useFrameStore } from '../parts/use-frame-store'
import { useRequest } from '../parts/use-request'
import styles from './Notices.module.css'

const dismiss = () => reloadStore.setState({ offer: null })

function reloadWords({ id, name }: LeftRun, recording: string | null, hasForks: boolean): string {
  if (recording !== null && id.startsWith(recording))
    return 'This is a recording of your last run. Its servers don’t run.'
  if (name !== beforeReload) return 'The branch that you were in has stopped.'
  if (recording !== null)
    return 'This is a recording. Your own servers have restarted from their disks.'
  const forks = hasForks ? ' Your other branches are under Debug, Branches.' : ''
  return `All servers have restarted from their disks, without any partition or network fault.${forks}`
}

/** After a reload or in a new tab, offers to continue the run that was last on the screen. */
export function ReloadOffer() {
  const { cluster, clusterStore, debugStore } = useStores()
  const { run } = useRequest('notice')
  const [isContinuing, setIsContinuing] = useState(false)
  const { offer, next, isRestoring } = useFrameStore(reloadStore, (state) => state)
  const { recording, isOwnLive } = useFrameStore(debugStore, ({ own, shown, live }) => ({
    recording: shown === live ? null : shown,
    isOwnLive: live === own,
  }))
  const hasForks = useFrameStore(keptBranchesStore, ({ branches }) =>
    (branches ?? []).some((branch) => !isBeforeReload(branch)),
  )
  if (offer === null || (offer.name === beforeReload && !isOwnLive)) return null
  // The offer stays until its run is continued, so that a failure or another reload doesn't lose the run.
  const onContinue = () =>
    run(async () => {
      setIsContinuing(true)
      await continueRun(cluster, offer).finally(() => setIsContinuing(false))
      const { earliest } = shownBranch(cluster.state())
      if (earliest > 0) {
        const gone = `The steps before event ${grouped(earliest)} are no longer stored.`
        addNotice(clusterStore, `The browser keeps only a part of a long run. ${gone}`)
      }
      reloadStore.setState({ offer: next, next: null })
    })
  return (
    <section className={styles.notice} aria-label="Your last run">
      <p>{isContinuing ? 'Opening your run…' : reloadWords(offer, recording, hasForks)}</p>
      <button
        type="button"
        className="btn ink"
        disabled={isRestoring || isContinuing}
        onClick={onContinue}
      >
        Continue where I was
      </button>
      <CloseButton label="Dismiss the offer to continue" onClick={dismiss} />
    </section>
  )
}
