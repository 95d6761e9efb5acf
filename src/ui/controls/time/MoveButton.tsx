import type { Move } from '../../../playground/debug/debugger'
import { timeActions } from '../../actions/time-actions'
import type { Player } from './player'
import styles from './Transport.module.css'
import { TransportIcon } from './TransportIcon'

const actions = {
  ...timeActions,
  previousMilestone: { label: 'Previous milestone', key: null },
  nextMilestone: { label: 'Next milestone', key: null },
}

interface MoveButtonProps {
  readonly player: Pick<Player, 'move' | 'whyNot'>
  readonly to: Move
}

/** At an end the button stays focusable, so that a keyboard doesn't lose its place. */
export function MoveButton({ player, to }: MoveButtonProps) {
  const { label, key } = actions[to]
  const whyNot = player.whyNot(to)
  return (
    <button
      type="button"
      className={styles.move}
      aria-label={label}
      title={whyNot ?? (key === null ? label : `${label} (${key.shown})`)}
      aria-disabled={whyNot !== null}
      onClick={() => whyNot === null && player.move(to)}
    >
      <TransportIcon name={to} />
    </button>
  )
}
