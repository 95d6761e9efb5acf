import type { ExamQuestion } from '../../../course/lesson/exam'
import type { Answer, Lesson } from '../../../deck/lesson'
import { whatIfTexts } from '../../../course/what-if/what-if'
import { navigate } from '../../../playground/store/navigate'
import { lessonPage } from '../../../route'
import { select } from '../../../playground/store/selection-store'
import { problemText } from '../../parts/problem-text'
import { useAsync } from '../../parts/use-async'
import { QuestionForm } from '../lesson/QuestionForm'
import { slideScenes, type SlideScene } from '../lesson/paper/slide-scenes'
import { StepCode, StepText } from '../lesson/StepText'
import { Problem } from '../../parts/Problem'
import { useStores } from '../../parts/stores'
import { useIsPresenting } from '../../playground/present/use-full-screen'
import { BackAndNext } from '../../controls/time/BackAndNext'
import { Slide } from '../../playground/present/Slide'
import slideStyles from '../../playground/present/SlidePage.module.css'
import { specOf } from '../../picture/slide/picture-spec'
import { SlideBar } from '../../playground/present/SlidePage'

interface ExamSlideProps {
  readonly asked: ExamQuestion
  /** Counted from 1. */
  readonly number: number
  readonly count: number
  readonly given: Answer | null
  readonly onAnswer: (answer: Answer) => void
  /** 0 is the first page, and the result follows the last question. */
  readonly goTo: (number: number) => void
}

/** One question over its still picture. It closes with the first answer. */
export function ExamSlide({ asked, number, count, given, onAnswer, goTo }: ExamSlideProps) {
  const { name, lesson, question } = asked
  const { viewStore } = useStores()
  const isPresenting = useIsPresenting()
  const first = useFirstPicture(lesson)
  const text = lesson.steps[0]?.say.text ?? ''
  const still = typeof first === 'object' ? first.scene : null
  const next = () => goTo(number + 1)
  return (
    <main className={slideStyles.page}>
      <Slide
        size={isPresenting ? 'hall' : 'page'}
        heading={<SlideBar title={`Test, question ${number} of ${count}`} />}
        {...(still === null ? { view: 'none' } : { still })}
        spec={specOf(lesson, 0)}
        progress={number / count}
        text={
          <>
            <StepText text={text} isBusy={still === null} onEnter={next}>
              {text}
            </StepText>
            <StepCode step={lesson.steps[0]} />
            <Problem text={typeof first === 'string' ? first : null} />
          </>
        }
        task={
          <QuestionForm
            key={name}
            question={question}
            chosen={given}
            state={given !== null ? 'closed' : still === null ? 'waiting' : 'open'}
            still={still}
            onAnswer={onAnswer}
          />
        }
      >
        <BackAndNext
          onBack={() => goTo(number - 1)}
          onNext={next}
          label={given === null ? 'Skip for now' : number === count ? 'See the result' : 'Next'}
          isAsking={given === null}
        />
        {given === null && <span>One try</span>}
        {given !== null && whatIfTexts.has(name) && (
          <button
            type="button"
            className="btn"
            onClick={() => navigate(viewStore, lessonPage(name, 2))}
          >
            See the run
          </button>
        )}
      </Slide>
    </main>
  )
}

/** Undefined until the picture is made. A text says why it can't be. */
function useFirstPicture(lesson: Lesson): SlideScene | string | undefined {
  const { viewStore } = useStores()
  return useAsync([viewStore, lesson], () => {
    select(viewStore, null)
    return slideScenes(lesson)(0).catch(problemText)
  })
}
