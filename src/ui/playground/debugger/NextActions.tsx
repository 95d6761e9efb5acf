import type { NextEvent } from '../../../core/world/next-events'
import type { World } from '../../../core/world/world'
import { ActionButton } from '../../actions/ActionButton'
import { nextEventOffers } from '../../actions/next-event-actions'
import type { Perform } from '../../actions/use-perform'
import controls from '../../parts/Controls.module.css'
import styles from './NextSection.module.css'
import { useForeseen } from './use-foreseen'

export interface NextActionsProps {
  readonly choice: NextEvent
  readonly world: World
  readonly act: Perform
}

/** All that the user can do with one possible event, and the expected result. */
export function NextActions({ choice, world, act }: NextActionsProps) {
  const foreseen = useForeseen(choice, world)
  return (
    <div className={styles.opened}>
      <div className={styles.actions}>
        {nextEventOffers(choice, world).map((offer, i) => (
          <ActionButton
            key={offer.label}
            className={i === 0 ? `btn ink ${controls.small}` : `btn ${controls.small}`}
            offer={offer}
            perform={act}
          />
        ))}
      </div>
      <p className={styles.foreseen}>{foreseen ?? ' '}</p>
    </div>
  )
}
