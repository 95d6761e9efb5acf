import { offerOf, type Action } from '../../actions/action'
import { ActionButton } from '../../actions/ActionButton'
import type { ClusterSubject } from '../../actions/cluster-actions'
import { useWorldOffer, type Perform } from '../../actions/use-perform'
import styles from '../../parts/Controls.module.css'

interface ClusterButtonProps {
  readonly action: Action<ClusterSubject>
  readonly perform: Perform
  /** Whether the button disappears, instead of being disabled, while the action doesn't apply. */
  readonly hides?: boolean
}

/** A small button of the Sandbox panel. */
export function ClusterButton({ action, perform, hides = false }: ClusterButtonProps) {
  const offer = useWorldOffer((subject) => offerOf(action, subject))
  if (offer === null || (hides && offer.whyNot !== null)) return null
  return <ActionButton className={styles.small} offer={offer} perform={perform} />
}
