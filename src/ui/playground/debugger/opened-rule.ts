import type { Debugger } from '../../../playground/debug/debugger'
import type { OpenedDeck } from '../../player/opened-deck'

/** The deck that shows what a rule protects, on a page's debugger. */
export interface OpenedRule extends OpenedDeck {
  /** The rule in words. */
  readonly title: string
}

/** The rule of each page that has opened one. It is not in `RuleBand.tsx`, so that the sandbox can look here without loading the player. */
export const openedRules = new WeakMap<Debugger, OpenedRule>()
