import type { ComponentProps } from 'react'

import type { Offer } from './action'
import type { Perform } from './use-perform'

interface ActionButtonProps extends ComponentProps<'button'> {
  readonly offer: Offer
  readonly perform: Perform
}

/** The button of an action. While the action doesn't apply, the button is disabled and its tooltip says why. */
export function ActionButton({ offer, perform, children, ...attributes }: ActionButtonProps) {
  return (
    <button
      type="button"
      className="btn"
      disabled={offer.whyNot !== null}
      title={tooltipOf(offer)}
      // An icon needs a name.
      aria-label={children === undefined ? undefined : offer.label}
      onClick={() => perform(offer)}
      {...attributes}
    >
      {children ?? offer.label}
    </button>
  )
}

function tooltipOf({ label, hint, key, whyNot }: Offer): string | undefined {
  if (whyNot !== null) return whyNot
  return key === undefined ? hint : `${hint ?? label} (${key.shown})`
}
