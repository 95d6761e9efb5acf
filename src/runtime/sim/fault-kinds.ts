import type { Dice } from '../../core/lib/dice'
import { defaultLinkRule, type LinkRule } from '../../core/server/links'

/** The kinds of faults and changes that can happen during a run. */
const faultKinds = [
  'crash',
  'partition',
  'linkFaults',
  'freeze',
  'skew',
  'timeout',
  'disk',
  'snapshot',
  'transfer',
  'members',
  'configure',
] as const

export type FaultKind = (typeof faultKinds)[number]

/**
 * Draws some of the kinds, at least one. If everything goes wrong in the same run, it seldom gets far enough
 * for rare events (swarm testing).
 */
export function drawFaultKinds(dice: Dice): readonly FaultKind[] {
  const percent = dice.pick([35, 55, 80])
  const some = faultKinds.filter(() => dice.chance(percent))
  return some.length === 0 ? ['crash'] : some
}

/**
 * Draws the loss, copies and delays for a kind of link. With a wide range of delays, messages overtake each
 * other.
 */
export function drawLinkRule(dice: Dice): LinkRule {
  const bad: LinkRule = {
    lossPercent: dice.pick([0, 5, 20, 30]),
    duplicatePercent: dice.pick([0, 5, 20]),
    delayMinMs: dice.pick([0, 1, 10]),
    delayMaxMs: dice.pick([10, 20, 100, 600]),
  }
  return dice.chance(40) ? defaultLinkRule : bad
}
