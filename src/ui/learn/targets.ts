import { heldIn, queueOf } from '../../cluster/paused'
import { chosenBy } from '../../scenario/language/pattern'
import type { Target } from '../../scenario/language/syntax'
import type { Selection } from '../../store/selection-store'
import type { World } from '../../world/world'

/**
 * What can be selected in the picture for something that a lesson speaks of: nothing for a message that isn't in
 * flight.
 */
function selectionsOf(target: Target, world: World): readonly Selection[] {
  switch (target.type) {
    case 'message': {
      const { code, from, to } = target
      const pattern = { types: [code], link: { from: [from], to: [to] }, nth: null }
      const inFlight = [...queueOf(world), ...heldIn(world)]
      return chosenBy(pattern, inFlight).map(({ id }) => ({ type: 'message', id }))
    }
    case 'link':
      return [target, { type: 'link', a: target.b, b: target.a }]
    default:
      return [target]
  }
}

/** What is selected while the lesson looks at a target. */
export function selectionOf(look: Target | null, world: World | null): Selection | null {
  return look === null || world === null ? null : (selectionsOf(look, world)[0] ?? null)
}

/** Whether a lesson speaks of what is selected. */
export function isMeant(target: Target, selection: Selection, world: World): boolean {
  const wanted = JSON.stringify(selection)
  return selectionsOf(target, world).some((each) => JSON.stringify(each) === wanted)
}
