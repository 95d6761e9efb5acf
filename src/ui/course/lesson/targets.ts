import { useEffect, useEffectEvent } from 'react'

import { heldIn, queueOf } from '../../../runtime/cluster/paused'
import { chosenBy } from '../../../runtime/scenario/language/pattern'
import type { Target } from '../../../runtime/scenario/language/syntax'
import type { Answer, Question } from '../../../deck/lesson'
import { select, type Selection } from '../../../playground/store/selection-store'
import type { World } from '../../../core/world/world'
import { useStores } from '../../parts/stores'
import type { Scene } from '../../picture/scene/scene'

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

/** Reports each answer of the question that the learner clicks in the picture. */
export function usePictureAnswers(
  question: Question | null,
  still: Scene | null,
  onChoose: (answer: Answer) => void,
): void {
  const { viewStore, clusterStore } = useStores()
  const choose = useEffectEvent(onChoose)
  useEffect(() => {
    if (question === null) return
    return viewStore.subscribe(({ selection }, before) => {
      const { world } = still ?? clusterStore.getState()
      // Arrow keys select each entry that they pass.
      const isBrowsing = document.activeElement?.matches('[role=grid]:focus-visible') === true
      if (selection === null || selection === before.selection || isBrowsing) return
      const wanted = JSON.stringify(selection)
      const meant = question.answers.find((answer) =>
        selectionsFor(answer, world).some((each) => JSON.stringify(each) === wanted),
      )
      if (meant !== undefined) choose(meant)
      // A selection would look like a mark.
      const isCard = meant === undefined && selection.type === 'message'
      if (question.isBuilt && !isCard) select(viewStore, null)
    })
  }, [viewStore, clusterStore, still, question])
}

/** Draws these answers as marked in the picture. */
export function useMarks(answers: readonly Answer[] | null, still: Scene | null): void {
  const { viewStore, clusterStore } = useStores()
  useEffect(() => {
    if (answers === null || answers.length === 0) return
    const { world } = still ?? clusterStore.getState()
    viewStore.setState({ marked: answers.flatMap((answer) => selectionsFor(answer, world)) })
    return () => viewStore.setState({ marked: [] })
  }, [viewStore, clusterStore, still, answers])
}

function selectionsFor({ answer }: Answer, world: World | null): readonly Selection[] {
  const isPictured = typeof answer !== 'string' && answer.type !== 'log'
  return isPictured && world !== null ? selectionsOf(answer, world) : []
}
