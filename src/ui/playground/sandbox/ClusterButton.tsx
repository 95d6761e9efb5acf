import { offerOf, type Action } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import type { ClusterSubject } from '../../actions/cluster-actions'
import { useWorldOffer, type Perform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'

interface ClusterButtonProps {
  readonly action: Action<ClusterSubject>
  readonly perform: Perform
}

/** A small button for an action on the whole cluster. */
export function ClusterButton({ action, perform }: ClusterButtonProps) {
  const offer = useWorldOffer((subject) => offerOf(action, subject))
  if (offer === null) return null
  return <ActionButton className={styles.small} offer={offer} perform={perform} />
}
