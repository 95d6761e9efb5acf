import { courseLesson } from '../../../course/lesson/course-text'
import { emptyStore } from '../../../core/kv/store'
import { foldClients, historyOf, newClientHistory } from '../../../linearizability/client-history'
import { replayDeck } from '../../../deck/deck'
import { makeDeck } from '../../../deck/make-deck'
import type { CardMoment } from './MomentPicture'

/** The moment of the first question, which gives no answer away. For a puzzle, its goal. */
export async function cardMoment(name: string): Promise<CardMoment> {
  const lesson = courseLesson(name)
  const { steps } = lesson
  const asked = steps.findIndex(({ question }) => question !== null)
  let history = newClientHistory(emptyStore().values)
  const deck = await makeDeck(lesson, {
    count: asked < 0 ? steps.length : asked + 1,
    onStep: (step) => void (history = foldClients(history, step)),
  })
  const point = deck.slides.at(-1)?.point ?? null
  const parts = steps.at(asked)?.parts
  return parts?.has('history') === true && !parts.has('ring') && !parts.has('logs')
    ? { world: null, calls: historyOf(history).operations }
    : { world: point && replayDeck(deck)(point).world }
}
