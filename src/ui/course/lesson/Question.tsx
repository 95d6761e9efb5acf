import type { Question as LessonQuestion } from '../../../course/lesson/lesson'
import { useStores } from '../../parts/stores'
import { useFrameStore } from '../../parts/use-frame-store'
import { isMoving, type LessonPlayer } from '../player/lesson-player'
import { QuestionForm } from './QuestionForm'
import { usePlayerState } from '../player/use-player'

interface QuestionProps {
  readonly player: LessonPlayer
  readonly question: LessonQuestion
}

/** The question of a lesson's step, once the picture stands still. It is open until its right answer is known. */
export function Question({ player, question }: QuestionProps) {
  const { chosen, isAsking, phase, still, solved, index } = usePlayerState(player)
  // A lecture hall has given its answers aloud.
  const isPresenting = useFrameStore(useStores().viewStore, ({ route }) => route.isPresenting)
  return (
    <QuestionForm
      question={question}
      chosen={chosen}
      isRevealed={!isAsking && !isPresenting && !solved.includes(index + 1)}
      state={isMoving({ phase }) ? 'waiting' : isAsking ? 'open' : 'closed'}
      still={still}
      onAnswer={(answer) => player.answer(answer)}
    />
  )
}
